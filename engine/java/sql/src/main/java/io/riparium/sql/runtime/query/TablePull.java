package io.riparium.sql.runtime.query;

import com.fasterxml.jackson.databind.JsonNode;
import io.riparium.sql.plan.PullPlan;
import io.riparium.sql.runtime.common.Json;
import io.riparium.sql.runtime.common.ServerException;
import io.riparium.sql.runtime.common.Threads;
import io.riparium.sql.topology.TableReader;
import io.riparium.sql.types.Row;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyQueryMetadata;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.processor.StreamPartitioner;
import org.apache.kafka.streams.state.HostInfo;

/**
 * One pull query on a table. It reads each partition on the server that owns it, and waits through
 * rebalances.
 */
final class TablePull {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration RETRY_DELAY = Duration.ofMillis(50);

    private final HostInfo self;
    private final RunningQuery query;
    private final PullPlan plan;
    private final TableReader reader;
    private final QueryOutput output;

    TablePull(QueryContext context, RunningQuery query, PullPlan plan, QueryOutput output) {
        self = context.streams().address();
        this.query = query;
        this.plan = plan;
        this.output = output;
        reader = new TableReader(plan, query.definition().plan(), context.serdes(),
                context.log().diagnostics(output.queryId(), List.of()));
    }

    /** Other servers get the statement and plan it themselves. */
    void readAll(String statement) {
        Map<Integer, List<Row>> keys = new TreeMap<>();
        retry(() -> keys.putAll(keysByPartition()));

        keys.forEach((partition, partitionKeys) -> retry(() -> {
            HostInfo owner = locate(count -> partition).activeHost();
            if (owner.equals(self)) {
                read(partition, partitionKeys);
            } else {
                JsonNode request = Json.object().put("sql", statement).put("partition", partition);
                Peers.pull(owner, request, values -> output.emit(values, false));
            }
        }));
    }

    /** Serves another server, which does the retries. */
    void readLocal(int partition) {
        try {
            read(partition, keysByPartition().getOrDefault(partition, List.of()));
        } catch (InvalidStateStoreException | IllegalStateException e) {
            throw unavailable(ServerException.describe(e));
        }
    }

    private void read(int partition, List<Row> keys) {
        for (Row key : keys) {
            reader.read(streams(), partition, key, row -> output.emit(row, false));
        }
    }

    /**
     * A null key stands for a scan. A key whose partition was chosen by a producer is looked up in all
     * partitions.
     */
    private Map<Integer, List<Row>> keysByPartition() {
        int lastPartition = locate(count -> count - 1).partition();

        Map<Integer, List<Row>> keys = new HashMap<>();
        for (Row key : plan.keys() == null ? Collections.<Row>singletonList(null) : plan.keys()) {
            KeyQueryMetadata location = key == null ? null : reader.locate(streams(), key);
            IntStream partitions =
                    location == null ? IntStream.rangeClosed(0, lastPartition)
                            : IntStream.of(available(location).partition());
            partitions.forEach(
                    partition -> keys.computeIfAbsent(partition, unused -> new ArrayList<>()).add(key));
        }
        return keys;
    }

    /** Kafka Streams reveals the store's number of partitions only to a partitioner. */
    private KeyQueryMetadata locate(IntUnaryOperator partitionFromCount) {
        StreamPartitioner<String, Object> partitioner =
                (topic, key, value, count) -> Optional.of(Set.of(partitionFromCount.applyAsInt(count)));
        return available(streams().queryMetadataForKey(reader.storeName(), "", partitioner));
    }

    private static KeyQueryMetadata available(KeyQueryMetadata location) {
        if (location == null || location.partition() < 0 || location.activeHost().port() < 0) {
            throw new InvalidStateStoreException("The partition is not assigned to a server yet.");
        }
        return location;
    }

    private KafkaStreams streams() {
        return query.application().streams()
                .orElseThrow(() -> new InvalidStateStoreException("The query is not running."));
    }

    /** Repeats a step, unless it has already sent rows. */
    private void retry(Runnable step) {
        long start = System.nanoTime();
        long rows = output.rows();

        while (!output.isDone()) {
            try {
                step.run();
                return;
            } catch (InvalidStateStoreException | IllegalStateException | UncheckedIOException e) {
                // A failing query is unlikely to restore its state soon.
                Duration timeout = query.state() == RunningQuery.State.ERROR ? TIMEOUT.dividedBy(6) : TIMEOUT;
                if (output.rows() != rows || System.nanoTime() - start > timeout.toNanos()) {
                    throw unavailable(query.failure().map(RunningQuery.Failure::message)
                            .orElse(ServerException.describe(e)));
                }
                Threads.sleep(RETRY_DELAY);
            }
        }
    }

    private ServerException unavailable(String cause) {
        return ServerException
                .unavailable("The table " + plan.source().name() + " is unavailable. Try again. " + cause);
    }
}
