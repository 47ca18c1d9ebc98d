package io.riparium.connect.jdbc;

import io.riparium.connect.common.Settings;
import java.util.Map;

/** A table or a query. {@code sql} can follow FROM, and {@code table} is null for a query. */
record Relation(String table, String sql, Map<String, String> partition) {
    /** As a subquery, the statement can have its own WHERE clause. The line break ends a trailing comment. */
    static Relation ofQuery(Settings settings) {
        String query = settings.getString("query").replaceFirst(";$", "");
        return new Relation(null, "(" + query + "\n) AS source_query", Map.of("query", "query"));
    }

    String label() {
        return table == null ? "the query" : "the table " + table;
    }
}
