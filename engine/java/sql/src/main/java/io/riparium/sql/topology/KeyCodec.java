package io.riparium.sql.topology;

import io.riparium.sql.catalog.KeyWindow;
import io.riparium.sql.format.FormatException;
import io.riparium.sql.types.Row;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.streams.processor.StreamPartitioner;

/**
 * Serializes keys, with any window in the layout of Kafka Streams, and computes their partitions. Any thread.
 */
final class KeyCodec {
    /** Kafka Streams does not tell its error handler which part of a record was unreadable. */
    static final class UnreadableKeyException extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        UnreadableKeyException(IllegalArgumentException cause) {
            super(cause.getMessage(), cause);
        }
    }

    private final Serializer<Row> serializer;
    private final Deserializer<Row> deserializer;
    private final KeyWindow window;
    private final int suffixLength;

    /** The window may be null. */
    KeyCodec(Serde<Row> columns, KeyWindow window) {
        serializer = columns.serializer();
        deserializer = columns.deserializer();
        this.window = window;
        suffixLength = window == null ? 0 : (window.session() ? 2 : 1) * Long.BYTES;
    }

    Serde<Row> serde() {
        return Serdes.serdeFrom(this::write, this::read);
    }

    byte[] write(String topic, Row key) {
        if (window == null || key == null) {
            return serializer.serialize(topic, key);
        }

        byte[] columns = serializer.serialize(topic, Rows.withoutWindow(key));
        ByteBuffer bytes = ByteBuffer.allocate(columns.length + suffixLength).put(columns);
        if (window.session()) {
            bytes.putLong(Rows.windowEnd(key));
        }
        return bytes.putLong(Rows.windowStart(key)).array();
    }

    Row read(String topic, byte[] bytes) {
        try {
            return decode(topic, bytes);
        } catch (IllegalArgumentException e) {
            throw new UnreadableKeyException(e);
        }
    }

    private Row decode(String topic, byte[] bytes) {
        if (window == null || bytes == null) {
            return Rows.keyOrNull(deserializer.deserialize(topic, bytes));
        }

        int length = bytes.length - suffixLength;
        if (length < 0) {
            throw new IllegalArgumentException(
                    "The key is too short to end with a " + window.type() + " window.");
        }

        Row key = Rows.keyOrNull(deserializer.deserialize(topic, Arrays.copyOf(bytes, length)));
        long start = ByteBuffer.wrap(bytes).getLong(bytes.length - Long.BYTES);
        long end = window.session() ? ByteBuffer.wrap(bytes).getLong(length) : start + window.sizeMs();
        return key == null ? null : Rows.append(key, start, end);
    }

    /**
     * Hashes as Kafka's Java producer does. The window is left out, so that all windows of a key share a
     * partition.
     */
    Optional<Set<Integer>> partition(byte[] key, int partitions) {
        if (key == null) {
            return Optional.empty();
        }
        return Optional.of(Set.of(Partitioner.MURMUR2.partition(withoutWindow(key), partitions)));
    }

    /** Returns the bytes that decide the key's partition, or null if no record can have this key. */
    byte[] hashed(String topic, Row key) {
        try {
            byte[] bytes = write(topic, key);
            return bytes == null ? null : withoutWindow(bytes);
        } catch (FormatException e) {
            return null;
        }
    }

    private byte[] withoutWindow(byte[] key) {
        return suffixLength == 0 ? key : Arrays.copyOf(key, key.length - suffixLength);
    }

    /** Returns a partitioner that places keys as if they were written with this codec. */
    <V> StreamPartitioner<Row, V> partitioner() {
        return (topic, key, value, partitions) -> partition(write(topic, key), partitions);
    }
}
