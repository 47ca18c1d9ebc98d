package io.riparium.sql.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.riparium.sql.runtime.SqlEngine;
import io.riparium.sql.runtime.common.ConcurrencyLimit;
import io.riparium.sql.runtime.common.ServerException;
import io.riparium.sql.runtime.query.Peers;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Maps paths to endpoints. Thread-safe. */
final class Router {
    private static final int MAX_INSERT_STREAMS = 16;

    private record Route(String method, Predicate<String> path, Consumer<Exchange> handler) {}

    private final List<Route> routes = new ArrayList<>();

    Router(SqlEngine engine) {
        QueryEndpoints queries = new QueryEndpoints(engine);
        StatusEndpoints status = new StatusEndpoints(engine);
        ConcurrencyLimit inserts = new ConcurrencyLimit(MAX_INSERT_STREAMS, "insert streams");

        add("POST", "/ksql", new StatementEndpoint(engine)::handle);
        add("POST", "/query", queries::query);
        add("POST", "/query-stream", queries::queryStream);
        add("POST", "/inserts-stream",
                exchange -> inserts.run(() -> new InsertStream(engine, exchange).run()));
        add("POST", Peers.PULL_PATH, queries::pullPartition);
        add("GET", "/healthcheck", status::health);

        post("/close-query", queries::close);
        post("/riparium/infer", new InferenceEndpoint(engine)::infer);
        post(Peers.COUNTERS_PATH, queries::counters);

        get("/", status::info);
        get("/info", status::info);
        get("/clusterStatus", status::clusterStatus);
        get("/status", status::commandStatuses);
        getById("/status/", status::commandStatus);
        getById("/riparium/queries/", queries::diagnostics);
    }

    void route(Exchange exchange) {
        Route route = routes.stream().filter(candidate -> candidate.path().test(exchange.path())).findFirst()
                .orElseThrow(() -> new ServerException(ServerException.NOT_FOUND,
                        "Unknown path. Send statements to /ksql."));
        if (!route.method().equals(exchange.method())) {
            throw new ServerException(ServerException.METHOD_NOT_ALLOWED,
                    "Use " + route.method() + " for this path.");
        }
        route.handler().accept(exchange);
    }

    private void add(String method, String path, Consumer<Exchange> handler) {
        routes.add(new Route(method, path::equals, handler));
    }

    private void post(String path, Function<JsonNode, JsonNode> handler) {
        add("POST", path, exchange -> exchange.response().send(handler.apply(exchange.body().readObject())));
    }

    private void get(String path, Supplier<JsonNode> handler) {
        add("GET", path, exchange -> exchange.response().send(handler.get()));
    }

    private void getById(String prefix, Function<String, JsonNode> handler) {
        routes.add(new Route("GET", path -> path.startsWith(prefix), exchange -> {
            String id = URLDecoder.decode(exchange.path().substring(prefix.length()), StandardCharsets.UTF_8);
            exchange.response().send(handler.apply(id));
        }));
    }
}
