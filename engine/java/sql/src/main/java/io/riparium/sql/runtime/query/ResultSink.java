package io.riparium.sql.runtime.query;

import io.riparium.sql.types.Column;
import java.time.Duration;
import java.util.List;

/** The client of a query. Calls may come from any thread, and only awaitCapacity() blocks. */
public interface ResultSink {
    /** The description of a result. */
    record Header(String queryId, List<Column> columns, List<String> warnings) {}

    void header(Header header);

    /** Takes the values as a JSON array. */
    void row(String values, boolean tombstone);

    /**
     * Whether the format can mark a row as a tombstone. If not, tombstones are neither sent nor counted for
     * LIMIT.
     */
    default boolean acceptsTombstones() {
        return true;
    }

    /** Ends a successful result. */
    void end(String message);

    /** Returns whether the client has read enough for another row to be sent. */
    boolean awaitCapacity(Duration timeout);

    /** Runs the callback when the client has disconnected, which may be at once. */
    void onDisconnect(Runnable callback);
}
