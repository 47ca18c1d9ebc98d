package io.riparium.sql.types;

import io.riparium.sql.types.SqlType.ArrayOf;
import io.riparium.sql.types.SqlType.MapOf;
import io.riparium.sql.types.SqlType.Struct;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** Builds STRING values of bounded length. The methods throw IllegalArgumentException for a longer one. */
public final class Strings {
    /** In UTF-16 units. Without a limit, a lambda that doubles a string would exhaust the heap. */
    public static final int MAX_LENGTH = 4 << 20;

    private Strings() {}

    public static String concat(String first, String second) {
        checkLength(first.length() + second.length());
        return RowBudget.current().allocate(first.concat(second));
    }

    /** Returns the result of CAST(value AS STRING). BYTES become base64. */
    static String of(SqlType type, Object value) {
        StringBuilder text = new StringBuilder();
        append(text, type, value);
        return text.toString();
    }

    private static void append(StringBuilder text, SqlType type, Object value) {
        checkLength(text.length());

        if (type instanceof ArrayOf array && value instanceof List<?> elements) {
            text.append('[');
            for (int i = 0; i < elements.size(); i++) {
                append(text.append(i == 0 ? "" : ", "), array.element(), elements.get(i));
            }
            text.append(']');
        } else if (type instanceof Struct struct && value instanceof List<?> values) {
            text.append("Struct{");
            for (int i = 0; i < values.size(); i++) {
                Column field = struct.fields().get(i);
                append(text.append(i == 0 ? "" : ",").append(field.name()).append('='), field.type(),
                        values.get(i));
            }
            text.append('}');
        } else if (type instanceof MapOf map && value instanceof Map<?, ?> entries) {
            int start = text.append('{').length();
            entries.forEach((key, element) -> {
                append(text.append(text.length() == start ? "" : ", "), map.key(), key);
                append(text.append('='), map.value(), element);
            });
            text.append('}');
        } else {
            text.append(scalar(value));
        }
    }

    private static String scalar(Object value) {
        if (value instanceof ByteBuffer buffer) {
            byte[] bytes = new byte[buffer.remaining()];
            buffer.get(buffer.position(), bytes);
            return Base64.getEncoder().encodeToString(bytes);
        }

        if (value instanceof LocalTime time) {
            return time.getNano() == 0 ? DateTimeFormatter.ISO_LOCAL_TIME.format(time) : time.toString();
        }
        if (value instanceof Instant timestamp) {
            return Temporals.format(timestamp);
        }
        return value instanceof BigDecimal decimal ? decimal.toPlainString() : String.valueOf(value);
    }

    private static void checkLength(int length) {
        if (length > MAX_LENGTH) {
            throw new IllegalArgumentException(
                    "The string would be longer than " + MAX_LENGTH + " characters.");
        }
    }
}
