package io.riparium.sql.topology;

/**
 * An entry of the processing log. The parts after the message may be null.
 *
 * @param data the bytes or the Row that failed
 * @param inKey whether the key, and not the value, could not be read or written
 */
public record ProcessingError(Type type, String message, Throwable cause, Object data, String topic,
        boolean inKey) {
    /** In the order of ksqlDB's numbers. */
    public enum Type {
        DESERIALIZATION, RECORD_PROCESSING, PRODUCTION, SERIALIZATION, STREAMS_THREAD
    }

    public static ProcessingError of(Type type, String message, Throwable cause, Object data) {
        return new ProcessingError(type, message, cause, data, null, false);
    }
}
