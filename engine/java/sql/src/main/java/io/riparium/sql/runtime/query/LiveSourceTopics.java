package io.riparium.sql.runtime.query;

import com.fasterxml.jackson.databind.JsonNode;
import io.riparium.sql.runtime.cluster.KafkaCluster;
import io.riparium.sql.runtime.cluster.TopicScanner;
import io.riparium.sql.runtime.common.Json;
import io.riparium.sql.runtime.common.Threads;
import io.riparium.sql.topology.Partitioner;
import io.riparium.sql.topology.SourceTopics;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.utils.Utils;

/** Answers one instance of a query from the cluster. Thread-safe; the methods block. */
final class LiveSourceTopics implements SourceTopics {
    /** An open transaction must not hide the records after it. Aborted ones had the same partitioner. */
    private static final Map<String, String> UNCOMMITTED =
            Map.of(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_uncommitted");

    private final KafkaCluster cluster;
    /** The topic of the findings. It is null for a push query, which keeps them in memory. */
    private final NewTopic log;
    private final List<JsonNode> findingsInMemory = new CopyOnWriteArrayList<>();
    private final Map<String, Map<TopicPartition, Long>> sampledUpTo = new ConcurrentHashMap<>();
    private final AtomicLong polls = new AtomicLong();

    private LiveSourceTopics(KafkaCluster cluster, NewTopic log) {
        this.cluster = cluster;
        this.log = log;
    }

    static LiveSourceTopics inMemory(KafkaCluster cluster) {
        return new LiveSourceTopics(cluster, null);
    }

    /** The topic's name has the form of an internal topic, so QueryCleaner deletes it with the query. */
    static LiveSourceTopics durable(KafkaCluster cluster, String applicationId, int replicas) {
        NewTopic log = new NewTopic(applicationId + "-source-partitioners-topic", 1, (short) replicas)
                .configs(Map.of(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_DELETE,
                        TopicConfig.RETENTION_MS_CONFIG, "-1", TopicConfig.RETENTION_BYTES_CONFIG, "-1"));
        return new LiveSourceTopics(cluster, log);
    }

    void countPoll() {
        polls.incrementAndGet();
    }

    @Override
    public long polls() {
        return polls.get();
    }

    /** EXPLAIN also describes a query whose topic is missing. */
    @Override
    public int partitions(String topic) {
        return cluster.topics().find(topic).map(found -> found.partitions().size()).orElse(1);
    }

    @Override
    public void sample(String topic, BooleanSupplier done,
            Consumer<ConsumerRecord<byte[], byte[]>> callback) {
        List<TopicPartition> partitions = cluster.topics().partitions(topic);
        Map<TopicPartition, Long> starts = sampledUpTo.getOrDefault(topic, Map.of());
        Map<TopicPartition, Long> ends = cluster.topics().offsets(partitions, OffsetSpec.latest());
        if (ends.equals(starts)) {
            return;
        }

        try (TopicScanner scanner = new TopicScanner(cluster, partitions, "sample", UNCOMMITTED)) {
            scanner.seek(starts);
            scanner.readToEnd(done, callback);
        }
        sampledUpTo.put(topic, ends);
    }

    @Override
    public List<Set<Partitioner>> findings(String topic) {
        return read(topic, "partitioners")
                .map(names -> names.valueStream()
                        .map(name -> Partitioner.valueOf(name.asText())).collect(Collectors.toSet()))
                .toList();
    }

    @Override
    public void addFinding(String topic, Set<Partitioner> candidates) {
        append(Json.object().put("topic", topic).set("partitioners", Json.tree(candidates)));
    }

    @Override
    public byte[] exampleKey(String topic) {
        return read(topic, "exampleKey").findFirst().map(key -> Base64.getDecoder().decode(key.asText()))
                .orElse(null);
    }

    @Override
    public void addExampleKey(String topic, byte[] key) {
        append(Json.object().put("topic", topic).put("exampleKey", Base64.getEncoder().encodeToString(key)));
    }

    private Stream<JsonNode> read(String topic, String member) {
        return (log == null ? findingsInMemory : readLog()).stream()
                .filter(finding -> topic.equals(finding.path("topic").asText()) && finding.has(member))
                .map(finding -> finding.get(member));
    }

    private void append(JsonNode finding) {
        if (log == null) {
            findingsInMemory.add(finding);
            return;
        }

        cluster.topics().createIfMissing(log);
        Threads.await(
                cluster.send(new ProducerRecord<>(log.name(), 0, null, Utils.utf8(finding.toString()))));
    }

    private List<JsonNode> readLog() {
        List<JsonNode> findings = new ArrayList<>();
        if (cluster.topics().find(log.name()).isPresent()) {
            try (TopicScanner scanner = new TopicScanner(cluster, log.name(), "partitioners", UNCOMMITTED)) {
                scanner.readToEnd(() -> false, record -> findings.add(Json.parseObject(record.value())));
            }
        }
        return findings;
    }
}
