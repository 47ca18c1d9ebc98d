package io.riparium.sql.topology;

import io.riparium.sql.types.Row;

/** A row of a push query. A tombstone has values only in its key columns and window bounds. */
public record ResultRow(Row values, boolean tombstone) {}
