package io.riparium.sql.runtime.query;

import io.riparium.sql.runtime.command.QueryDefinition;
import java.util.Optional;

/** A persistent query or a push query on this server. Thread-safe. */
public interface RunningQuery {
    /** The state in SHOW QUERIES. A query that starts or rebalances is RUNNING. */
    enum State {
        RUNNING, PAUSED, ERROR
    }

    /** Why a query is being restarted. */
    record Failure(long timestampMs, String message) {}

    QueryDefinition definition();

    StreamsApplication application();

    boolean isPersistent();

    State state();

    Optional<Failure> failure();
}
