package io.riparium.sql.topology;

import io.riparium.sql.catalog.Source;
import io.riparium.sql.plan.QueryPlan;
import io.riparium.sql.types.Row;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.KeyValueStore;

/**
 * Removes old windows from the key-value store of a windowed table, which gets no tombstones for them. It
 * emits nothing. A scan of the store is spread over several records, so that it cannot time out a
 * transaction.
 */
final class WindowExpirer extends ContextualFixedKeyProcessor<Row, Row, Void> {
    /** With the default grace period, a window can change for this long. */
    private static final long MIN_RETENTION_MS = Duration.ofDays(1).toMillis();
    private static final long KAFKA_DEFAULT_RETENTION_MS = Duration.ofDays(7).toMillis();
    private static final int SCANS_PER_RETENTION = 4;
    private static final int KEYS_PER_RECORD = 100;

    private final String storeName;
    private final long retentionMs;
    private long nextScan;
    /** The key at which the scan continues, or null between scans. */
    private Row cursor;

    WindowExpirer(String storeName, long retentionMs) {
        this.storeName = storeName;
        this.retentionMs = retentionMs;
    }

    /**
     * Returns how long a query keeps a window after its end: as long as any topic that it reads or writes.
     */
    static long retentionMs(QueryPlan plan) {
        return Stream.concat(plan.sources().stream(), Stream.ofNullable(plan.sink())).map(Source::topic)
                .mapToLong(
                        topic -> Objects.requireNonNullElse(topic.retentionMs(), KAFKA_DEFAULT_RETENTION_MS))
                .map(retention -> retention < 0 ? Long.MAX_VALUE : retention)
                .reduce(MIN_RETENTION_MS, Math::max);
    }

    @Override
    public void process(FixedKeyRecord<Row, Row> record) {
        // One row from the future must not empty the store. A window's start is used because the record's
        // time may be that of a later copy.
        long now = Math.min(Rows.windowStart(record.key()), context().currentSystemTimeMs());
        if (now < nextScan) {
            return;
        }

        KeyValueStore<Row, ?> store = context().getStateStore(storeName);
        List<Row> keys = new ArrayList<>();
        try (KeyValueIterator<Row, ?> entries = store.range(cursor, null)) {
            while (keys.size() < KEYS_PER_RECORD && entries.hasNext()) {
                keys.add(entries.next().key);
            }
            cursor = entries.hasNext() ? entries.next().key : null;
        }

        keys.stream().filter(key -> Rows.windowEnd(key) < now - retentionMs).forEach(store::delete);
        if (cursor == null) {
            nextScan = now + retentionMs / SCANS_PER_RETENTION;
        }
    }
}
