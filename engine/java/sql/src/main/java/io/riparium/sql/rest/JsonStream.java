package io.riparium.sql.rest;

import java.util.List;

/** A streamed response: one JSON array, or one JSON value on each line. One thread at a time. */
final class JsonStream {
    private final Response response;
    private final boolean array;
    private boolean empty = true;

    JsonStream(Exchange exchange) {
        response = exchange.response();
        array = exchange.wantsArray();
        response.startStream(array ? Response.JSON : "application/vnd.ksqlapi.delimited.v1");
    }

    void add(String json) {
        response.write(array ? (empty ? "[" : ",") + json : json + "\n");
        empty = false;
    }

    void addAll(List<String> values) {
        if (!values.isEmpty()) {
            add(String.join(array ? "," : "\n", values));
        }
    }

    void end() {
        response.end(array ? (empty ? "[]" : "]") : "");
    }
}
