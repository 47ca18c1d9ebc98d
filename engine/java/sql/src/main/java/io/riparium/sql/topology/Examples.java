package io.riparium.sql.topology;

import java.util.Arrays;
import java.util.Objects;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.errors.ErrorHandlerContext;

/** Formats records for diagnostics and the log. */
final class Examples {
    private static final int MAX_PART_LENGTH = 200;

    private Examples() {}

    static String position(String topic, int partition, long offset) {
        return topic == null ? "" : topic + "-" + partition + " offset " + offset + ": ";
    }

    static String of(ConsumerRecord<?, ?> record, Exception cause) {
        return position(record.topic(), record.partition(), record.offset()) + message(cause) + " Key: "
                + content(record.key())
                + ", value: " + content(record.value());
    }

    static String of(ErrorHandlerContext context, Throwable cause) {
        return position(context.topic(), context.partition(), context.offset()) + message(cause);
    }

    static String message(Throwable cause) {
        String text = shorten(Objects.requireNonNullElse(cause.getMessage(), cause.toString()),
                2 * MAX_PART_LENGTH);
        return text.endsWith(".") ? text : text + ".";
    }

    static String content(Object value) {
        if (!(value instanceof byte[] bytes)) {
            return shorten(String.valueOf(value), MAX_PART_LENGTH);
        }
        return shorten(
                Bytes.wrap(Arrays.copyOf(bytes, Math.min(bytes.length, MAX_PART_LENGTH + 1))).toString(),
                MAX_PART_LENGTH);
    }

    /** Also replaces control characters, so that a record cannot forge a line of the log. */
    static String shorten(String text, int maxLength) {
        String kept = text.length() <= maxLength ? text : text.substring(0, maxLength) + "...";
        return kept.replaceAll("[\\p{Cc}\\p{Cs}]", " ");
    }
}
