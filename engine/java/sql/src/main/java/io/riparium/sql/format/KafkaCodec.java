package io.riparium.sql.format;

import io.riparium.sql.types.Row;
import io.riparium.sql.types.SqlType.Primitive;
import java.nio.ByteBuffer;
import org.apache.kafka.common.utils.Utils;

/** The KAFKA format: one value as Kafka's own serializers write it. */
record KafkaCodec(Primitive type) implements RowCodec {
    @Override
    public byte[] write(String topic, Row row) {
        Object value = row.get(0);
        return value == null ? null : switch (type) {
            case INTEGER -> ByteBuffer.allocate(Integer.BYTES).putInt((Integer) value).array();
            case BIGINT -> ByteBuffer.allocate(Long.BYTES).putLong((Long) value).array();
            case DOUBLE ->
                ByteBuffer.allocate(Double.BYTES).putLong(Double.doubleToLongBits((Double) value)).array();
            case STRING -> Utils.utf8((String) value);
            default -> Scalars.bytes(value);
        };
    }

    @Override
    public Row read(String topic, byte[] bytes) {
        Object value = switch (type) {
            case INTEGER -> exactly(Integer.BYTES, bytes).getInt();
            case BIGINT -> exactly(Long.BYTES, bytes).getLong();
            case DOUBLE -> exactly(Double.BYTES, bytes).getDouble();
            case STRING -> Utils.utf8(bytes);
            default -> ByteBuffer.wrap(bytes);
        };
        return new Row(value);
    }

    private ByteBuffer exactly(int size, byte[] bytes) {
        if (bytes.length != size) {
            throw new FormatException(
                    type + " has " + size + " bytes in the KAFKA format, not " + bytes.length
                            + ". For a number that was written as text, use STRING or the JSON format.");
        }
        return ByteBuffer.wrap(bytes);
    }
}
