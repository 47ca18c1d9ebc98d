package io.riparium.sql.format;

import io.riparium.sql.types.Column;
import io.riparium.sql.types.Row;
import io.riparium.sql.types.SqlType;
import java.util.Arrays;
import java.util.List;

/** The JSON format. */
final class JsonCodec implements RowCodec {
    private final boolean wrapped;
    private final SqlType type;
    private final JsonReader reader;

    JsonCodec(List<Column> columns, boolean wrapped) {
        this.wrapped = wrapped;
        type = wrapped ? new SqlType.Struct(columns) : columns.get(0).type();
        reader = new JsonReader(type);
    }

    @Override
    public byte[] write(String topic, Row row) {
        Object value = wrapped ? Arrays.asList(row.values()) : row.get(0);
        return value == null ? null : JsonWriter.STORED.toBytes(type, value);
    }

    /** Also reads JSON_SR, whose header cannot be the start of JSON text. */
    @Override
    public Row read(String topic, byte[] bytes) {
        boolean framed = Detection.isFramed(bytes);
        try {
            Object value = reader.read(framed ? Detection.payload(bytes) : bytes);
            if (value == null) {
                return null;
            }

            return wrapped ? new Row(((List<?>) value).toArray()) : new Row(value);
        } catch (FormatException e) {
            throw framed ? new FormatException("The data may be AVRO or PROTOBUF. " + e.getMessage()) : e;
        }
    }
}
