package io.riparium.sql.expression;

import io.riparium.sql.syntax.Expression.ColumnRef;
import io.riparium.sql.syntax.Parser;
import io.riparium.sql.types.RefusalException;
import io.riparium.sql.types.SqlType.Struct;
import io.riparium.sql.types.Types;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;

/** One input row with columns of several types. The columns whose names start with NO_ are NULL. */
final class SampleRow {
    private static final Struct COLUMNS = (Struct) Parser
            .type("""
                    STRUCT<i INT, l BIGINT, d DECIMAL(4, 2), s STRING, t TIMESTAMP, rowtime BIGINT, a ARRAY<INT>,
                           p STRUCT<x INT, `name` STRING>, no_i INT, no_s STRING, no_b BOOLEAN, no_a ARRAY<INT>, no_p STRUCT<x INT>>""");
    private static final Instant NOON = Instant.parse("2026-05-04T12:00:00Z");

    static final Object[] VALUES =
            {7, 10L, new BigDecimal("12.50"), "abc", NOON, NOON.toEpochMilli(), List.of(1, 2, 3),
                    List.of(1, "n"), null, null, null, null, null};

    private SampleRow() {}

    static Compiled compile(String text) {
        return ExpressionCompiler.compile(Parser.expression(text), expression -> {
            int index = expression instanceof ColumnRef column
                    ? Types.fieldNames(COLUMNS).indexOf(column.name()) : -1;
            return index < 0 ? null : Compiled.column(COLUMNS.fields().get(index).type(), index);
        });
    }

    /** Evaluates as a query does. Returns the value, followed by the message of each reported error. */
    static String recover(String text) {
        StringBuilder errors = new StringBuilder();
        Evaluator evaluator = compile(text).evaluator();
        Object value =
                ErrorRecovery.evaluate(evaluator, VALUES, error -> errors.append(": " + error.getMessage()));
        return value + errors.toString();
    }

    /** Returns the value as text, or "fails", or "stops" if it would stop a query. */
    static String evaluate(Compiled compiled) {
        try {
            return String.valueOf(compiled.evaluator().evaluate(VALUES));
        } catch (IllegalArgumentException | ArithmeticException error) {
            return "fails";
        } catch (RefusalException error) {
            return "stops";
        }
    }
}
