package io.riparium.sql.format;

import io.riparium.sql.types.Column;
import io.riparium.sql.types.SqlType;
import io.riparium.sql.types.SqlType.Primitive;
import io.riparium.sql.types.Types;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;

/**
 * Converts Kafka Connect data to SQL values, by the rules of the JSON format. An instance reads one record.
 */
final class ConnectReader {
    /** The end of the year 9999. A larger number is most likely in microseconds. */
    private static final long MAX_PLAIN_TIMESTAMP_MS = 253_402_300_799_999L;

    private final ValueBudget budget = new ValueBudget();
    private final boolean roundsFloats;

    /** See {@link SerdeFactory#roundingFloats}. */
    ConnectReader(boolean roundsFloats) {
        this.roundsFloats = roundsFloats;
    }

    /** The schema is null for schemaless data. A mismatch throws FormatException. */
    Object read(SqlType type, Schema schema, Object value) {
        budget.spend(1);

        if (value == null) {
            return null;
        } else if (schema == null || ConnectSchemas.isJsonText(schema)) {
            return readAsJson(type, schema, value);
        } else if (type instanceof SqlType.Struct struct && value instanceof Struct data) {
            return struct(struct.fields(), data);
        } else if (type instanceof SqlType.ArrayOf array && value instanceof Collection<?> elements) {
            return elements.stream().map(element -> read(array.element(), schema.valueSchema(), element))
                    .toList();
        } else if (type instanceof SqlType.MapOf map && value instanceof Map<?, ?> data) {
            Map<Object, Object> entries = new LinkedHashMap<>();
            data.forEach((key, item) -> entries.put(read(map.key(), schema.keySchema(), key),
                    read(map.value(), schema.valueSchema(), item)));
            return entries;
        }

        return schema.type().isPrimitive() ? scalar(type, schema, value) : readAsJson(type, schema, value);
    }

    private Object readAsJson(SqlType type, Schema schema, Object value) {
        return Json.parse(ConnectJson.text(schema, value), in -> new JsonReader(type).read(in, budget));
    }

    private List<Object> struct(List<Column> columns, Struct data) {
        budget.spend(columns.size());

        Object[] values = new Object[columns.size()];
        for (int i = 0; i < values.length; i++) {
            Column column = columns.get(i);
            Field field = ConnectSchemas.field(data.schema(), column.name());
            try {
                values[i] = field == null ? null
                        : read(column.type(), field.schema(), data.getWithoutDefault(field.name()));
            } catch (FormatException e) {
                throw e.in(column.name());
            }
        }

        return Arrays.asList(values);
    }

    private Object scalar(SqlType type, Schema schema, Object value) {
        if (value instanceof java.util.Date date) {
            SqlType stored = ConnectSchemas.scalarType(schema);
            long number = ConnectJson.number(schema, date);
            boolean byText = type == Primitive.STRING || type != stored && Types.isTemporal(type);
            return byText ? Scalars.parse(type, Scalars.displayText(Scalars.fromLong(stored, number)))
                    : Scalars.fromLong(type, number);
        } else if (value instanceof Long || value instanceof Integer) {
            long number = ((Number) value).longValue();
            if (type == Primitive.TIMESTAMP && number > MAX_PLAIN_TIMESTAMP_MS) {
                throw new FormatException(
                        number + " is not a time in milliseconds. Declare the column as BIGINT.");
            }
            return Scalars.fromLong(type, number);
        } else if (value instanceof BigDecimal decimal) {
            return Scalars.fromDecimal(type, decimal);
        } else if (value instanceof Float number && type == Primitive.DOUBLE && !roundsFloats) {
            return number.doubleValue();
        } else if (value instanceof byte[] bytes) {
            return scalar(type, schema, ByteBuffer.wrap(bytes));
        }

        boolean fits = value instanceof Double && type == Primitive.DOUBLE
                || value instanceof ByteBuffer && type == Primitive.BYTES;
        return fits ? value : Scalars.parse(type, Scalars.displayText(value));
    }
}
