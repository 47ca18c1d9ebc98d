package io.riparium.sql.runtime.cluster;

import io.riparium.consumers.TopicIdTracker;
import io.riparium.sql.runtime.common.ServerException;
import io.riparium.sql.runtime.common.Threads;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Describes, creates and deletes topics. */
public final class Topics {
    private static final int MAX_DEFAULT_REPLICAS = 3;
    /**
     * Brokers learn of a new topic shortly after the controller, so a topic counts as missing only after
     * retries.
     */
    private static final int LOOKUP_ATTEMPTS = 3;
    private static final int PROPAGATION_ATTEMPTS = 200;
    private static final Duration RETRY_DELAY = Duration.ofMillis(30);

    /**
     * What positions and cached partition counts depend on. A topic that is created again gets another ID.
     */
    public record Identity(Uuid id, int partitions) {}

    private final Admin admin;

    Topics(Admin admin) {
        this.admin = admin;
    }

    public Set<String> names() {
        return new TreeSet<>(
                Threads.await(admin.listTopics(new ListTopicsOptions().listInternal(true)).names()));
    }

    /** Leaves out the topics that do not exist. */
    public Map<String, TopicDescription> describe(Collection<String> names) {
        Map<String, TopicDescription> found = new TreeMap<>();
        admin.describeTopics(names).topicNameValues()
                .forEach((name, future) -> ifExists(future).ifPresent(topic -> found.put(name, topic)));
        return found;
    }

    public Optional<TopicDescription> find(String name) {
        return retry(LOOKUP_ATTEMPTS, () -> admin.describeTopics(List.of(name)).topicNameValues().get(name));
    }

    /** Throws ServerException if the topic does not exist. */
    public List<TopicPartition> partitions(String name) {
        return find(name).orElseThrow(() -> missing(name)).partitions().stream()
                .map(partition -> new TopicPartition(name, partition.partition())).toList();
    }

    /** Throws ServerException if the topic does not exist. */
    public Identity identity(String name) {
        TopicDescription topic = find(name).orElseThrow(() -> missing(name));
        return new Identity(topic.topicId(), topic.partitions().size());
    }

    /** Throws ServerException if the consumer's position belongs to a topic that was deleted. */
    public static void requireNotRecreated(TopicIdTracker topicIds) {
        for (String name : topicIds.takeRecreated()) {
            throw ServerException.badStatement(
                    "The topic '" + name + "' was deleted and created again. A persistent query "
                            + "restarts and reads it from its beginning. Run any other query again.");
        }
    }

    public void deleteRecordsBefore(TopicPartition partition, long offset) {
        Threads.await(admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(offset))).all());
    }

    /** Returns one configuration value of a topic that exists. */
    public Optional<String> config(String name, String key) {
        return Optional.ofNullable(config(name).get(key));
    }

    /** Returns the settings that have a value, or none if the topic does not exist. */
    public Map<String, String> config(String name) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, name);
        return retry(PROPAGATION_ATTEMPTS,
                () -> admin.describeConfigs(List.of(resource)).values().get(resource))
                .stream().flatMap(config -> config.entries().stream()).filter(entry -> entry.value() != null)
                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
    }

    public Map<TopicPartition, Long> offsets(Collection<TopicPartition> partitions, OffsetSpec spec) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        positions(partitions, spec)
                .forEach((partition, position) -> offsets.put(partition, position.offset()));
        return offsets;
    }

    /** Like offsets(), with the leader epochs by which a consumer detects a later truncation (KIP-320). */
    public Map<TopicPartition, OffsetAndMetadata> positions(Collection<TopicPartition> partitions,
            OffsetSpec spec) {
        Map<TopicPartition, OffsetSpec> request = new HashMap<>();
        partitions.forEach(partition -> request.put(partition, spec));
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        retry(LOOKUP_ATTEMPTS, () -> admin.listOffsets(request).all())
                .orElseThrow(() -> missing(partitions.iterator().next().topic()))
                .forEach((partition, result) -> offsets.put(partition,
                        new OffsetAndMetadata(result.offset(), result.leaderEpoch(), "")));
        return offsets;
    }

    /**
     * Counts stopped brokers too (KIP-1073), so that an outage does not leave a topic with too few replicas.
     */
    public int defaultReplicas() {
        Collection<Node> brokers;
        try {
            brokers = Threads.await(
                    admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true)).nodes());
        } catch (UnsupportedVersionException e) {
            brokers = Threads.await(admin.describeCluster().nodes());
        }
        return Math.min(MAX_DEFAULT_REPLICAS, brokers.size());
    }

    /**
     * Returns the configuration for topics that queries write. Kafka 4 refuses timestamps over an hour ahead
     * (KIP-1030), so one such row would stop a query. Older clusters and MSK Serverless do not take the key,
     * so a dry run tests it.
     */
    public Map<String, String> outputConfig(String unusedName) {
        Map<String, String> config =
                Map.of(TopicConfig.MESSAGE_TIMESTAMP_AFTER_MAX_MS_CONFIG, String.valueOf(Long.MAX_VALUE));
        NewTopic topic = new NewTopic(unusedName, 1, (short) defaultReplicas()).configs(config);

        try {
            Threads.await(
                    admin.createTopics(List.of(topic), new CreateTopicsOptions().validateOnly(true)).all());
            return config;
        } catch (RetriableException e) {
            throw e;
        } catch (ApiException e) {
            return Map.of();
        }
    }

    /** Returns false if the topic existed. In that case it needs no permission to create topics. */
    public boolean createIfMissing(NewTopic topic) {
        if (!describe(List.of(topic.name())).isEmpty()) {
            return false;
        }

        try {
            Threads.await(admin.createTopics(List.of(topic)).all());
        } catch (TopicExistsException e) {
            return false;
        }

        retry(PROPAGATION_ATTEMPTS, () -> admin.describeTopics(List.of(topic.name())).allTopicNames());
        return true;
    }

    /** Ignores the topics that do not exist. */
    public void delete(Collection<String> names) {
        admin.deleteTopics(names).topicNameValues().values().forEach(Topics::ifExists);
    }

    private static ServerException missing(String name) {
        return ServerException
                .badStatement("The topic '" + name + "' does not exist. Create it, or see SHOW TOPICS.");
    }

    private static <T> Optional<T> retry(int attempts, Supplier<Future<T>> request) {
        Optional<T> result = ifExists(request.get());
        for (int attempt = 1; attempt < attempts && result.isEmpty(); attempt++) {
            Threads.sleep(RETRY_DELAY);
            result = ifExists(request.get());
        }
        return result;
    }

    private static <T> Optional<T> ifExists(Future<T> future) {
        try {
            return Optional.ofNullable(Threads.await(future));
        } catch (UnknownTopicOrPartitionException e) {
            return Optional.empty();
        }
    }
}
