package io.riparium.sql.function;

import io.riparium.sql.types.Casts;
import io.riparium.sql.types.Decimals;
import io.riparium.sql.types.SqlType.Decimal;
import io.riparium.sql.types.SqlType.Primitive;
import io.riparium.sql.types.SqlType;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.DoubleUnaryOperator;

/** Arithmetic, rounding and trigonometry. StrictMath gives every server the same result. */
final class MathFunctions {
    private static final double EARTH_RADIUS_KM = 6371;
    private static final double EARTH_RADIUS_MILES = 3959;

    private MathFunctions() {}

    static void declare(Declarations functions) {
        functions.scalar("ABS(x NUMBER) -> NUMBER", "Returns the absolute value.", call -> abs(call.get(0)));
        functions.scalar("SIGN(x DOUBLE) -> INT", "Returns -1, 0 or 1.",
                call -> (int) Math.signum(call.number(0)));
        declareRounding(functions);

        unary(functions, "SQRT", "Returns the square root.", StrictMath::sqrt);
        unary(functions, "CBRT", "Returns the cube root.", StrictMath::cbrt);
        unary(functions, "EXP", "Returns e to the power of x.", StrictMath::exp);
        unary(functions, "LN", "Returns the natural logarithm.", StrictMath::log);
        functions.scalar("LOG(x DOUBLE) -> DOUBLE", "Returns the logarithm to base 10.",
                call -> StrictMath.log10(call.number(0)));
        functions.scalar("LOG(base DOUBLE, x DOUBLE) -> DOUBLE",
                "Returns the logarithm to a base. It is -Infinity if x is 0.",
                MathFunctions::log);
        functions.scalar("POWER(base DOUBLE, exponent DOUBLE) -> DOUBLE", "Raises a number to a power.",
                call -> StrictMath.pow(call.number(0), call.number(1)));

        functions.scalar("RANDOM() -> DOUBLE", "Returns a random number that is at least 0 and less than 1.",
                call -> ThreadLocalRandom.current().nextDouble());
        functions.scalar(
                "GEO_DISTANCE(lat1 DOUBLE, lon1 DOUBLE, lat2 DOUBLE, lon2 DOUBLE [, unit STRING]) -> DOUBLE",
                "Returns the great-circle distance between two points, in 'KM' (the default, also for NULL) "
                        + "or 'MILES'.",
                MathFunctions::distance).nullableFrom(4);
        declareTrigonometry(functions);
    }

    private static void declareRounding(Declarations functions) {
        functions.scalar("CEIL(x NUMBER) -> NUMBER", "Rounds up to a whole number.",
                call -> round(call, RoundingMode.CEILING)).returning(MathFunctions::withCarryDigit);
        functions.scalar("FLOOR(x NUMBER) -> NUMBER", "Rounds down to a whole number.",
                call -> round(call, RoundingMode.FLOOR)).returning(MathFunctions::withCarryDigit);

        functions.scalar("ROUND(x NUMBER [, places INT]) -> NUMBER",
                "Rounds to decimal places. Halves go up, so -1.5 gives -1. Without places, INT and DOUBLE "
                        + "give BIGINT.",
                call -> round(call, call.number(0) < 0 ? RoundingMode.HALF_DOWN : RoundingMode.HALF_UP))
                .returning(MathFunctions::roundedType);
        functions.scalar("TRUNC(x NUMBER [, places INT]) -> NUMBER",
                "Rounds towards zero. The type is that of ROUND.",
                call -> round(call, RoundingMode.DOWN)).returning(MathFunctions::roundedType);
    }

