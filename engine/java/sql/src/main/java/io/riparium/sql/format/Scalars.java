package io.riparium.sql.format;

import io.riparium.sql.types.Decimals;
import io.riparium.sql.types.SqlType;
import io.riparium.sql.types.SqlType.Primitive;
import io.riparium.sql.types.Temporals;
import io.riparium.sql.types.Types;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.Base64;
import java.util.regex.Pattern;
import org.apache.kafka.common.utils.Utils;

/**
 * The text and number forms of values other than arrays, maps and structs. A mismatch throws FormatException.
 */
final class Scalars {
    /** Parsing and rescaling a number take more than linear time. */
    static final int MAX_NUMBER_LENGTH = 2 * Decimals.MAX_PRECISION;
    private static final int LONG_DIGITS = 19;
    private static final long NANOS_PER_MS = 1_000_000;
    private static final Pattern INTEGER = Pattern.compile("[-+]?\\d+");

    private Scalars() {}

    static boolean isScalar(SqlType type) {
        return type instanceof Primitive || type instanceof SqlType.Decimal;
    }

    /** Reads what {@link #storedText} or {@link #displayText} wrote. */
    static Object parse(SqlType type, String text) {
        try {
            if (type == Primitive.STRING) {
                return text;
            } else if (type == Primitive.BYTES) {
                return ByteBuffer.wrap(Base64.getDecoder().decode(text.replace("\r", "").replace("\n", "")));
            } else if (text.length() <= MAX_NUMBER_LENGTH) {
                return parseShort(type, text.strip());
            }
        } catch (IllegalArgumentException | ArithmeticException | DateTimeException e) {
            // Reported below, in terms of SQL.
        }
        throw FormatException.mismatch("'" + text + "'", type);
    }

    private static Object parseShort(SqlType type, String text) {
        if (type == Primitive.BOOLEAN && (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false"))) {
            return Boolean.valueOf(text);
        } else
            if (type == Primitive.DOUBLE && !text.isEmpty()
                    && "dDfF".indexOf(text.charAt(text.length() - 1)) < 0) {
                        // The condition excludes the suffixes of Java's literals.
                        return Double.valueOf(text);
                    } else
                if (!Types.isTemporal(type) || INTEGER.matcher(text).matches()) {
                    return fromDecimal(type, new BigDecimal(text));
                } else if (type == Primitive.DATE) {
                    return fromLong(type, LocalDate.parse(text).toEpochDay());
                } else if (type == Primitive.TIME) {
                    return Temporals.parseTime(text);
                }
        return Temporals.parseTimestamp(text);
    }

    /** Rounds to a DECIMAL's scale, and drops the fraction for an integer type, as CAST does. */
    static Object fromDecimal(SqlType type, BigDecimal number) {
        if (number.unscaledValue().bitLength() > 4 * MAX_NUMBER_LENGTH) {
            throw FormatException.mismatch("a number of more than " + MAX_NUMBER_LENGTH + " digits", type);
        } else if (type == Primitive.DOUBLE) {
            return number.doubleValue();
        } else if (type == Primitive.STRING) {
            return number.toString();
        }

        try {
            if (type instanceof SqlType.Decimal decimal) {
                return Decimals.fit(number, decimal);
            }

            // Rescaling 1e999999999 or 1e-999999999 would compute that power of ten.
            BigDecimal whole = number.scale() >= number.precision() ? BigDecimal.ZERO
                    : number.setScale(Math.min(0, number.scale()), RoundingMode.DOWN);
            if (whole.signum() == 0 || whole.scale() > -LONG_DIGITS) {
                return fromLong(type, whole.longValueExact());
            }
        } catch (ArithmeticException e) {
            // The number is too large.
        }
        throw FormatException.mismatch(number.toString(), type);
    }

    static Object fromLong(SqlType type, long number) {
        if (type == Primitive.BIGINT) {
            return number;
        } else if (type == Primitive.INTEGER && number == (int) number) {
            return (int) number;
        } else if (type == Primitive.DOUBLE) {
            return (double) number;
        } else if (type == Primitive.TIMESTAMP) {
            return Instant.ofEpochMilli(number);
        } else if (type == Primitive.DATE && number == (int) number) {
            return LocalDate.ofEpochDay(number);
        } else if (type == Primitive.TIME && ChronoField.MILLI_OF_DAY.range().isValidValue(number)) {
            return LocalTime.ofNanoOfDay(number * NANOS_PER_MS);
        } else if (type == Primitive.STRING || type instanceof SqlType.Decimal) {
            return fromDecimal(type, BigDecimal.valueOf(number));
        }
        throw FormatException.mismatch(Long.toString(number), type);
    }

    /**
     * Returns a DATE in days since 1970, a TIME in milliseconds of the day, and a TIMESTAMP in milliseconds
     * since 1970.
     */
    static long temporalNumber(Object value) {
        if (value instanceof LocalDate date) {
            return date.toEpochDay();
        }
        return value instanceof LocalTime time ? time.toNanoOfDay() / NANOS_PER_MS
                : ((Instant) value).toEpochMilli();
    }

    /** Returns the text for a topic, where times are numbers. */
    static String storedText(Object value) {
        return value instanceof TemporalAccessor ? Long.toString(temporalNumber(value)) : displayText(value);
    }

    /** Returns the text for a client, where times follow ISO 8601. */
    static String displayText(Object value) {
        if (value instanceof Instant instant) {
            return Temporals.format(instant);
        } else if (value instanceof LocalTime time) {
            return time.getNano() == 0 ? DateTimeFormatter.ISO_LOCAL_TIME.format(time) : time.toString();
        } else if (value instanceof ByteBuffer) {
            return Base64.getEncoder().encodeToString(bytes(value));
        }
        return value instanceof BigDecimal decimal ? decimal.toPlainString() : value.toString();
    }

    /** Copies a BYTES value, which other threads may be reading. */
    static byte[] bytes(Object value) {
        return Utils.toArray(((ByteBuffer) value).duplicate());
    }
}
