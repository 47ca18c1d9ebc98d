package io.riparium.sql.function;

import io.riparium.sql.types.SqlType.ArrayOf;
import io.riparium.sql.types.SqlType.Primitive;
import java.util.List;
import java.util.function.Function;

/**
 * The means of x and y, and the sums of products of their deviations. Unlike sums of squares, these stay
 * accurate for large values that vary little (Chan, Golub and LeVeque, "Algorithms for Computing the Sample
 * Variance", 1983).
 */
record Moments(double count, double meanX, double meanY, double xx, double yy, double xy) {
    private static final Moments EMPTY = new Moments(0, 0, 0, 0, 0, 0);

    /** With one argument, y is the same as x. */
    static AggregateFunction aggregate(Binding binding, Function<Moments, Double> result) {
        int last = binding.count() - 1;
        MergingAggregate.RowState rowState =
                (row, sequence) -> row[0] instanceof Number x && row[last] instanceof Number y
                        ? new Moments(1, x.doubleValue(), y.doubleValue(), 0, 0, 0).toState() : null;
        return MergingAggregate.of(new ArrayOf(Primitive.DOUBLE), EMPTY.toState(), rowState,
                (first, second) -> of(first).plus(of(second), 1).toState())
                .withRetraction((state, row) -> of(state).plus(of(row), -1).toState())
                .withResult(Primitive.DOUBLE, state -> result.apply(of(state)));
    }

    double variance() {
        return count < 2 ? 0 : Math.max(0, xx) / (count - 1);
    }

    double correlation() {
        return count < 2 || xx <= 0 || yy <= 0 ? Double.NaN
                : Math.max(-1, Math.min(1, xy / Math.sqrt(xx * yy)));
    }

    private Moments plus(Moments other, int sign) {
        double total = count + sign * other.count;
        if (total == 0) {
            return EMPTY;
        }

        double share = sign * other.count / total;
        double dx = other.meanX - meanX;
        double dy = other.meanY - meanY;
        return new Moments(total, meanX + dx * share, meanY + dy * share,
                xx + sign * other.xx + count * share * dx * dx,
                yy + sign * other.yy + count * share * dy * dy,
                xy + sign * other.xy + count * share * dx * dy);
    }

    private List<Double> toState() {
        return List.of(count, meanX, meanY, xx, yy, xy);
    }

    private static Moments of(Object state) {
        Double[] values = ((List<?>) state).toArray(new Double[0]);
        return new Moments(values[0], values[1], values[2], values[3], values[4], values[5]);
    }
}
