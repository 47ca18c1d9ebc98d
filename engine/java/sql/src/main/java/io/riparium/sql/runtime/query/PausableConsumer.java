package io.riparium.sql.runtime.query;

import io.riparium.consumers.TopicIdTracker;
import io.riparium.sql.runtime.cluster.BoundedConsumer;
import io.riparium.sql.runtime.cluster.Topics;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.streams.KafkaClientSupplier;
import org.apache.kafka.streams.processor.internals.DefaultKafkaClientSupplier;

/**
 * Implements PAUSE by withholding a query's input. KafkaStreams.pause() would also keep its stores from being
 * restored. It fails the query before that gets a record of a re-created topic, and copies its commits.
 */
final class PausableConsumer extends BoundedConsumer {
    private final BooleanSupplier queryPaused;
    private final TopicIdTracker topicIds;
    private final Runnable onFetch;
    /** Null for a push query. */
    private final OffsetCommits commits;
    /**
     * The partitions to resume after the present poll. Kafka Streams has its own reasons to pause the others.
     */
    private final Set<TopicPartition> withheld = new HashSet<>();

    private PausableConsumer(Map<String, Object> config, BooleanSupplier queryPaused,
            Map<String, Uuid> sourceIds, Runnable onFetch, OffsetCommits commits) {
        super(config);
        this.commits = commits;
        this.onFetch = onFetch;
        this.queryPaused = queryPaused;
        topicIds = new TopicIdTracker(this, sourceIds);
    }

    static KafkaClientSupplier supplier(BooleanSupplier queryPaused, Map<String, Uuid> sourceIds,
            Runnable onFetch, OffsetCommits commits) {
        return new DefaultKafkaClientSupplier() {
            @Override
            public KafkaConsumer<byte[], byte[]> getConsumer(Map<String, Object> config) {
                return new PausableConsumer(config, queryPaused, sourceIds, onFetch, commits);
            }

            @Override
            public Producer<byte[], byte[]> getProducer(Map<String, Object> config) {
                return commits == null ? super.getProducer(config) : commits.producer(config);
            }
        };
    }

    /** Kafka Streams calls this after it has flushed its producer, unless it uses transactions. */
    @Override
    public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets) {
        if (commits != null) {
            commits.write(offsets);
        }
        super.commitSync(offsets);
    }

    @Override
    public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        ConsumerRecords<byte[], byte[]> records =
                queryPaused.getAsBoolean() ? pollPaused(timeout) : super.poll(timeout);
        Topics.requireNotRecreated(topicIds);
        if (!records.isEmpty()) {
            onFetch.run();
        }
        if (!queryPaused.getAsBoolean()) {
            return records;
        }

        // PAUSE may have arrived during the poll.
        records.partitions()
                .forEach(partition -> seek(partition, records.records(partition).get(0).offset()));
        return ConsumerRecords.empty();
    }

    /** A rebalance calls this from within poll(). */
    @Override
    public void pause(Collection<TopicPartition> partitions) {
        withheld.removeAll(partitions);
        super.pause(partitions);
    }

    private ConsumerRecords<byte[], byte[]> pollPaused(Duration timeout) {
        withheld.addAll(assignment());
        withheld.removeAll(paused());
        super.pause(withheld);

        try {
            return super.poll(timeout);
        } finally {
            withheld.retainAll(assignment());
            resume(withheld);
            withheld.clear();
        }
    }
}
