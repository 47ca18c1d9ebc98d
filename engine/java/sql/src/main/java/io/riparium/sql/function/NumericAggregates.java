package io.riparium.sql.function;

import io.riparium.sql.types.Casts;
import io.riparium.sql.types.Decimals;
import io.riparium.sql.types.RefusalException;
import io.riparium.sql.types.SqlType;
import io.riparium.sql.types.SqlType.ArrayOf;
import io.riparium.sql.types.SqlType.Decimal;
import io.riparium.sql.types.SqlType.Primitive;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;

/** Counts, sums and extremes. */
final class NumericAggregates {
    private static final int BIGINT_DIGITS = 19;
    private static final List<Double> NO_TOTAL = List.of(0.0, 0.0);

    private NumericAggregates() {}

    static AggregateFunction count(Binding binding) {
        boolean rows = binding.count() == 0;
        return MergingAggregate.of(Primitive.BIGINT, 0L, (row, sequence) -> rows || row[0] != null ? 1L : 0L,
                (first, second) -> (Long) first + (Long) second)
                .withRetraction((state, row) -> (Long) state - (Long) row);
    }

    /** The state is wider than the result, so that adding a row cannot fail. */
    static AggregateFunction sum(Binding binding) {
        SqlType type = binding.resultType();
        if (type == Primitive.DOUBLE) {
            return total(binding).withResult(type, NumericAggregates::sumOf);
        }

        Decimal input = Decimals.widen(type);
        Decimal stateType = new Decimal(input.precision() + BIGINT_DIGITS, input.scale());
        return MergingAggregate.of(stateType, BigDecimal.valueOf(0, input.scale()),
                (row, sequence) -> row[0] == null ? null : Decimals.valueOf(row[0]),
                (first, second) -> ((BigDecimal) first).add((BigDecimal) second))
                .withRetraction((state, row) -> ((BigDecimal) state).subtract((BigDecimal) row))
                .withResult(type, refusingOverflow(Casts.converter(stateType, type), type));
    }

    private static UnaryOperator<Object> refusingOverflow(UnaryOperator<Object> convert, SqlType type) {
        return sum -> {
            try {
                return convert.apply(sum);
            } catch (ArithmeticException error) {
                throw new RefusalException("A SUM overflows its type, " + type
                        + ". Drop the query, and create it again with a CAST of the argument to BIGINT or a "
                        + "wider DECIMAL.");
            }
        };
    }

    static AggregateFunction average(Binding binding) {
        return total(binding).withResult(Primitive.DOUBLE,
                state -> countOf(state) == 0 ? 0.0 : sumOf(state) / countOf(state));
    }

    static AggregateFunction extreme(Binding binding, BinaryOperator<Object> choose) {
        return MergingAggregate.of(binding.resultType(), null, (row, sequence) -> row[0], choose);
    }

    /** The state is the count and the sum. A group that becomes empty loses its rounding errors. */
    private static MergingAggregate total(Binding binding) {
        return MergingAggregate.of(new ArrayOf(Primitive.DOUBLE), NO_TOTAL,
                (row, sequence) -> row[0] == null ? null : List.of(1.0, binding.convert(0, row[0])),
                (first, second) -> List.of(countOf(first) + countOf(second), sumOf(first) + sumOf(second)))
                .withRetraction((state, row) -> countOf(state) == 1
                        ? NO_TOTAL : List.of(countOf(state) - 1, sumOf(state) - sumOf(row)));
    }

    private static double countOf(Object total) {
        return (Double) ((List<?>) total).get(0);
    }

    private static double sumOf(Object total) {
        return (Double) ((List<?>) total).get(1);
    }
}
