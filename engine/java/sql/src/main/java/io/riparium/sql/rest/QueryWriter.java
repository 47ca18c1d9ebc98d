package io.riparium.sql.rest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.riparium.sql.runtime.common.Json;
import io.riparium.sql.types.Column;
import java.util.stream.Collectors;

/** The format of POST /query: a JSON array with one element on each line. */
final class QueryWriter extends ResultWriter {
    private volatile boolean started;

    QueryWriter(Exchange exchange) {
        super(exchange.response());
    }

    @Override
    public void header(Header header) {
        ObjectNode json = Json.object().put("queryId", header.queryId())
                .put("schema",
                        header.columns().stream().map(Column::toString).collect(Collectors.joining(", ")));
        json.set("warnings", Entities.warnings(header.warnings()));
        started = true;
        response.startStream(Response.JSON);
        response.write("[{\"header\":" + json + "},\n");
        response.startHeartbeat();
    }

    @Override
    public void row(String values, boolean tombstone) {
        response.write(
                "{\"row\":{\"columns\":" + values + (tombstone ? ",\"tombstone\":true" : "") + "}},\n");
    }

    @Override
    public void end(String message) {
        response.end(Json.object().put("finalMessage", message) + "]\n");
    }

    @Override
    void fail(ObjectNode error) {
        if (started) {
            response.end("{\"errorMessage\":" + error + "}]\n");
        } else {
            response.sendError(error);
        }
    }
}
