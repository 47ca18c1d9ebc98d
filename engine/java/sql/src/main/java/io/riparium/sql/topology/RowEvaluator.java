package io.riparium.sql.topology;

import io.riparium.sql.expression.ErrorRecovery;
import io.riparium.sql.expression.Evaluator;
import io.riparium.sql.format.FormatException;
import io.riparium.sql.plan.Formula;
import io.riparium.sql.plan.Step;
import io.riparium.sql.topology.ProcessingError.Type;
import io.riparium.sql.types.Row;
import io.riparium.sql.types.RowBudget;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.apache.kafka.streams.processor.api.ProcessingContext;

/** Evaluates formulas, and reports their errors and dropped rows with the position of the current record. */
final class RowEvaluator {
    /** For rows that are evaluated a second time. */
    static final RowEvaluator SILENT = new RowEvaluator(null, () -> "");

    private final QueryDiagnostics diagnostics;
    private final Supplier<String> position;

    RowEvaluator(QueryDiagnostics diagnostics, Supplier<String> position) {
        this.diagnostics = diagnostics;
        this.position = position;
    }

    RowEvaluator(ProcessingContext context, QueryDiagnostics diagnostics) {
        this(diagnostics, () -> context.recordMetadata()
                .map(record -> Examples.position(record.topic(), record.partition(), record.offset()))
                .orElse(""));
    }

    void drop(DropReason reason, Row row, Supplier<String> cause) {
        drop(reason, row, cause, null);
    }

    private void drop(DropReason reason, Row row, Supplier<String> cause, Throwable error) {
        if (diagnostics == null) {
            return;
        }
        diagnostics.drop(reason,
                () -> position.get() + cause.get() + (row == null ? "" : " Row: " + Examples.content(row)));
        // A late row is not an error.
        if (reason.isProblem() && reason != DropReason.LATE) {
            diagnostics.log(() -> ProcessingError.of(Type.RECORD_PROCESSING, position.get() + cause.get(),
                    error, row));
        }
    }

    void dropUnserializable(String topic, boolean inKey, Row row, FormatException error) {
        String message = position.get() + Examples.message(error);
        diagnostics.refuse(new ProcessingError(Type.SERIALIZATION, message, error, row, topic, inKey),
                message);
    }

    /** Throws RefusalException unless the query skips unwritable rows. */
    void refuse(Row row, String cause) {
        String message = position.get() + cause;
        diagnostics.refuse(ProcessingError.of(Type.RECORD_PROCESSING, message, null, row), message);
    }

    void dropNullValue(Row key) {
        drop(DropReason.NULL_VALUE, null,
                () -> "The record with the key " + Examples.content(key) + " has no value.");
    }

    /** A part of the formula that fails is NULL, and counts as one error of the formula. */
    Object value(Formula formula, Row row) {
        RowBudget budget = RowBudget.current();
        Evaluator limited = values -> budget.column(formula.type(), () -> {
            budget.charge(formula.text().length()); // It stands for the operations on small values.
            return formula.evaluator().evaluate(values);
        });
        return ErrorRecovery.evaluate(limited, row.values(),
                error -> drop(DropReason.EXPRESSION_ERROR, row,
                        () -> Examples.content(formula) + " failed: " + Examples.message(error), error));
    }

    /** A null row gives null. */
    Row project(List<Formula> formulas, Row row) {
        if (row == null) {
            return null;
        }

        return RowBudget.current().row(() -> {
            Object[] values = new Object[formulas.size()];
            for (int i = 0; i < values.length; i++) {
                values[i] = value(formulas.get(i), row);
            }
            return new Row(values);
        });
    }

    /** A null condition matches every row. */
    boolean matches(Formula condition, Row row, DropReason reason) {
        if (condition == null || Boolean.TRUE.equals(value(condition, row))) {
            return true;
        }
        drop(reason, row, () -> condition + " is false.");
        return false;
    }

    /**
     * Outputs all rows of a record, or none if the selected columns are too much work. A trial run decides
     * that first. Its results are discarded, because together they may not fit on the heap.
     */
    void explode(Step.Explode step, List<Formula> selected, Row row, Consumer<Row> output) {
        List<Object[]> lists = Arrays.stream(project(step.lists(), row).values())
                .map(value -> value instanceof List<?> list ? list.toArray() : new Object[0]).toList();
        int count = lists.stream().mapToInt(list -> list.length).max().orElse(0);
        if (count == 0) {
            return;
        }

        Object[] shared = project(step.shared(), row).values();
        IntFunction<Row> exploded = index -> Rows.append(
                Rows.append(row,
                        lists.stream().map(list -> index < list.length ? list[index] : null).toArray()),
                shared);
        if (!RowBudget.current().fitsTogether(count,
                index -> SILENT.project(selected, exploded.apply(index)))) {
            refuse(row, "The record's " + count
                    + " rows are too much work: over " + RowBudget.WORK_LIMIT
                    + ". Select fewer large columns beside the table function.");
            return;
        }

        for (int index = 0; index < count; index++) {
            output.accept(exploded.apply(index));
        }
    }

    /** Passes a scanned row through the steps of a pull query. */
    void run(Step step, List<Formula> selected, Row scanned, Consumer<Row> output) {
        if (step instanceof Step.Explode explode) {
            run(step.input(), selected, scanned, row -> explode(explode, selected, row, output));
        } else
            if (!(step instanceof Step.Filter filter)
                    || matches(filter.condition(), scanned, DropReason.FILTERED)) {
                        output.accept(scanned);
                    }
    }
}
