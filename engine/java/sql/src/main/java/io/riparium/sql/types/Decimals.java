package io.riparium.sql.types;

import io.riparium.sql.types.SqlType.Decimal;
import io.riparium.sql.types.SqlType.Primitive;
import java.math.BigDecimal;
import java.math.RoundingMode;

/** The precision and scale of DECIMAL values. */
public final class Decimals {
    /** Bounds the time and memory of arithmetic. PostgreSQL has the same limit. */
    public static final int MAX_PRECISION = 1000;

    private Decimals() {}

    /** Returns the type of a literal. */
    public static Decimal typeOf(BigDecimal value) {
        int scale = Math.max(0, value.scale());
        return new Decimal(Math.max(0, value.precision() - value.scale()) + scale, scale);
    }

    /** Returns the type that holds each value of INTEGER, BIGINT or a DECIMAL type. */
    public static Decimal widen(SqlType type) {
        return type instanceof Decimal decimal ? decimal : new Decimal(type == Primitive.BIGINT ? 19 : 10, 0);
    }

    public static int wholeDigits(Decimal type) {
        return type.precision() - type.scale();
    }

    /** Converts a value of any numeric type. Throws NumberFormatException for NaN and infinity. */
    public static BigDecimal valueOf(Object number) {
        if (number instanceof BigDecimal decimal) {
            return decimal;
        }
        return number instanceof Double real ? BigDecimal.valueOf(real)
                : BigDecimal.valueOf(((Number) number).longValue());
    }

    /**
     * Rounds to the type's scale, halves away from zero. Throws ArithmeticException if there are too many
     * whole digits.
     */
    public static BigDecimal fit(BigDecimal value, Decimal type) {
        // The magnitude is checked first, because rescaling 1E999999999 or 1E-999999999 takes minutes.
        long magnitude = (long) value.precision() - value.scale();
        if (value.signum() == 0 || magnitude < -type.scale()) {
            return BigDecimal.valueOf(0, type.scale());
        }

        if (magnitude <= wholeDigits(type)) {
            BigDecimal rounded = value.setScale(type.scale(), RoundingMode.HALF_UP);
            if (rounded.precision() <= type.precision()) {
                return rounded;
            }
        }

        throw new ArithmeticException("The number is too large for " + type + ". Use a greater precision.");
    }

    static BigDecimal parse(String text) {
        if (text.length() > 2 * MAX_PRECISION) {
            throw new NumberFormatException("The number has too many digits.");
        }
        return new BigDecimal(text);
    }

    static Decimal common(Decimal a, Decimal b) {
        int scale = Math.max(a.scale(), b.scale());
        return new Decimal(Math.min(MAX_PRECISION, Math.max(wholeDigits(a), wholeDigits(b)) + scale), scale);
    }
}
