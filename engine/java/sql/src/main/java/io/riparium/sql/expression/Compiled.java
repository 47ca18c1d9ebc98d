package io.riparium.sql.expression;

import io.riparium.sql.types.SqlType;

/** An expression's type, and the closure that computes values of that type. */
public record Compiled(SqlType type, Evaluator evaluator) {
    /** Reads one element of the input row. */
    public static Compiled column(SqlType type, int index) {
        return new Compiled(type, row -> row[index]);
    }
}
