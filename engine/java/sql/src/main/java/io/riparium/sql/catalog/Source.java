package io.riparium.sql.catalog;

import io.riparium.sql.types.Column;
import java.util.ArrayList;
import java.util.List;

/** A stream or a table. The timestamp is null if rows have the time of their records. */
public record Source(String name, boolean table, Schema schema, Topic topic, Encoding encoding,
        TimestampColumn timestamp,
        boolean readOnly, String statement) {
    public String kind() {
        return table ? "TABLE" : "STREAM";
    }

    /** Returns the cleanup.policy of a topic that is created for this source. */
    public String cleanupPolicy() {
        if (!table) {
            return "delete";
        }
        return encoding.window() == null ? "compact" : "compact,delete";
    }

    /**
     * Returns the layout of a row that a query reads: the declared columns, the pseudo columns and any window
     * bounds.
     */
    public List<Column> rowColumns() {
        List<Column> columns = new ArrayList<>(schema.columns());
        columns.addAll(Schema.PSEUDO_COLUMNS);
        if (encoding.window() != null) {
            columns.addAll(Schema.WINDOW_BOUNDS);
        }
        return columns;
    }
}
