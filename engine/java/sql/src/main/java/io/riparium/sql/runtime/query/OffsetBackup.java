package io.riparium.sql.runtime.query;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.riparium.sql.runtime.cluster.KafkaCluster;
import io.riparium.sql.runtime.cluster.TopicScanner;
import io.riparium.sql.runtime.common.Json;
import io.riparium.sql.runtime.common.Threads;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores a query's offsets. Kafka deletes the offsets of an idle group (KIP-211), but not the query's state
 * or output, so the query would process its input twice. The backup is a record with the IDs of the source
 * topics, which committed offsets lack, and with the offsets at which {@link OffsetCommits} takes over. One
 * thread at a time; the methods block.
 */
final class OffsetBackup {
    private static final Logger LOG = LoggerFactory.getLogger(OffsetBackup.class);

    private final KafkaCluster cluster;
    private final String group;
    private final NewTopic topic;

    OffsetBackup(KafkaCluster cluster, String applicationId, int replicas) {
        this.cluster = cluster;
        group = applicationId;
        // The name has the form of an internal topic, so QueryCleaner deletes it with the query.
        topic = new NewTopic(applicationId + "-offset-backup-topic", 1, (short) replicas)
                .configs(Map.of(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_COMPACT));
    }

    /**
     * Gives a group without offsets the last ones that it committed, or the start offsets if the query has
     * never run. Then it rewinds the re-created topics, since the query may have committed an offset of the
     * old topic to the new one. Returns where the next instance must copy its commits.
     */
    OffsetCommits restore(Map<TopicPartition, OffsetAndMetadata> startOffsets, Map<String, Uuid> presentIds) {
        Optional<JsonNode> backup = readLast();
        List<String> recreated = presentIds.keySet().stream()
                .filter(name -> backup.isPresent() && isRecreated(backup.get(), name, presentIds.get(name)))
                .toList();
        Map<TopicPartition, OffsetAndMetadata> offsets = cluster.groups().committed(group);

        OffsetCommits commits = new OffsetCommits(cluster, group, presentIds);
        boolean hasCommits = commits.hasTopic();
        Map<TopicPartition, JsonNode> entries = backup.map(OffsetBackup::entries).orElseGet(HashMap::new);
        if (hasCommits && (offsets.isEmpty() || !recreated.isEmpty())) {
            entries.putAll(commits.read());
        }

        if (offsets.isEmpty()) {
            offsets.putAll(backup.isEmpty() ? startOffsets : Map.of());
            offsets.putAll(decode(entries));
            cluster.groups().initialize(group, offsets);
        }

        if (!recreated.isEmpty()) {
            offsets.keySet().removeIf(partition -> recreated.contains(partition.topic()));
            cluster.groups().reset(group, beginnings(recreated, entries));
        }

        // The IDs are durable before the query reads, and only after the rewind. So it is neither lost nor
        // repeated.
        if (backup.isEmpty() || !recreated.isEmpty() || !hasCommits) {
            write(offsets, presentIds);
            commits.createTopic(topic.replicationFactor());
        }
        return commits;
    }

    /** Kafka Streams keeps the stream time in an offset's metadata. */
    static ObjectNode entry(TopicPartition partition, OffsetAndMetadata offset) {
        return Json.object().put("partition", partition.partition()).put("offset", offset.offset())
                .put("leaderEpoch", offset.leaderEpoch().orElse(-1)).put("metadata", offset.metadata());
    }

    private static boolean isRecreated(JsonNode backup, String name, Uuid id) {
        Uuid previous = Uuid.fromString(backup.path(name).path("id").asText(id.toString()));
        return !previous.equals(id) && !previous.equals(Uuid.ZERO_UUID);
    }

    private Map<TopicPartition, OffsetAndMetadata> beginnings(List<String> recreated,
            Map<TopicPartition, JsonNode> entries) {
        Map<TopicPartition, OffsetAndMetadata> beginnings = new HashMap<>();
        for (String name : recreated) {
            LOG.warn("The topic {} was deleted and created again. {} reads it from its beginning.", name,
                    group);

            // The query keeps its windows, so it must keep their stream time.
            for (TopicPartition partition : cluster.topics().partitions(name)) {
                String metadata = entries.getOrDefault(partition, Json.object()).path("metadata").asText();
                beginnings.put(partition, new OffsetAndMetadata(0, metadata));
            }
        }
        return beginnings;
    }

    private void write(Map<TopicPartition, OffsetAndMetadata> offsets, Map<String, Uuid> sourceIds) {
        cluster.topics().createIfMissing(topic);
        Threads.await(cluster
                .send(new ProducerRecord<>(topic.name(), 0, Utils.utf8(group), encode(offsets, sourceIds))));
    }

    private Optional<JsonNode> readLast() {
        List<JsonNode> backups = new ArrayList<>();
        if (cluster.topics().find(topic.name()).isPresent()) {
            try (TopicScanner scanner = new TopicScanner(cluster, topic.name(), "offsets", Map.of())) {
                scanner.seekBeforeEnd(1);
                scanner.readToEnd(() -> false, record -> backups.add(0, Json.parseObject(record.value())));
            }
        }
        return backups.stream().findFirst();
    }

    private byte[] encode(Map<TopicPartition, OffsetAndMetadata> offsets, Map<String, Uuid> sourceIds) {
        ObjectNode backup = Json.object();
        offsets.forEach((partition, offset) -> backup.withObjectProperty(partition.topic())
                .withArrayProperty("offsets").add(entry(partition, offset)));
        describeTopics(offsets.keySet()).forEach(
                (name, input) -> backup.withObjectProperty(name).put("id", input.topicId().toString()));
        sourceIds.forEach((name, id) -> backup.withObjectProperty(name).put("id", id.toString()));
        return Utils.utf8(backup.toString());
    }

    /** Returns the backup's entries, each with the ID of its topic. */
    private static Map<TopicPartition, JsonNode> entries(JsonNode backup) {
        Map<TopicPartition, JsonNode> entries = new HashMap<>();
        for (Map.Entry<String, JsonNode> input : backup.properties()) {
            for (JsonNode entry : input.getValue().path("offsets")) {
                entries.put(new TopicPartition(input.getKey(), entry.path("partition").asInt()),
                        entry.<ObjectNode>deepCopy().put("id", input.getValue().path("id").asText()));
            }
        }
        return entries;
    }

    /**
     * Leaves out the topics that were deleted and created again, so that the query reads them from the
     * beginning.
     */
    private Map<TopicPartition, OffsetAndMetadata> decode(Map<TopicPartition, JsonNode> entries) {
        Map<String, TopicDescription> inputs = describeTopics(entries.keySet());
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        entries.forEach((partition, entry) -> {
            TopicDescription input = inputs.get(partition.topic());
            if (input != null && input.topicId().toString().equals(entry.path("id").asText())) {
                Optional<Integer> epoch =
                        Optional.of(entry.path("leaderEpoch").asInt(-1)).filter(value -> value >= 0);
                offsets.put(partition, new OffsetAndMetadata(entry.path("offset").asLong(), epoch,
                        entry.path("metadata").asText()));
            }
        });

        return offsets;
    }

    private Map<String, TopicDescription> describeTopics(Set<TopicPartition> partitions) {
        return cluster.topics().describe(partitions.stream().map(TopicPartition::topic).distinct().toList());
    }
}
