package io.riparium.sql.catalog;

import java.util.List;

/**
 * A query that runs until it is terminated. The query of a SOURCE table has that table as its source and its
 * sink.
 *
 * @param ownsSink false for INSERT INTO
 * @param stateLayout describes the inputs and the stored state; only a query with the same layout can replace
 * this one
 */
public record PersistentQuery(String id, String statement, List<String> sources, String sink,
        boolean ownsSink,
        String stateLayout) {}
