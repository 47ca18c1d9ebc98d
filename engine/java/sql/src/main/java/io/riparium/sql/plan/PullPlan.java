package io.riparium.sql.plan;

import io.riparium.sql.catalog.Source;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.Row;
import java.util.List;

/**
 * A pull query. Its steps are a scan and optionally a filter and an explode.
 *
 * @param queryId the query whose store holds the table, or null for a stream
 * @param keys the only keys that can match, without windows; null if the source must be scanned
 * @param limit null without LIMIT
 */
public record PullPlan(Source source, String queryId, Step root, Projection projection, List<Row> keys,
        Long limit) {
    public List<Column> columns() {
        return projection.columns();
    }

    /** Returns one line for each step, in the order of execution. */
    public String explain() {
        String access = keys == null ? "Scan" : "Look up " + keys + " in";
        return (queryId == null ? "" : access + " the store of " + queryId + "\n")
                + PlanText.explain(root, projection);
    }
}
