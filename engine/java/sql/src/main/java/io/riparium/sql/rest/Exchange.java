package io.riparium.sql.rest;

import io.vertx.core.http.HttpServerRequest;
import java.util.Objects;

/** A request and its response, as a worker thread sees them. */
record Exchange(String method, String path, String accept, RequestBody body, Response response,
        boolean allowsConnectors) {
    /** Runs on the event loop. */
    static Exchange of(HttpServerRequest request) {
        Exchange exchange = new Exchange(request.method().name(), Objects.toString(request.path(), ""),
                Objects.toString(request.getHeader("Accept"), ""), new RequestBody(request),
                new Response(request), false);
        exchange.response.onDisconnect(exchange.body::abort);
        return exchange;
    }

    Exchange allowingConnectors() {
        return new Exchange(method, path, accept, body, response, true);
    }

    /** Whether a streamed response is one JSON array, and not one JSON value on each line. */
    boolean wantsArray() {
        return accept.contains("json") && !accept.contains("ndjson") && !accept.contains("delimited");
    }
}
