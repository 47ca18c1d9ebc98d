package io.riparium.sql.runtime.query;

import io.riparium.sql.plan.QueryPlan;
import io.riparium.sql.runtime.cluster.KafkaCluster;
import io.riparium.sql.runtime.cluster.TopicScanner;
import io.riparium.sql.topology.WindowStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.TopicPartition;

/**
 * Expires the changelogs of a query's window stores by stream time. The methods block. Source: decision 0096.
 */
record WindowChangelogs(KafkaCluster cluster, String applicationId, QueryPlan plan) {
    /** The default of windowstore.changelog.additional.retention.ms. */
    private static final long MARGIN_MS = Duration.ofDays(1).toMillis();
    private static final int TAIL_RECORDS = 100;

    /**
     * Deletes the first records of each partition, as far as a store that is restored from it would discard
     * them.
     */
    void trim(BooleanSupplier cancelled) {
        forEachTopic((topic, store) -> cluster.topics().partitions(topic).stream()
                .takeWhile(next -> !cancelled.getAsBoolean())
                .forEach(partition -> trim(partition, store, cancelled)));
    }

    private void trim(TopicPartition partition, WindowStore store, BooleanSupplier cancelled) {
        // Any committed record gives a lower bound of the store's stream time. That record is itself never
        // deleted.
        AtomicLong streamTime = new AtomicLong();
        try (TopicScanner tail = scanner(partition)) {
            tail.seekBeforeEnd(TAIL_RECORDS);
            tail.readToEnd(cancelled,
                    record -> streamTime.accumulateAndGet(store.timeOf(record.key()), Math::max));
        }

        long expiredBefore =
                Math.min(streamTime.get(), System.currentTimeMillis()) - store.retentionMs() - MARGIN_MS;
        AtomicBoolean foundLive = new AtomicBoolean();
        AtomicLong firstLive = new AtomicLong();
        try (TopicScanner head = scanner(partition)) {
            head.readToEnd(() -> foundLive.get() || cancelled.getAsBoolean(), record -> {
                foundLive.set(store.timeOf(record.key()) >= expiredBefore);
                if (!foundLive.get()) {
                    firstLive.set(record.offset() + 1);
                }
            });
        }

        if (firstLive.get() > 0) {
            cluster.topics().deleteRecordsBefore(partition, firstLive.get());
        }
    }

    private TopicScanner scanner(TopicPartition partition) {
        return new TopicScanner(cluster, List.of(partition), applicationId + "-trim",
                Map.of(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed"));
    }

    private void forEachTopic(BiConsumer<String, WindowStore> action) {
        for (WindowStore store : WindowStore.of(plan)) {
            Pattern name =
                    Pattern.compile(Pattern.quote(applicationId) + "-" + store.namePattern() + "-changelog");
            cluster.topics().names().stream().filter(name.asMatchPredicate())
                    .forEach(topic -> action.accept(topic, store));
        }
    }
}
