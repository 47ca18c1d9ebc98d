package io.riparium.sql.expression;

/** A compiled expression. Any thread. */
@FunctionalInterface
public interface Evaluator {
    /** Returns the value for one input row. The caller turns a RuntimeException into NULL and reports it. */
    Object evaluate(Object[] row);
}