    private static void declareTrigonometry(Declarations functions) {
        functions.scalar("PI() -> DOUBLE", "Returns the number pi.", call -> Math.PI);
        unary(functions, "SIN", "Returns the sine of an angle in radians.", StrictMath::sin);
        unary(functions, "COS", "Returns the cosine of an angle in radians.", StrictMath::cos);
        unary(functions, "TAN", "Returns the tangent of an angle in radians.", StrictMath::tan);
        unary(functions, "COT", "Returns the cotangent of an angle in radians.", x -> 1 / StrictMath.tan(x));

        unary(functions, "ASIN", "Returns the inverse sine, in radians.", StrictMath::asin);
        unary(functions, "ACOS", "Returns the inverse cosine, in radians.", StrictMath::acos);
        unary(functions, "ATAN", "Returns the inverse tangent, in radians.", StrictMath::atan);
        functions.scalar("ATAN2(y DOUBLE, x DOUBLE) -> DOUBLE",
                "Returns the angle of the point (x, y), in radians.",
                call -> StrictMath.atan2(call.number(0), call.number(1)));

        unary(functions, "SINH", "Returns the hyperbolic sine.", StrictMath::sinh);
        unary(functions, "COSH", "Returns the hyperbolic cosine.", StrictMath::cosh);
        unary(functions, "TANH", "Returns the hyperbolic tangent.", StrictMath::tanh);

        unary(functions, "DEGREES", "Converts radians to degrees.", StrictMath::toDegrees);
        unary(functions, "RADIANS", "Converts degrees to radians.", StrictMath::toRadians);
    }

    private static void unary(Declarations functions, String name, String summary,
            DoubleUnaryOperator operator) {
        functions.scalar(name + "(x DOUBLE) -> DOUBLE", summary,
                call -> operator.applyAsDouble(call.number(0)));
    }

    private static Object abs(Object value) {
        if (value instanceof Integer number) {
            return Math.absExact(number);
        }
        if (value instanceof Long number) {
            return Math.absExact(number);
        }
        return value instanceof BigDecimal number ? number.abs() : (Object) Math.abs((Double) value);
    }

    private static double log(Call call) {
        double base = call.number(0);
        double x = call.number(1);
        if (base <= 0 || base == 1) {
            return Double.NaN;
        }
        return x == 0 ? Double.NEGATIVE_INFINITY : StrictMath.log(x) / StrictMath.log(base);
    }

    /** Rounding 9.9 up needs another digit. */
    private static SqlType withCarryDigit(Binding binding) {
        return binding.type(0) instanceof Decimal type ? new Decimal(type.precision() + 1, type.scale())
                : binding.type(0);
    }

    private static SqlType roundedType(Binding binding) {
        if (binding.count() > 1) {
            return withCarryDigit(binding);
        }
        return binding.type(0) instanceof Decimal type ? new Decimal(type.precision() - type.scale() + 1, 0)
                : Primitive.BIGINT;
    }

    private static Object round(Call call, RoundingMode mode) {
        SqlType type = call.binding().resultType();
        if (call.get(0) instanceof Double number && !Double.isFinite(number)) {
            return type == Primitive.DOUBLE ? number : null;
        }

        BigDecimal value = Decimals.valueOf(call.get(0));
        // Places beyond the digits of the value do not change the result, but would make BigDecimal allocate
        // them.
        int minPlaces = Math.min(0, value.scale() - value.precision() - 1);
        int places = Math.min(Math.max(call.integer(1, 0), minPlaces), value.scale());

        BigDecimal rounded = value.setScale(places, mode);
        return type instanceof Decimal decimal
                ? Decimals.fit(rounded, decimal)
                : Casts.converter(Decimals.typeOf(rounded), type).apply(rounded);
    }

    /** The haversine formula. */
    private static Object distance(Call call) {
        double radius =
                switch (Objects.requireNonNullElse(call.string(4, null), "KM").toUpperCase(Locale.ROOT)) {
                    case "KM", "KILOMETER", "KILOMETERS", "KILOMETRE", "KILOMETRES" -> EARTH_RADIUS_KM;
                    case "MI", "MILE", "MILES" -> EARTH_RADIUS_MILES;
                    default -> throw new IllegalArgumentException("The unit must be 'KM' or 'MILES'.");
                };

        double from = radians(call.number(0), 90);
        double to = radians(call.number(2), 90);
        double north = StrictMath.sin((to - from) / 2);
        double east = StrictMath.sin((radians(call.number(3), 180) - radians(call.number(1), 180)) / 2);
        double haversine = north * north + StrictMath.cos(from) * StrictMath.cos(to) * east * east;
        return 2 * radius * StrictMath.asin(Math.sqrt(Math.min(1, haversine)));
    }

    private static double radians(double degrees, int max) {
        if (Math.abs(degrees) > max) {
            throw new IllegalArgumentException(
                    "The coordinate " + degrees + " is not between -" + max + " and " + max + ".");
        }
        return Math.toRadians(degrees);
    }
}
