package io.riparium.sql.topology;

import io.riparium.sql.format.InternalSerde;
import io.riparium.sql.format.SerdeFactory;
import io.riparium.sql.plan.PullPlan;
import io.riparium.sql.plan.QueryPlan;
import io.riparium.sql.plan.Step;
import io.riparium.sql.types.Row;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyQueryMetadata;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.QueryableStoreType;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.apache.kafka.streams.state.ReadOnlyKeyValueStore;
import org.apache.kafka.streams.state.ReadOnlySessionStore;
import org.apache.kafka.streams.state.ReadOnlyWindowStore;
import org.apache.kafka.streams.state.ValueAndTimestamp;

/** Answers a pull query on a table from the store of the query that maintains it. Any thread. */
public final class TableReader {
    private static final Instant END_OF_TIME = Instant.ofEpochMilli(Long.MAX_VALUE);

    /** Opens the table's store. */
    interface StoreProvider {
        <T> T open(QueryableStoreType<T> type);
    }

    /** An entry of a store. The key includes any window. */
    private record Entry(Row key, Row stored, long time) {
        Entry(Row key, ValueAndTimestamp<Row> value) {
            this(key, value.value(), value.timestamp());
        }
    }

    private final PullPlan plan;
    private final QueryPlan writer;
    private final Step.Aggregate aggregate;
    private final Aggregates aggregates;
    private final SourceCodec codec;
    private final RowEvaluator rows;

    public TableReader(PullPlan plan, QueryPlan writer, SerdeFactory serdes, QueryDiagnostics diagnostics) {
        this.plan = plan;
        this.writer = writer;
        aggregate = writer.root() instanceof Step.Aggregate step ? step : null;
        aggregates = aggregate == null ? null : new Aggregates(aggregate);
        codec = new SourceCodec(plan.source(), serdes);
        rows = new RowEvaluator(diagnostics, () -> "");
    }

    public String storeName() {
        return aggregate == null ? QueryTopology.RESULT_STORE : AggregateBuilder.STORE;
    }

    /**
     * Returns null if the key can be in any partition, because the producers chose it with a partitioner of
     * their own.
     */
    public KeyQueryMetadata locate(KafkaStreams streams, Row key) {
        if (aggregate == null || !aggregate.repartition()) {
            return null;
        }
        return streams.queryMetadataForKey(storeName(), key, InternalSerde.ROW.serializer());
    }

    /**
     * Passes the results for one key, or for all keys if it is null, to the output until that returns false.
     * Throws InvalidStateStoreException if the partition is not running on this server.
     */
    public void read(KafkaStreams streams, int partition, Row key, Predicate<Row> output) {
        read(new StoreProvider() {
            @Override
            public <T> T open(QueryableStoreType<T> type) {
                return streams.store(
                        StoreQueryParameters.fromNameAndType(storeName(), type).withPartition(partition));
            }
        }, key, output);
    }

    void read(StoreProvider stores, Row key, Predicate<Row> output) {
        if (aggregate == null || aggregate.window() == null) {
            readKeys(stores.open(QueryableStoreTypes.<Row, Row>timestampedKeyValueStore()), key, output);
        } else if (aggregate.window().session()) {
            ReadOnlySessionStore<Row, Row> store = stores.open(QueryableStoreTypes.sessionStore());
            emitAll(key == null ? store.fetch(null, null) : store.fetch(key),
                    (session, state) -> new Entry(Rows.windowedKey(session), state, session.window().end()),
                    output);
        } else {
            ReadOnlyWindowStore<Row, ValueAndTimestamp<Row>> store =
                    stores.open(QueryableStoreTypes.timestampedWindowStore());
            if (key == null) {
                emitAll(store.all(), (window, state) -> new Entry(Rows.windowedKey(window), state), output);
            } else {
                emitAll(store.fetch(key, Instant.EPOCH, END_OF_TIME),
                        (start, state) -> new Entry(
                                Rows.append(key, start, start + aggregate.window().size()), state),
                        output);
            }
        }
    }

    private void readKeys(ReadOnlyKeyValueStore<Row, ValueAndTimestamp<Row>> store, Row key,
            Predicate<Row> output) {
        if (key == null) {
            emitAll(store.all(), Entry::new, output);
        } else if (writer.window() != null) {
            emitAll(store.prefixScan(key, InternalSerde.ROW.serializer()), Entry::new, output);
        } else {
            ValueAndTimestamp<Row> value = store.get(key);
            if (value != null) {
                emit(new Entry(key, value), output);
            }
        }
    }

    private <K, V> void emitAll(KeyValueIterator<K, V> entries, BiFunction<K, V, Entry> toEntry,
            Predicate<Row> output) {
        try (entries) {
            boolean wanted = true;
            while (wanted && entries.hasNext()) {
                KeyValue<K, V> next = entries.next();
                wanted = next.value == null || emit(toEntry.apply(next.key, next.value), output);
            }
        }
    }

    /** Returns whether more rows are wanted. */
    private boolean emit(Entry entry, Predicate<Row> output) {
        Row value = entry.stored();
        if (aggregate != null) {
            Row group = aggregates.output(entry.key(), value, RowEvaluator.SILENT);
            if (!RowEvaluator.SILENT.matches(aggregate.having(), group, DropReason.HAVING)) {
                return true;
            }
            value = RowEvaluator.SILENT.project(writer.projection().values(), group);
        }

        List<Row> matching = new ArrayList<>(1);
        Row scanned = new Row(codec.row(entry.key(), value, null, entry.time(), -1, -1));
        rows.run(plan.root(), plan.projection().values(), scanned, matching::add);
        return matching.isEmpty() || output.test(rows.project(plan.projection().values(), matching.get(0)));
    }
}
