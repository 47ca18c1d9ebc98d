package io.riparium.sql.runtime.cluster;

import io.riparium.consumers.TopicIdTracker;
import io.riparium.sql.runtime.common.ServerException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads a topic without a consumer group, for PRINT, pull queries on streams and inference. One thread only.
 */
public final class TopicScanner implements AutoCloseable {
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(200);
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(60);

    private final List<TopicPartition> partitions;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final TopicIdTracker topicIds;

    /** Starts at the beginning of the topic. */
    public TopicScanner(KafkaCluster cluster, String topic, String clientName,
            Map<String, String> properties) {
        this(cluster, cluster.topics().partitions(topic), clientName, properties);
    }

    public TopicScanner(KafkaCluster cluster, List<TopicPartition> partitions, String clientName,
            Map<String, String> properties) {
        this.partitions = partitions;
        consumer = cluster.consumer(clientName, properties);
        topicIds = new TopicIdTracker(consumer, Map.of());
        consumer.assign(partitions);
    }

    public void seek(Map<TopicPartition, Long> offsets) {
        offsets.forEach(consumer::seek);
    }

    /** Moves to this many offsets before the end of each partition. */
    public void seekBeforeEnd(long count) {
        consumer.endOffsets(partitions)
                .forEach((partition, end) -> consumer.seek(partition, Math.max(0, end - count)));
    }

    /** Whether these offsets are readable. With read_committed, an open transaction hides later ones. */
    public boolean canReach(Map<TopicPartition, Long> offsets) {
        Map<TopicPartition, Long> ends = consumer.endOffsets(offsets.keySet());
        return offsets.entrySet().stream().allMatch(offset -> ends.get(offset.getKey()) >= offset.getValue());
    }

    /** Partitions that are added meanwhile are read from their beginning. */
    public void follow(BooleanSupplier done, Consumer<ConsumerRecord<byte[], byte[]>> callback) {
        String topic = partitions.get(0).topic();
        while (!done.getAsBoolean()) {
            poll().forEach(callback);
            List<PartitionInfo> known = consumer.partitionsFor(topic);
            if (known.size() > consumer.assignment().size()) {
                consumer.assign(
                        known.stream().map(info -> new TopicPartition(topic, info.partition())).toList());
            }
        }
    }

    /** Reads up to the present end of each partition, unless it is done earlier. */
    public void readToEnd(BooleanSupplier done, Consumer<ConsumerRecord<byte[], byte[]>> callback) {
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
        long progressNanos = System.nanoTime();

        while (!done.getAsBoolean()) {
            consumer.pause(partitions.stream()
                    .filter(partition -> consumer.position(partition) >= ends.get(partition)).toList());
            if (consumer.paused().size() == partitions.size()) {
                return;
            }

            for (ConsumerRecord<byte[], byte[]> record : poll()) {
                if (!done.getAsBoolean() && record.offset() < ends
                        .get(new TopicPartition(record.topic(), record.partition()))) {
                    callback.accept(record);
                }
                progressNanos = System.nanoTime();
            }

            if (System.nanoTime() - progressNanos > STALL_TIMEOUT.toNanos()) {
                throw ServerException.unavailable(
                        "Reading the topic timed out. Check that all of its partitions have a leader.");
            }
        }
    }

    private ConsumerRecords<byte[], byte[]> poll() {
        ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL_TIMEOUT);
        Topics.requireNotRecreated(topicIds);
        return records;
    }

    @Override
    public void close() {
        consumer.close();
    }
}
