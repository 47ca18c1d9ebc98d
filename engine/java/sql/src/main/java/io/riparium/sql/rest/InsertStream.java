package io.riparium.sql.rest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.riparium.sql.catalog.Catalog;
import io.riparium.sql.catalog.Source;
import io.riparium.sql.format.JsonValues;
import io.riparium.sql.plan.InsertedRow;
import io.riparium.sql.runtime.SqlEngine;
import io.riparium.sql.runtime.cluster.KafkaCluster;
import io.riparium.sql.runtime.common.Json;
import io.riparium.sql.runtime.common.ServerException;
import io.riparium.sql.runtime.common.Threads;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Function;

/**
 * One request to POST /inserts-stream. Each row that was sent to Kafka is acknowledged, and a failure ends
 * the stream.
 */
final class InsertStream {
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(60);
    /** Some clients send all rows before they read. This has room for about 100,000 acknowledgements. */
    private static final int MAX_UNREAD = 4 << 20;
    private static final int MAX_BATCH_ROWS = 2000;

    private final Exchange exchange;
    private final KafkaCluster cluster;
    private final Source target;
    private final Function<InsertedRow, Future<?>> inserter;
    private final JsonStream acknowledgements;
    private long sequence;
    private boolean ended;

    /** Reads the first line, which names the target. */
    InsertStream(SqlEngine engine, Exchange exchange) {
        this.exchange = exchange;
        cluster = engine.context().cluster();
        String name = Json.text(Json.parseObject(exchange.body().readLine()), "target");
        target = engine.withCatalog(catalog -> target(catalog, name));
        inserter = engine.inserter(target);
        acknowledgements = new JsonStream(exchange);
    }

    void run() {
        while (!ended) {
            acknowledgements.addAll(sendBatch().stream().map(this::acknowledge).toList());
        }
        acknowledgements.end();
    }

    private static Source target(Catalog catalog, String name) {
        boolean quoted = name.matches("`.+`|\".+\"");
        Source source = catalog.sources()
                .get(quoted ? name.substring(1, name.length() - 1) : name.toUpperCase(Locale.ROOT));
        if (source == null) {
            throw ServerException.badStatement("The target " + name + " does not exist. See SHOW STREAMS.");
        }
        return source;
    }

    /** Waits for one row, and sends it with the others that have arrived. */
    private List<Future<?>> sendBatch() {
        List<Future<?>> batch = new ArrayList<>();
        try {
            if (!exchange.response().awaitCapacity(MAX_UNREAD, STALL_TIMEOUT)) {
                throw ServerException.badRequest(
                        "Read the acknowledgements while you send, or send fewer rows in a request.");
            }

            do {
                byte[] line = exchange.body().readLine();
                ended = line.length == 0;
                if (!new String(line, StandardCharsets.ISO_8859_1).isBlank()) {
                    if (batch.isEmpty()) {
                        cluster.prepareToWrite(target.topic().name());
                    }
                    batch.add(inserter.apply(
                            InsertedRow.of(target, JsonValues.readObject(target.schema().columns(), line))));
                }
            } while (batch.size() < MAX_BATCH_ROWS && exchange.body().hasLine());
        } catch (RuntimeException e) {
            batch.add(CompletableFuture.failedFuture(e));
        }

        return batch;
    }

    private String acknowledge(Future<?> write) {
        ObjectNode json = Json.object().put("status", "ok").put("seq", sequence++);
        try {
            Threads.await(write);
        } catch (RuntimeException e) {
            json.put("status", "error").setAll(Errors.generic(e));
            ended = true;
        }
        return json.toString();
    }
}
