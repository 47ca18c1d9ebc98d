package io.riparium.sql.format;

import io.riparium.connect.converters.PlainProtobuf;
import io.riparium.connect.converters.ProtobufConverter.Nullable;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.Row;
import io.riparium.sql.types.SqlType;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;

/** The format PROTOBUF_NOSR. The columns are the fields 1, 2 and so on of a message. */
final class PlainProtobufCodec implements RowCodec {
    private final SqlType.Struct rowType;
    private final Schema schema;
    private final PlainProtobuf messages;

    PlainProtobufCodec(List<Column> columns, Nullable nullable) {
        rowType = new SqlType.Struct(columns);
        schema = ConnectSchemas.schema(rowType, RegistryCodec.NAMESPACE + "Value").build();
        // A proto3 producer omits zeros, so by default an absent field is zero and not NULL.
        messages =
                attempt(() -> new PlainProtobuf(schema, Objects.requireNonNullElse(nullable, Nullable.NONE)));
    }

    @Override
    public byte[] write(String topic, Row row) {
        Object struct = ConnectWriter.write(rowType, schema, Arrays.asList(row.values()));
        return attempt(() -> messages.write(struct));
    }

    @Override
    public Row read(String topic, byte[] bytes) {
        SchemaAndValue data = attempt(() -> messages.read(bytes));
        return new Row(
                ((List<?>) new ConnectReader(false).read(rowType, data.schema(), data.value())).toArray());
    }

    private static <T> T attempt(Callable<T> conversion) {
        try {
            return conversion.call();
        } catch (Exception e) {
            throw new FormatException(Format.PROTOBUF_NOSR + ": " + e.getMessage());
        }
    }
}
