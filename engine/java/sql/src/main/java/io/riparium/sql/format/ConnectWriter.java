package io.riparium.sql.format;

import io.riparium.sql.types.Column;
import io.riparium.sql.types.SqlType;
import io.riparium.sql.types.SqlType.Primitive;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.time.temporal.TemporalAccessor;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;

/**
 * Converts SQL values to the Kafka Connect data of a registered schema. A value that does not fit throws
 * FormatException.
 */
final class ConnectWriter {
    private ConnectWriter() {}

    static Object write(SqlType type, Schema schema, Object value) {
        if (value == null) {
            if (!schema.isOptional() && schema.defaultValue() == null) {
                throw new FormatException("The registered schema does not allow NULL.");
            }
            return schema.isOptional() ? null : schema.defaultValue();
        } else if (ConnectSchemas.isJsonText(schema)) {
            boolean isJson = value instanceof String text && Detection.isJsonContainer(Utils.utf8(text));
            return isJson ? value : Utils.utf8(JsonWriter.STORED.toBytes(type, value));
        } else if (type instanceof SqlType.Struct struct && schema.type() == Schema.Type.STRUCT) {
            return struct(struct.fields(), schema, (List<?>) value);
        } else if (type instanceof SqlType.ArrayOf array && schema.type() == Schema.Type.ARRAY) {
            return ((List<?>) value).stream()
                    .map(element -> write(array.element(), schema.valueSchema(), element)).toList();
        } else if (type instanceof SqlType.MapOf map && schema.type() == Schema.Type.MAP) {
            Map<Object, Object> entries = new LinkedHashMap<>();
            ((Map<?, ?>) value).forEach((key, item) -> entries.put(write(map.key(), schema.keySchema(), key),
                    write(map.value(), schema.valueSchema(), item)));
            return entries;
        } else if (Scalars.isScalar(type) && schema.type().isPrimitive()) {
            SqlType stored = ConnectSchemas.scalarType(schema);
            return scalar(schema,
                    stored.equals(type) ? value : Scalars.parse(stored, Scalars.displayText(value)));
        }

        throw FormatException.mismatch(type.toString(), "the registered type " + schema.type());
    }

    private static Struct struct(List<Column> columns, Schema schema, List<?> values) {
        Struct struct = new Struct(schema);
        for (int i = 0; i < columns.size(); i++) {
            if (values.get(i) != null) {
                Field field = ConnectSchemas.field(schema, columns.get(i).name());
                if (field == null) {
                    throw new FormatException("The registered schema has no field " + columns.get(i).name()
                            + ". Register a version that has it.");
                }
                put(struct, field, columns.get(i).type(), values.get(i));
            }
        }

        for (Field field : schema.fields()) {
            if (!field.schema().isOptional() && struct.getWithoutDefault(field.name()) == null) {
                put(struct, field, Primitive.NULL, null);
            }
        }
        return struct;
    }

    private static void put(Struct struct, Field field, SqlType type, Object value) {
        try {
            struct.put(field, write(type, field.schema(), value));
        } catch (FormatException | DataException e) {
            throw new FormatException(e.getMessage()).in(field.name());
        }
    }

    private static Object scalar(Schema schema, Object value) {
        try {
            if (value instanceof LocalDate date) {
                return Date.toLogical(schema, Math.toIntExact(date.toEpochDay()));
            } else if (value instanceof TemporalAccessor) {
                return new java.util.Date(Scalars.temporalNumber(value));
            }
            return switch (schema.type()) {
                case INT8 -> BigInteger.valueOf((Integer) value).byteValueExact();
                case INT16 -> BigInteger.valueOf((Integer) value).shortValueExact();
                case FLOAT32 -> ((Double) value).floatValue();
                default -> value instanceof ByteBuffer ? Scalars.bytes(value) : value;
            };
        } catch (ArithmeticException e) {
            throw FormatException.mismatch(value.toString(), "the registered type " + schema.type());
        }
    }
}
