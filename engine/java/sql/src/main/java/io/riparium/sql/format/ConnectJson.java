package io.riparium.sql.format;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.util.RawValue;
import io.riparium.sql.types.SqlType.Primitive;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;

/** Converts Kafka Connect data to JSON. The schema is null for schemaless data. Throws FormatException. */
final class ConnectJson {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private ConnectJson() {}

    static byte[] text(Schema schema, Object value) {
        return Json.generate(out -> MAPPER.writeValue(out, plain(schema, value, true)));
    }

    /** Returns maps, lists and scalars that Jackson can write. */
    static Object plain(Schema schema, Object value, boolean keepsNullFields) {
        return plain(schema, value, keepsNullFields, 0);
    }

    /** Returns days for a date, and otherwise milliseconds. */
    static long number(Schema schema, java.util.Date date) {
        return Date.LOGICAL_NAME.equals(schema.name()) ? date.getTime() / Duration.ofDays(1).toMillis()
                : date.getTime();
    }

    private static Object plain(Schema schema, Object value, boolean keepsNullFields, int depth) {
        if (depth > Json.MAX_DEPTH) {
            throw new FormatException("The data is nested too deeply.");
        } else if (schema == null || value == null) {
            return value;
        } else if (value instanceof Struct struct) {
            Map<String, Object> object = new LinkedHashMap<>();
            for (Field field : struct.schema().fields()) {
                Object member = struct.getWithoutDefault(field.name());
                if (member != null || keepsNullFields) {
                    object.put(field.name(), plain(field.schema(), member, keepsNullFields, depth + 1));
                }
            }

            return object;
        } else if (value instanceof Map<?, ?> map) {
            Map<Object, Object> object = new LinkedHashMap<>(map);
            object.replaceAll((key, item) -> plain(schema.valueSchema(), item, keepsNullFields, depth + 1));
            return object;
        } else if (value instanceof Collection<?> elements) {
            return elements.stream()
                    .map(element -> plain(schema.valueSchema(), element, keepsNullFields, depth + 1))
                    .toList();
        } else if (value instanceof java.util.Date date) {
            return number(schema, date);
        } else if (value instanceof BigDecimal decimal) {
            return new RawValue((String) Scalars.fromDecimal(Primitive.STRING, decimal));
        }

        return ConnectSchemas.isJsonText(schema) ? new RawValue(value.toString()) : value;
    }
}
