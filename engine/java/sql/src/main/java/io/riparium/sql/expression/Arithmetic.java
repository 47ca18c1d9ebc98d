package io.riparium.sql.expression;

import io.riparium.sql.syntax.Operator;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.types.Decimals;
import io.riparium.sql.types.IntegerOverflowException;
import io.riparium.sql.types.SqlType.Decimal;
import io.riparium.sql.types.SqlType.Primitive;
import io.riparium.sql.types.SqlType;
import io.riparium.sql.types.Strings;
import io.riparium.sql.types.Types;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Objects;
import java.util.function.BinaryOperator;

/** Arithmetic and concatenation. Integer overflow throws, as does division by zero except for DOUBLE. */
final class Arithmetic {
    private static final int MIN_QUOTIENT_SCALE = 6;

    private Arithmetic() {}

    static Compiled binary(Operator operator, Operand left, Operand right) {
        if (operator == Operator.ADD
                && (left.type() == Primitive.STRING || right.type() == Primitive.STRING)) {
            String description = "A value that + joins to a string";
            return nullIfEitherIs(Primitive.STRING, left.require(Primitive.STRING, description),
                    right.require(Primitive.STRING, description),
                    (a, b) -> Strings.concat((String) a, (String) b));
        }

        requireNumber(operator, left);
        requireNumber(operator, right);

        SqlType type = Types.common(left.type(), right.type());
        if (type instanceof Decimal) {
            Decimal result = decimalType(operator, Decimals.widen(left.type()), Decimals.widen(right.type()));
            if (result.precision() > Decimals.MAX_PRECISION) {
                throw right.mismatch("The result would have more than " + Decimals.MAX_PRECISION + " digits",
                        Primitive.DOUBLE);
            }

            BinaryOperator<BigDecimal> function = decimals(operator, result.scale());
            return nullIfEitherIs(result, left.evaluator(), right.evaluator(),
                    (a, b) -> function.apply(Decimals.valueOf(a), Decimals.valueOf(b)));
        }

        BinaryOperator<Object> function =
                type == Primitive.INTEGER ? namingOverflow(integers(operator))
                        : type == Primitive.BIGINT ? namingOverflow(longs(operator)) : doubles(operator);
        return nullIfEitherIs(type, left.as(type), right.as(type), function);
    }

    static Compiled negate(Operand operand) {
        requireNumber(Operator.NEGATE, operand);
        Evaluator evaluator = operand.evaluator();
        return new Compiled(operand.type(), row -> negated(evaluator.evaluate(row)));
    }

    /** The operator || is the function CONCAT, so NULL counts as empty. */
    static Compiled concat(Operand left, Operand right) {
        Evaluator first = left.require(Primitive.STRING, "An operand of ||");
        Evaluator second = right.require(Primitive.STRING, "An operand of ||");
        return new Compiled(Primitive.STRING,
                row -> Strings.concat(Objects.toString(first.evaluate(row), ""),
                        Objects.toString(second.evaluate(row), "")));
    }

    /** Applies the function unless an operand is NULL. */
    static Compiled nullIfEitherIs(SqlType type, Evaluator left, Evaluator right,
            BinaryOperator<Object> function) {
        return new Compiled(type, row -> {
            Object a = left.evaluate(row);
            Object b = right.evaluate(row);
            return a == null || b == null ? null : function.apply(a, b);
        });
    }

    private static void requireNumber(Operator operator, Operand operand) {
        if (Types.widens(operand.type(), Primitive.DOUBLE)) {
            return;
        }

        String problem =
                "The operator " + operator.symbol() + " needs numbers, but this is " + operand.type();
        if (Types.isTemporal(operand.type())) {
            throw new SqlException(operand.syntax().position(),
                    problem + ". Use " + operand.type() + "ADD or " + operand.type() + "SUB.");
        }
        throw operand.mismatch(problem, Primitive.DOUBLE);
    }

    private static Object negated(Object value) {
        if (Objects.equals(value, Integer.MIN_VALUE) || Objects.equals(value, Long.MIN_VALUE)) {
            throw new IntegerOverflowException();
        }

        if (value instanceof Integer number) {
            return -number;
        }
        if (value instanceof Long number) {
            return -number;
        }
        if (value instanceof Double number) {
            return -number;
        }
        return value == null ? null : ((BigDecimal) value).negate();
    }

    private static Decimal decimalType(Operator operator, Decimal a, Decimal b) {
        int scale = switch (operator) {
            case MULTIPLY -> a.scale() + b.scale();
            case DIVIDE -> Math.max(MIN_QUOTIENT_SCALE, a.scale() + b.precision() + 1);
            default -> Math.max(a.scale(), b.scale());
        };

        int wholeDigits = switch (operator) {
            case MULTIPLY -> Decimals.wholeDigits(a) + Decimals.wholeDigits(b) + 1;
            case DIVIDE -> Decimals.wholeDigits(a) + b.scale();
            case MODULO -> Math.min(Decimals.wholeDigits(a), Decimals.wholeDigits(b));
            default -> Math.max(Decimals.wholeDigits(a), Decimals.wholeDigits(b)) + 1;
        };
        return new Decimal(wholeDigits + scale, scale);
    }

    private static BinaryOperator<BigDecimal> decimals(Operator operator, int scale) {
        return switch (operator) {
            case ADD -> BigDecimal::add;
            case SUBTRACT -> BigDecimal::subtract;
            case MULTIPLY -> BigDecimal::multiply;
            case DIVIDE -> (a, b) -> a.divide(b, scale, RoundingMode.HALF_UP);
            default -> (a, b) -> a.remainder(b).setScale(scale);
        };
    }

    /** Java has one exception for overflow and division by zero. A right operand of 0 never overflows. */
    private static BinaryOperator<Object> namingOverflow(BinaryOperator<Object> function) {
        return (a, b) -> {
            try {
                return function.apply(a, b);
            } catch (ArithmeticException error) {
                throw ((Number) b).longValue() == 0 ? error : new IntegerOverflowException();
            }
        };
    }

    private static BinaryOperator<Object> integers(Operator operator) {
        return switch (operator) {
            case ADD -> (a, b) -> Math.addExact((int) a, (int) b);
            case SUBTRACT -> (a, b) -> Math.subtractExact((int) a, (int) b);
            case MULTIPLY -> (a, b) -> Math.multiplyExact((int) a, (int) b);
            case DIVIDE -> (a, b) -> (int) b == -1 ? Math.negateExact((int) a) : (int) a / (int) b;
            default -> (a, b) -> (int) a % (int) b;
        };
    }

    private static BinaryOperator<Object> longs(Operator operator) {
        return switch (operator) {
            case ADD -> (a, b) -> Math.addExact((long) a, (long) b);
            case SUBTRACT -> (a, b) -> Math.subtractExact((long) a, (long) b);
            case MULTIPLY -> (a, b) -> Math.multiplyExact((long) a, (long) b);
            case DIVIDE -> (a, b) -> (long) b == -1 ? Math.negateExact((long) a) : (long) a / (long) b;
            default -> (a, b) -> (long) a % (long) b;
        };
    }

    private static BinaryOperator<Object> doubles(Operator operator) {
        return switch (operator) {
            case ADD -> (a, b) -> (double) a + (double) b;
            case SUBTRACT -> (a, b) -> (double) a - (double) b;
            case MULTIPLY -> (a, b) -> (double) a * (double) b;
            case DIVIDE -> (a, b) -> (double) a / (double) b;
            default -> (a, b) -> (double) a % (double) b;
        };
    }
}
