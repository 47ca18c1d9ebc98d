package io.riparium.sql.runtime.query;

import io.riparium.sql.format.JsonValues;
import io.riparium.sql.runtime.common.Threads;
import io.riparium.sql.types.Row;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Applies LIMIT and back-pressure to a result, and records why it ended. One thread emits; any thread may end
 * it.
 */
final class QueryOutput {
    static final String COMPLETED = "Query Completed";
    static final String LIMIT_REACHED = "Limit Reached";
    private static final Duration CANCEL_CHECK_INTERVAL = Duration.ofMillis(200);

    private final ResultSink sink;
    private final ResultSink.Header header;
    private final long limit;
    private final CompletableFuture<String> result = new CompletableFuture<>();
    private long rows;
    private boolean opened;

    /** The limit may be null. */
    QueryOutput(ResultSink sink, ResultSink.Header header, Long limit) {
        this.sink = sink;
        this.header = header;
        this.limit = limit == null ? Long.MAX_VALUE : limit;
        sink.onDisconnect(this::complete);
        if (this.limit == 0) {
            result.complete(LIMIT_REACHED);
        }
    }

    String queryId() {
        return header.queryId();
    }

    /** Sends the header before the first row does. Until then, a failure can still set the HTTP status. */
    synchronized void open() {
        if (!opened) {
            opened = true;
            sink.header(header);
        }
    }

    boolean emit(Row row, boolean tombstone) {
        return !isDone() && emit(JsonValues.toJson(header.columns(), row), tombstone);
    }

    /** Blocks while the client does not read. Returns whether more rows are wanted. */
    boolean emit(String values, boolean tombstone) {
        boolean wanted = !tombstone || sink.acceptsTombstones();
        while (wanted && !isDone()) {
            if (sink.awaitCapacity(CANCEL_CHECK_INTERVAL)) {
                open();
                sink.row(values, tombstone);
                if (++rows == limit) {
                    result.complete(LIMIT_REACHED);
                }
                break;
            }
        }

        return !isDone();
    }

    long rows() {
        return rows;
    }

    boolean isDone() {
        return result.isDone();
    }

    void complete() {
        result.complete(COMPLETED);
    }

    /** The note, unless it is empty, follows the first line of the final message. */
    void complete(String note) {
        result.complete(note.isEmpty() ? COMPLETED : COMPLETED + "\n" + note);
    }

    void fail(Throwable error) {
        result.completeExceptionally(error);
    }

    /** Waits until the query is done. Then it ends the result, or throws the failure. */
    void awaitEnd() {
        String message = Threads.await(result);
        open();
        sink.end(message);
    }
}
