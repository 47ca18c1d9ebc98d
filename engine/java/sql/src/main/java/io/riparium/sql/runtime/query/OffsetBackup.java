package io.riparium.sql.runtime.query;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.riparium.sql.runtime.cluster.KafkaCluster;
import io.riparium.sql.runtime.cluster.TopicScanner;
import io.riparium.sql.runtime.common.Json;
import io.riparium.sql.runtime.common.ServerException;
import io.riparium.sql.runtime.common.Threads;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
 * Copies a query's committed offsets to a compacted topic. Kafka deletes the offsets of an idle group
 * (KIP-211), but not the query's state or output, so the query would process its input twice. The backup also
 * has the IDs of the source topics, which committed offsets lack. One thread at a time; the methods block.
 */
final class OffsetBackup {
    private static final Logger LOG = LoggerFactory.getLogger(OffsetBackup.class);

    private final KafkaCluster cluster;
    private final String group;
    private final NewTopic topic;
    private Map<TopicPartition, OffsetAndMetadata> saved = Map.of();
    /** The source topics that the group's offsets belong to. */
    private Map<String, Uuid> sourceIds = Map.of();

    OffsetBackup(KafkaCluster cluster, String applicationId, int replicas) {
        this.cluster = cluster;
        group = applicationId;
        // The name has the form of an internal topic, so QueryCleaner deletes it with the query.
        topic = new NewTopic(applicationId + "-offset-backup-topic", 1, (short) replicas)
                .configs(Map.of(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_COMPACT));
    }

    /**
     * Gives a group without offsets those of the backup, or the start offsets if the query has never run.
     * Then it rewinds the re-created topics, since the query may have committed an offset of the old topic to
     * the new one.
     */
    void restore(Map<TopicPartition, OffsetAndMetadata> startOffsets, Map<String, Uuid> presentIds) {
        Optional<JsonNode> backup = readLast();
        Map<TopicPartition, OffsetAndMetadata> offsets = cluster.groups().committed(group, false);
        if (offsets.isEmpty()) {
            offsets.putAll(backup.map(this::decode).orElse(startOffsets));
            cluster.groups().initialize(group, offsets);
        }

        Map<TopicPartition, OffsetAndMetadata> beginnings = new HashMap<>();
        presentIds.forEach((name, id) -> {
            Uuid previous = backup.map(json -> json.path(name).path("id").textValue()).map(Uuid::fromString)
                    .orElse(id);
            if (!previous.equals(id) && !previous.equals(Uuid.ZERO_UUID)) {
                LOG.warn("The topic {} was deleted and created again. {} reads it from its beginning.", name,
                        group);
                offsets.keySet().removeIf(partition -> partition.topic().equals(name));
                cluster.topics().partitions(name)
                        .forEach(partition -> beginnings.put(partition, new OffsetAndMetadata(0)));

                // The query keeps its windows, so it must keep their stream time.
                for (JsonNode entry : backup.get().path(name).path("offsets")) {
                    beginnings.replace(new TopicPartition(name, entry.path("partition").asInt()),
                            new OffsetAndMetadata(0, entry.path("metadata").asText()));
                }
            }
        });

        if (!beginnings.isEmpty()) {
            cluster.groups().reset(group, beginnings);
        }

        // The IDs are durable before the query reads, and only after the rewind. So it is neither lost nor
        // repeated.
        sourceIds = presentIds;
        if (backup.isEmpty() || !beginnings.isEmpty()) {
            write(offsets);
        }
    }

    /** Returns whether it wrote a backup. A failure is only logged. */
    boolean save() {
        try {
            Map<TopicPartition, OffsetAndMetadata> offsets = cluster.groups().committed(group, true);
            if (offsets.isEmpty() || offsets.equals(saved) || !hasCurrentIds()) {
                return false;
            }

            write(offsets);
            return true;
        } catch (RuntimeException e) {
            LOG.warn("Cannot back up the offsets of {}. {}", group, ServerException.describe(e));
            return false;
        }
    }

    /**
     * Checks again after a write, which may have replaced the newer backup of a server that is stopping too.
     */
    void saveFinal() {
        if (save()) {
            save();
        }
    }

    /**
     * False before restore(), and after a source was created again, whose new ID another server may have
     * saved.
     */
    private boolean hasCurrentIds() {
        return !sourceIds.isEmpty() && cluster.topics().describe(sourceIds.keySet()).values().stream()
                .allMatch(source -> source.topicId().equals(sourceIds.get(source.name())));
    }

    private void write(Map<TopicPartition, OffsetAndMetadata> offsets) {
        cluster.topics().createIfMissing(topic);
        Threads.await(
                cluster.send(new ProducerRecord<>(topic.name(), 0, Utils.utf8(group), encode(offsets))));
        saved = offsets;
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

    /** Kafka Streams keeps the stream time in an offset's metadata. */
    private byte[] encode(Map<TopicPartition, OffsetAndMetadata> offsets) {
        ObjectNode backup = Json.object();
        offsets.forEach((partition, offset) -> backup.withObjectProperty(partition.topic())
                .withArrayProperty("offsets")
                .addObject().put("partition", partition.partition()).put("offset", offset.offset())
                .put("leaderEpoch", offset.leaderEpoch().orElse(-1)).put("metadata", offset.metadata()));
        describeTopics(backup).forEach(
                (name, input) -> backup.withObjectProperty(name).put("id", input.topicId().toString()));
        sourceIds.forEach((name, id) -> backup.withObjectProperty(name).put("id", id.toString()));
        return Utils.utf8(backup.toString());
    }

    /**
     * Leaves out the topics that were deleted and created again, so that the query reads them from the
     * beginning.
     */
    private Map<TopicPartition, OffsetAndMetadata> decode(JsonNode backup) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        describeTopics(backup).forEach((name, input) -> {
            if (input.topicId().toString().equals(backup.get(name).path("id").asText())) {
                for (JsonNode entry : backup.get(name).path("offsets")) {
                    Optional<Integer> epoch =
                            Optional.of(entry.path("leaderEpoch").asInt(-1)).filter(value -> value >= 0);
                    offsets.put(new TopicPartition(name, entry.path("partition").asInt()),
                            new OffsetAndMetadata(entry.path("offset").asLong(), epoch,
                                    entry.path("metadata").asText()));
                }
            }
        });

        return offsets;
    }

    private Map<String, TopicDescription> describeTopics(JsonNode backup) {
        return cluster.topics().describe(backup.properties().stream().map(Map.Entry::getKey).toList());
    }
}
