package io.riparium.sql.topology;

import io.riparium.sql.types.Row;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyProcessorContext;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;

/**
 * Orders the changes of a table whose topic has a key in several partitions. Offsets order the records of one
 * partition, but records of different ones arrive in any order, so their times decide.
 *
 * <p>For each key, the store has the partition and the time of the latest change, and the wall-clock time of
 * a deletion or else null.
 */
final class LatestRow extends ContextualFixedKeyProcessor<Row, Row, Row> {
    /** How long a deleted key is protected from older rows. It is the default of delete.retention.ms. */
    private static final Duration DELETE_RETENTION = Duration.ofDays(1);
    private static final Duration EXPIRY_INTERVAL = Duration.ofHours(1);

    private final String storeName;
    private KeyValueStore<Row, Row> store;

    private LatestRow(String storeName) {
        this.storeName = storeName;
    }

    /** Applies a step that brings the changes of each key together, and drops those that are superseded. */
    static KStream<Row, Row> after(BuildContext context, KStream<Row, Row> changes, String name,
            UnaryOperator<KStream<Row, Row>> repartition) {
        String storeName = name + "-origins";
        StoreBuilder<KeyValueStore<Row, Row>> builder = Stores.keyValueStoreBuilder(
                context.keyValueStore(storeName), context.keys(null), context.values);
        context.builder.addStateStore(context.durable ? builder : builder.withLoggingDisabled());

        KStream<Row, Row> withOrigin = context.process(changes, name + "-origin",
                (record, task) -> task.forward(record, new Row(task.partition(), record.value())));
        return repartition.apply(withOrigin).processValues(() -> new LatestRow(storeName),
                Named.as(name + "-latest"), storeName);
    }

    @Override
    public void init(FixedKeyProcessorContext<Row, Row> context) {
        super.init(context);
        store = context.getStateStore(storeName);
        context.schedule(EXPIRY_INTERVAL, PunctuationType.WALL_CLOCK_TIME, this::forgetDeletedKeys);
    }

    @Override
    public void process(FixedKeyRecord<Row, Row> record) {
        Object origin = record.value().get(0);
        Row row = (Row) record.value().get(1);

        Row latest = store.get(record.key());
        if (latest != null && !latest.get(0).equals(origin) && (Long) latest.get(1) > record.timestamp()) {
            return;
        }

        Long deletedAt = row == null ? context().currentSystemTimeMs() : null;
        store.put(record.key(), new Row(origin, record.timestamp(), deletedAt));
        context().forward(record.withValue(row));
    }

    private void forgetDeletedKeys(long nowMs) {
        try (KeyValueIterator<Row, Row> entries = store.all()) {
            while (entries.hasNext()) {
                KeyValue<Row, Row> entry = entries.next();
                if (entry.value.get(2) instanceof Long deletedAt
                        && nowMs - deletedAt > DELETE_RETENTION.toMillis()) {
                    store.delete(entry.key);
                }
            }
        }
    }
}
