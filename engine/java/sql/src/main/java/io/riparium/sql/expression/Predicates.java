package io.riparium.sql.expression;

import io.riparium.sql.syntax.Expression.Cast;
import io.riparium.sql.syntax.Expression.ColumnRef;
import io.riparium.sql.syntax.Expression;
import io.riparium.sql.syntax.Operator;
import io.riparium.sql.syntax.Position;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.types.Casts;
import io.riparium.sql.types.Comparison;
import io.riparium.sql.types.SqlType.Primitive;
import io.riparium.sql.types.SqlType;
import io.riparium.sql.types.Types;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Comparisons. They are never NULL, and they evaluate each operand at most once. */
final class Predicates {
    /** The columns with epoch milliseconds, which a join prefixes with an alias. */
    private static final Pattern TIME_COLUMN = Pattern.compile("(.*_)?(ROWTIME|WINDOWSTART|WINDOWEND)");

    /** Compares a value of the left operand with the right operand, which it evaluates. */
    @FunctionalInterface
    interface Test {
        boolean matches(Object left, Object[] row);
    }

    private Predicates() {}

    static Compiled isNull(Operand operand) {
        return apply(operand, (value, row) -> value == null);
    }

    static Compiled compare(Operator operator, Operand left, Operand right) {
        Operand value = parsedAsTime(left, right);
        return apply(value, test(operator, value, right));
    }

    static Compiled between(Operand operand, Operand lower, Operand upper) {
        Operand parsed = parsedAsTime(parsedAsTime(operand, lower), upper);
        Test above = test(Operator.GREATER_OR_EQUAL, parsed, lower);
        Test below = test(Operator.LESS_OR_EQUAL, parsed, upper);
        return apply(parsed, (value, row) -> above.matches(value, row) && below.matches(value, row));
    }

    static Compiled in(Operand operand, List<Operand> candidates) {
        Set<Object> constants = new HashSet<>();
        List<Operand> others = new ArrayList<>();

        for (Operand written : candidates) {
            // Times come first, because '2026' is a year if it is compared with ROWTIME.
            Operand candidate = parsedAsTime(written, operand).coerceLiteral(operand.type());
            // Double.equals() would tell 0.0 from -0.0.
            if (candidate.constant() != null && operand.type() != Primitive.DOUBLE
                    && Types.widens(candidate.type(), operand.type())) {
                constants.add(Casts.converter(candidate.type(), operand.type()).apply(candidate.constant()));
            } else {
                others.add(candidate);
            }
        }

        Test[] tests = equalities(operand, others);
        return apply(operand,
                (value, row) -> constants.contains(value) || firstMatch(tests, value, row) < tests.length);
    }

    static Test[] equalities(Operand operand, List<Operand> candidates) {
        return candidates.stream().map(candidate -> test(Operator.EQUAL, operand, candidate))
                .toArray(Test[]::new);
    }

    /** Returns the index of the first test that matches, or the number of tests. */
    static int firstMatch(Test[] tests, Object value, Object[] row) {
        int index = 0;
        while (index < tests.length && !tests[index].matches(value, row)) {
            index++;
        }
        return index;
    }

    private static Compiled apply(Operand operand, Test test) {
        Evaluator value = operand.evaluator();
        return new Compiled(Primitive.BOOLEAN, row -> test.matches(value.evaluate(row), row));
    }

    private static Test test(Operator operator, Operand left, Operand unparsed) {
        Operand right = parsedAsTime(unparsed, left);
        SqlType type = Types.common(left.type(), right.type());
        if (type == null) {
            throw right.mismatch("Cannot compare " + left.type() + " with " + right.type(), left.type());
        }

        BiPredicate<Object, Object> relation = relation(operator, type, left.syntax().position());
        UnaryOperator<Object> widen = Casts.converter(left.type(), type);
        Evaluator evaluator = right.as(type);
        boolean comparesNulls = operator == Operator.IS_DISTINCT_FROM;

        return (a, row) -> {
            Object b = evaluator.evaluate(row);
            return a == null || b == null ? comparesNulls && a != b : relation.test(widen.apply(a), b);
        };
    }

    private static BiPredicate<Object, Object> relation(Operator operator, SqlType type, Position position) {
        Comparator<Object> order = Comparison.order(type);
        if (operator == Operator.EQUAL || operator == Operator.NOT_EQUAL
                || operator == Operator.IS_DISTINCT_FROM) {
            BiPredicate<Object, Object> equal =
                    type == Primitive.DOUBLE ? (a, b) -> order.compare(a, b) == 0 : Object::equals;
            return operator == Operator.EQUAL ? equal : equal.negate();
        }

        if (order == null || type == Primitive.BOOLEAN) {
            throw new SqlException(position,
                    "Values of type " + type + " have no order. Compare them with = or <>.");
        }
        return switch (operator) {
            case LESS -> (a, b) -> order.compare(a, b) < 0;
            case LESS_OR_EQUAL -> (a, b) -> order.compare(a, b) <= 0;
            case GREATER -> (a, b) -> order.compare(a, b) > 0;
            default -> (a, b) -> order.compare(a, b) >= 0;
        };
    }

    /** Converts a string that is compared with a date or a time. Returns any other operand unchanged. */
    private static Operand parsedAsTime(Operand operand, Operand other) {
        if (operand.type() != Primitive.STRING) {
            return operand;
        }

        Expression syntax = new Cast(operand.syntax().position(), operand.syntax(), other.type());
        if (Types.isTemporal(other.type())) {
            return new Operand(syntax, other.type(), operand.as(other.type()));
        }
        if (other.type() == Primitive.BIGINT && other.syntax() instanceof ColumnRef column
                && TIME_COLUMN.matcher(column.name()).matches()) {
            UnaryOperator<Object> parse = Casts.converter(Primitive.STRING, Primitive.TIMESTAMP);
            return new Operand(syntax, Primitive.BIGINT,
                    operand.map(
                            text -> parse.apply(text) instanceof Instant time ? time.toEpochMilli() : null));
        }

        return operand;
    }
}
