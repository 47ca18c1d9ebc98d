package io.riparium.sql.plan;

import io.riparium.sql.catalog.KeyWindow;
import io.riparium.sql.catalog.Source;
import io.riparium.sql.types.Column;
import java.util.List;

/**
 * A persistent query or a push query.
 *
 * @param table whether the result is a table
 * @param window the window in the result's keys, or null
 * @param sink null for a push query and for the query of a SOURCE table
 * @param limit null without LIMIT
 */
public record QueryPlan(Step root, Projection projection, boolean table, KeyWindow window, Source sink,
        Long limit) {
    public List<Column> columns() {
        return sink == null ? projection.columns() : sink.schema().columns();
    }

    /** Returns the sources from left to right. */
    public List<Source> sources() {
        return root.chain().stream().map(step -> step instanceof Step.Join join ? join.right().step() : step)
                .filter(Step.Scan.class::isInstance).map(step -> ((Step.Scan) step).source()).toList();
    }

    public boolean emitFinal() {
        return root instanceof Step.Aggregate aggregate && aggregate.window() != null
                && aggregate.window().emitFinal();
    }

    /** Returns one line for each step, in the order of execution. */
    public String explain() {
        return PlanText.explain(root, projection)
                + (sink == null ? "" : "Write " + PlanText.describe(sink) + "\n");
    }
}
