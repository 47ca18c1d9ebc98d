package io.riparium.sql.expression;

/** A compiled expression. Any thread. */
@FunctionalInterface
public interface Evaluator {
    /**
     * Returns the value for one input row. Throws a RuntimeException, which {@link ErrorRecovery} turns into
     * NULL.
     */
    Object evaluate(Object[] row);
}
