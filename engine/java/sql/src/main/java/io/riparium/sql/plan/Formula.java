package io.riparium.sql.plan;

import io.riparium.sql.expression.Evaluator;
import io.riparium.sql.types.SqlType;

/** A compiled expression with its text, for EXPLAIN and diagnostics. */
public record Formula(String text, SqlType type, Evaluator evaluator) {
    @Override
    public String toString() {
        return text;
    }
}
