package io.riparium.sql.runtime.query;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.riparium.sql.runtime.cluster.KafkaCluster;
import io.riparium.sql.runtime.cluster.TopicScanner;
import io.riparium.sql.runtime.common.Json;
import io.riparium.sql.runtime.common.ServerException;
import io.riparium.sql.runtime.common.Threads;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Utils;

/**
 * Copies each offset commit of one instance of a query to a compacted topic, with a record for each
 * partition. With transactions, the copy is part of the commit. Without them it precedes the commit, and is
 * not fenced: it is ahead of the group if the commit fails, and behind it if an instance that has lost the
 * partition writes last. A restore then repeats rows, but skips none. Thread-safe; the methods block.
 */
final class OffsetCommits {
    /** The active segment is not compacted. This is the size that Kafka Streams gives repartition topics. */
    private static final String SEGMENT_BYTES = "52428800";

    private final KafkaCluster cluster;
    private final String topic;
    private final Map<String, Uuid> topicIds;

    OffsetCommits(KafkaCluster cluster, String applicationId, Map<String, Uuid> sourceIds) {
        this.cluster = cluster;
        // The name has the form of an internal topic, so QueryCleaner deletes it with the query.
        topic = applicationId + "-offset-commits-topic";
        topicIds = new ConcurrentHashMap<>(sourceIds);
    }

    boolean hasTopic() {
        return cluster.topics().find(topic).isPresent();
    }

    void createTopic(int replicas) {
        NewTopic compacted = new NewTopic(topic, 1, (short) replicas);
        Map<String, String> config = new HashMap<>();
        config.put(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_COMPACT);
        config.put(TopicConfig.SEGMENT_BYTES_CONFIG, SEGMENT_BYTES);

        try {
            cluster.topics().createIfMissing(compacted.configs(config));
        } catch (InvalidConfigurationException | PolicyViolationException e) {
            config.remove(TopicConfig.SEGMENT_BYTES_CONFIG); // A managed cluster may fix the size.
            cluster.topics().createIfMissing(compacted.configs(config));
        }
    }

    /** Returns a producer for Kafka Streams that adds the copy to each transaction. */
    Producer<byte[], byte[]> producer(Map<String, Object> config) {
        return new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer()) {
            @Override
            public void sendOffsetsToTransaction(Map<TopicPartition, OffsetAndMetadata> offsets,
                    ConsumerGroupMetadata group) {
                super.sendOffsetsToTransaction(offsets, group);
                records(offsets).forEach(this::send); // If one fails, the transaction cannot commit.
            }
        };
    }

    /** Copies a commit that has no transaction. The output of its rows must be durable. */
    void write(Map<TopicPartition, OffsetAndMetadata> offsets) {
        records(offsets).stream().map(cluster::send).toList().forEach(Threads::await);
    }

    /**
     * Returns the last commit of each partition, as an entry of {@link OffsetBackup} with its topic's ID.
     * Throws ServerException while an open transaction may hide one.
     */
    Map<TopicPartition, JsonNode> read() {
        List<TopicPartition> partitions = cluster.topics().partitions(topic);
        Map<TopicPartition, Long> ends = cluster.topics().offsets(partitions, OffsetSpec.latest());
        Map<TopicPartition, JsonNode> commits = new HashMap<>();

        try (TopicScanner scanner = new TopicScanner(cluster, partitions, "offsets",
                Map.of(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed"))) {
            if (!scanner.canReach(ends)) {
                throw ServerException.unavailable("A transaction of the query is still open in " + topic
                        + ". The query starts when it has timed out.");
            }

            scanner.readToEnd(() -> false, record -> {
                JsonNode commit = Json.parseObject(record.value());
                commits.put(
                        new TopicPartition(commit.path("topic").asText(), commit.path("partition").asInt()),
                        commit);
            });
        }
        return commits;
    }

    private List<ProducerRecord<byte[], byte[]>> records(Map<TopicPartition, OffsetAndMetadata> offsets) {
        return offsets.entrySet().stream().map(entry -> record(entry.getKey(), entry.getValue())).toList();
    }

    private ProducerRecord<byte[], byte[]> record(TopicPartition partition, OffsetAndMetadata offset) {
        // A repartition topic exists only after the query has started.
        Uuid id = topicIds.computeIfAbsent(partition.topic(), name -> cluster.topics().identity(name).id());
        ObjectNode commit =
                OffsetBackup.entry(partition, offset).put("topic", partition.topic()).put("id",
                        id.toString());
        return new ProducerRecord<>(topic, 0, Utils.utf8(partition.toString()),
                Utils.utf8(commit.toString()));
    }
}
