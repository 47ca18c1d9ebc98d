package io.riparium.sql.expression;

import io.riparium.sql.syntax.Expression;

/**
 * Gives meaning to the columns of an expression, and to any sub-expression whose value is already in the
 * input row.
 */
@FunctionalInterface
public interface Scope {
    /** The scope of constant expressions. */
    Scope EMPTY = expression -> null;

    /**
     * Is asked about each sub-expression, parents first, and may throw SqlException. Returns null to have it
     * compiled normally, which rejects a column, an aggregate function or a table function. Inside a lambda,
     * the evaluator gets a copy of the row with more elements at its end.
     */
    Compiled resolve(Expression expression);
}
