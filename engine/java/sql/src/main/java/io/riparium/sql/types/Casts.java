package io.riparium.sql.types;

import io.riparium.sql.types.SqlType.ArrayOf;
import io.riparium.sql.types.SqlType.Decimal;
import io.riparium.sql.types.SqlType.MapOf;
import io.riparium.sql.types.SqlType.Primitive;
import io.riparium.sql.types.SqlType.Struct;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The conversions between types: those of CAST, and the implicit ones. Both include all widening. */
public final class Casts {
    private static final int MAX_QUOTED_LENGTH = 60;

    private final boolean explicit;

    private Casts(boolean explicit) {
        this.explicit = explicit;
    }

    /**
     * Returns null if there is no such cast. The converter keeps null, and throws a RuntimeException for a
     * bad value.
     */
    public static UnaryOperator<Object> converter(SqlType from, SqlType to) {
        return new Casts(false).of(from, to);
    }

    /** Like converter(), but for CAST: BYTES have no casts, and every string but 'true' is false. */
    public static UnaryOperator<Object> explicitConverter(SqlType from, SqlType to) {
        return new Casts(true).of(from, to);
    }

    private UnaryOperator<Object> of(SqlType from, SqlType to) {
        if (from.equals(to) || from == Primitive.NULL) {
            return UnaryOperator.identity();
        }
        UnaryOperator<Object> convert = ofNonNull(from, to);
        return convert == null
                ? null
                : value -> value == null ? null : RowBudget.current().allocateShallow(convert.apply(value));
    }

    private UnaryOperator<Object> ofNonNull(SqlType from, SqlType to) {
        if (explicit && (from == Primitive.BYTES || to == Primitive.BYTES)) {
            return null;
        }
        if (explicit && from == Primitive.STRING && to == Primitive.BOOLEAN) {
            return value -> "true".equalsIgnoreCase((String) value);
        }

        if (to == Primitive.STRING) {
            return value -> Strings.of(from, value);
        }
        if (from == Primitive.STRING) {
            Function<String, Object> parser = parser(to);
            return parser == null ? null : value -> parse((String) value, parser, to);
        }

        if (Types.isNumeric(from) && Types.isNumeric(to)) {
            return number(to);
        }

        if (from instanceof ArrayOf a && to instanceof ArrayOf b) {
            UnaryOperator<Object> element = of(a.element(), b.element());
            return element == null ? null : value -> ((List<?>) value).stream().map(element).toList();
        }
        if (from instanceof MapOf a && to instanceof MapOf b) {
            return map(of(a.key(), b.key()), of(a.value(), b.value()));
        }
        return from instanceof Struct a && to instanceof Struct b ? struct(a, b) : temporal(from, to);
    }

    private static UnaryOperator<Object> number(SqlType to) {
        if (to instanceof Decimal decimal) {
            return value -> Decimals.fit(Decimals.valueOf(value), decimal);
        }
        if (to == Primitive.DOUBLE) {
            return value -> ((Number) value).doubleValue();
        }
        return to == Primitive.BIGINT ? Casts::truncate : value -> narrow(truncate(value));
    }

    private static long truncate(Object number) {
        if (number instanceof Double real && real.isNaN()) {
            throw new ArithmeticException("NaN is not an integer.");
        }
        if (number instanceof BigDecimal decimal && decimal.toBigInteger().bitLength() >= Long.SIZE
                || number instanceof Double real && (real < -0x1p63 || real >= 0x1p63)) {
            throw new IntegerOverflowException();
        }
        return ((Number) number).longValue();
    }

    private static int narrow(long number) {
        if (number != (int) number) {
            throw new IntegerOverflowException();
        }
        return (int) number;
    }

    private static UnaryOperator<Object> temporal(SqlType from, SqlType to) {
        if (from == Primitive.TIMESTAMP && to == Primitive.DATE) {
            return value -> Temporals.checkRange(LocalDate.ofInstant((Instant) value, ZoneOffset.UTC));
        }
        if (from == Primitive.TIMESTAMP && to == Primitive.TIME) {
            return value -> LocalTime.ofInstant((Instant) value, ZoneOffset.UTC);
        }
        if (from == Primitive.DATE && to == Primitive.TIMESTAMP) {
            return value -> ((LocalDate) value).atStartOfDay().toInstant(ZoneOffset.UTC);
        }
        return null;
    }

    private static Function<String, Object> parser(SqlType to) {
        if (!(to instanceof Primitive primitive)) {
            return to instanceof Decimal decimal ? text -> Decimals.fit(Decimals.parse(text), decimal) : null;
        }
        return switch (primitive) {
            case BOOLEAN -> Casts::parseBoolean;
            case INTEGER -> Integer::valueOf;
            case BIGINT -> Long::valueOf;
            case DOUBLE -> Double::valueOf;
            case BYTES -> text -> ByteBuffer.wrap(Base64.getDecoder().decode(text));
            case DATE -> Temporals::parseDate;
            case TIME -> Temporals::parseTime;
            case TIMESTAMP -> Temporals::parseTimestamp;
            case STRING, NULL -> null;
        };
    }

    private static Object parse(String text, Function<String, Object> parser, SqlType to) {
        try {
            return parser.apply(text.strip());
        } catch (IllegalArgumentException | DateTimeException error) {
            String quoted =
                    text.length() > MAX_QUOTED_LENGTH ? text.substring(0, MAX_QUOTED_LENGTH) + "..." : text;
            throw new IllegalArgumentException("'" + quoted + "' is not a valid " + to + "." + formatHint(to),
                    error);
        }
    }

    private static String formatHint(SqlType type) {
        if (!(type instanceof Primitive primitive)) {
            return "";
        }
        return switch (primitive) {
            case BYTES -> " Use base64.";
            case DATE -> " Write it like '2026-05-04'.";
            case TIME -> " Write it like '12:30:00'.";
            case TIMESTAMP -> " Write it like '2026-05-04T12:30:00'.";
            default -> "";
        };
    }

    private static boolean parseBoolean(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "tru", "tr", "t", "yes", "ye", "y" -> true;
            case "false", "fals", "fal", "fa", "f", "no", "n" -> false;
            default -> throw new IllegalArgumentException("Expected true or false.");
        };
    }

    private static UnaryOperator<Object> map(UnaryOperator<Object> keys, UnaryOperator<Object> values) {
        if (keys == null || values == null) {
            return null;
        }
        return entries -> {
            Map<Object, Object> result = new LinkedHashMap<>();
            ((Map<?, ?>) entries).forEach((key, value) -> result.put(keys.apply(key), values.apply(value)));
            return result;
        };
    }

    /** Matches fields by name. A field that the source lacks is NULL. */
    private UnaryOperator<Object> struct(Struct from, Struct to) {
        List<String> names = Types.fieldNames(from);

        List<UnaryOperator<Object>> readers = new ArrayList<>();
        for (Column field : to.fields()) {
            int index = names.indexOf(field.name());
            UnaryOperator<Object> convert =
                    of(index < 0 ? Primitive.NULL : from.fields().get(index).type(), field.type());
            if (convert == null) {
                return null;
            }
            readers.add(value -> index < 0 ? null : convert.apply(((List<?>) value).get(index)));
        }

        return value -> readers.stream().map(reader -> reader.apply(value)).toList();
    }
}
