package io.riparium.sql.rest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.riparium.sql.runtime.query.ResultSink;
import java.time.Duration;

/** Writes the result of a query in the format of one endpoint. */
abstract class ResultWriter implements ResultSink {
    private static final int MAX_UNREAD = 256 << 10;

    protected final Response response;

    ResultWriter(Response response) {
        this.response = response;
    }

    /** Ends the result with an error. Before the header, it also sets the HTTP status. */
    abstract void fail(ObjectNode error);

    @Override
    public boolean awaitCapacity(Duration timeout) {
        return response.awaitCapacity(MAX_UNREAD, timeout);
    }

    @Override
    public void onDisconnect(Runnable callback) {
        response.onDisconnect(callback);
    }
}
