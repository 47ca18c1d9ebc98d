package io.riparium.sql.runtime.cluster;

import io.riparium.sql.runtime.common.Threads;
import io.riparium.sql.runtime.config.ServerConfig;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Utils;

/** The Kafka clients that the server uses outside of Kafka Streams. They live as long as the process. */
public final class KafkaCluster {
    private static final int TIMEOUT_MS = 30_000;

    private final ServerConfig config;
    private final Admin admin;
    /** The topics as the producer may have cached them. */
    private final Map<String, Topics.Identity> written = new HashMap<>();
    private KafkaProducer<byte[], byte[]> producer;

    public KafkaCluster(ServerConfig config) {
        this.config = config;
        Map<String, Object> properties = config.kafkaProperties(config.prefix() + "admin", Map.of());
        properties.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, TIMEOUT_MS);
        properties.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, TIMEOUT_MS / 2);
        admin = Admin.create(properties);
    }

    public Topics topics() {
        return new Topics(admin);
    }

    public ConsumerGroups groups() {
        return new ConsumerGroups(admin);
    }

    /** Asks a broker, and so also shows that the cluster is reachable. */
    public String id(Duration timeout) {
        return Threads
                .await(admin.describeCluster(new DescribeClusterOptions().timeoutMs((int) timeout.toMillis()))
                        .clusterId());
    }

    /** The replication factor of the command topic, changelogs and repartition topics. */
    public int internalReplicas() {
        int configured = config.number(ServerConfig.INTERNAL_REPLICAS);
        return configured > 0 ? configured : topics().defaultReplicas();
    }

    /** Returns a new consumer without a group, which the caller must close. */
    public KafkaConsumer<byte[], byte[]> consumer(String name, Map<String, String> overrides) {
        Map<String, Object> properties = config.kafkaProperties(config.prefix() + name, overrides);
        properties.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        properties.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        properties.put(ConsumerConfig.FETCH_MAX_BYTES_CONFIG, 1 << 20);
        properties.putIfAbsent(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 100);
        properties.put(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, TIMEOUT_MS);
        return new BoundedConsumer(properties);
    }

    /**
     * Replaces the producer if the topic was created again or has grown, because it caches the partitions for
     * minutes. Throws ServerException for a deleted topic, which the producer would create again with the
     * broker's defaults.
     */
    public void prepareToWrite(String topic) {
        Utils.closeQuietly(takeProducerIfStale(topic, topics().identity(topic)), "producer");
    }

    /** The future completes when all in-sync replicas have the record. */
    public Future<RecordMetadata> send(ProducerRecord<byte[], byte[]> record) {
        KafkaProducer<byte[], byte[]> used = producer();
        try {
            return used.send(record);
        } catch (IllegalStateException | KafkaException e) {
            if (used == producer()) {
                throw e;
            }

            return send(record); // The producer was replaced before it took the record.
        }
    }

    /**
     * Also replaces the producer. With auto.create.topics.enable, its next metadata request would create the
     * topic again.
     */
    public void deleteTopic(String name) {
        Utils.closeQuietly(takeProducer(), "producer");
        topics().delete(List.of(name));
    }

    private synchronized KafkaProducer<byte[], byte[]> takeProducerIfStale(String topic,
            Topics.Identity identity) {
        Topics.Identity previous = written.put(topic, identity);
        return previous == null || previous.equals(identity) ? null : takeProducer();
    }

    private synchronized KafkaProducer<byte[], byte[]> takeProducer() {
        KafkaProducer<byte[], byte[]> taken = producer;
        producer = null;
        return taken;
    }

    private synchronized KafkaProducer<byte[], byte[]> producer() {
        if (producer == null) {
            Map<String, Object> properties = config.kafkaProperties(config.prefix() + "producer", Map.of());
            properties.put(ProducerConfig.ACKS_CONFIG, "all");
            properties.put(ProducerConfig.LINGER_MS_CONFIG, 0);
            properties.put(ProducerConfig.BUFFER_MEMORY_CONFIG, 8 << 20);
            properties.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, TIMEOUT_MS);
            properties.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, TIMEOUT_MS / 2);
            properties.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, 2 * TIMEOUT_MS);

            producer = new KafkaProducer<>(properties, new ByteArraySerializer(), new ByteArraySerializer());
        }

        return producer;
    }
}
