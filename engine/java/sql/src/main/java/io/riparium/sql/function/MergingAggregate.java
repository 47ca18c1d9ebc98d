package io.riparium.sql.function;

import io.riparium.sql.types.SqlType;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;

/**
 * An aggregate that adds a row by merging in the state that this row alone would have.
 *
 * @param subtractor undoes the merger, or is null if that is not possible
 */
record MergingAggregate(SqlType type, SqlType stateType, Object init, RowState rowState,
        BinaryOperator<Object> merger,
        BinaryOperator<Object> subtractor, UnaryOperator<Object> finisher) implements AggregateFunction {
    /** Returns the state of a single row, or null to ignore the row. */
    interface RowState {
        Object of(Object[] arguments, long sequence);
    }

    /** Makes an aggregate whose state is its result, and that cannot retract. */
    static MergingAggregate of(SqlType stateType, Object init, RowState rowState,
            BinaryOperator<Object> merger) {
        return new MergingAggregate(stateType, stateType, init, rowState, merger, null,
                UnaryOperator.identity());
    }

    MergingAggregate withRetraction(BinaryOperator<Object> subtract) {
        return new MergingAggregate(type, stateType, init, rowState, merger, subtract, finisher);
    }

    MergingAggregate withResult(SqlType resultType, UnaryOperator<Object> finish) {
        return new MergingAggregate(resultType, stateType, init, rowState, merger, subtractor, finish);
    }

    @Override
    public Object add(Object state, Object[] arguments, long sequence) {
        Object row = rowState.of(arguments, sequence);
        return row == null ? state : merger.apply(state, row);
    }

    @Override
    public Object merge(Object first, Object second) {
        return merger.apply(first, second);
    }

    @Override
    public boolean canRetract() {
        return subtractor != null;
    }

    @Override
    public Object retract(Object state, Object[] arguments) {
        Object row = rowState.of(arguments, 0);
        return row == null ? state : subtractor.apply(state, row);
    }

    @Override
    public Object result(Object state) {
        return finisher.apply(state);
    }
}
