package io.riparium.sql.types;

import io.riparium.sql.types.SqlType.Decimal;
import io.riparium.sql.types.SqlType.Primitive;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Comparator;

/** The order of values. */
public final class Comparison {
    private Comparison() {}

    /**
     * Returns the order of values that are not null, or null for ARRAY, MAP and STRUCT. The order of a
     * numeric type also accepts narrower numbers. NaN is the greatest DOUBLE, and bytes are unsigned.
     */
    public static Comparator<Object> order(SqlType type) {
        if (type instanceof Decimal) {
            return (a, b) -> Decimals.valueOf(a).compareTo(Decimals.valueOf(b));
        }
        if (!(type instanceof Primitive primitive)) {
            return null;
        }

        return switch (primitive) {
            case BOOLEAN -> (a, b) -> ((Boolean) a).compareTo((Boolean) b);
            case INTEGER, BIGINT ->
                (a, b) -> Long.compare(((Number) a).longValue(), ((Number) b).longValue());
            // Adding zero turns -0.0 into 0.0.
            case DOUBLE ->
                (a, b) -> Double.compare(((Number) a).doubleValue() + 0.0, ((Number) b).doubleValue() + 0.0);
            case STRING -> (a, b) -> ((String) a).compareTo((String) b);
            case BYTES -> (a, b) -> compareBytes((ByteBuffer) a, (ByteBuffer) b);
            case DATE -> (a, b) -> ((LocalDate) a).compareTo((LocalDate) b);
            case TIME -> (a, b) -> ((LocalTime) a).compareTo((LocalTime) b);
            case TIMESTAMP -> (a, b) -> ((Instant) a).compareTo((Instant) b);
            case NULL -> (a, b) -> 0;
        };
    }

    private static int compareBytes(ByteBuffer a, ByteBuffer b) {
        int index = a.mismatch(b);
        if (index < 0 || index == a.remaining() || index == b.remaining()) {
            return a.remaining() - b.remaining();
        }
        return Byte.compareUnsigned(a.get(a.position() + index), b.get(b.position() + index));
    }
}
