package io.riparium.sql.runtime.config;

import io.riparium.sql.topology.QueryDiagnostics;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.state.HostInfo;

/**
 * Builds the Kafka Streams configuration of a query. Pure.
 *
 * @param address where other servers reach this one
 * @param replicas the replication factor of internal topics
 * @param topicConfig the configuration of all topics that queries write
 */
public record StreamsProperties(ServerConfig config, String serverId, HostInfo address, int replicas,
        Map<String, String> topicConfig) {
    /**
     * The smallest value that brokers accept by default. The tasks of a killed server move after this time.
     */
    private static final int SESSION_TIMEOUT_MS = 6000;

    public Map<String, Object> persistent(String applicationId, Map<String, String> overrides) {
        Map<String, Object> properties = common(applicationId, overrides);
        properties.put(StreamsConfig.APPLICATION_SERVER_CONFIG,
                Utils.formatAddress(address.host(), address.port()));

        // A static member (KIP-345) that restarts does not wait for its old session to expire.
        properties.put(StreamsConfig.mainConsumerPrefix(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG), serverId);
        properties.putIfAbsent(StreamsConfig.PROBING_REBALANCE_INTERVAL_MS_CONFIG, 60_000);
        properties.putIfAbsent(ConsumerConfig.FETCH_MAX_BYTES_CONFIG, 4 << 20);

        if (!StreamsConfig.EXACTLY_ONCE_V2
                .equals(properties.get(StreamsConfig.PROCESSING_GUARANTEE_CONFIG))) {
            properties.putIfAbsent(StreamsConfig.COMMIT_INTERVAL_MS_CONFIG, 2000);
        }
        return properties;
    }

    public Map<String, Object> push(String applicationId, Map<String, String> overrides) {
        Map<String, Object> properties = common(applicationId, overrides);

        // A slow client blocks the stream thread, which must neither time out a transaction nor leave the
        // group.
        properties.put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.AT_LEAST_ONCE);
        properties.put(ConsumerConfig.MAX_POLL_INTERVAL_MS_CONFIG, Integer.MAX_VALUE);
        properties.put(StreamsConfig.NUM_STREAM_THREADS_CONFIG, 1);

        properties.putIfAbsent(ConsumerConfig.FETCH_MAX_BYTES_CONFIG, 512 << 10);
        properties.putIfAbsent(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, 200);
        properties.putIfAbsent(StreamsConfig.COMMIT_INTERVAL_MS_CONFIG, 1000);

        return properties;
    }

    private Map<String, Object> common(String applicationId, Map<String, String> overrides) {
        Map<String, Object> properties = config.kafkaProperties(applicationId + "-" + serverId, overrides);
        properties.put(StreamsConfig.APPLICATION_ID_CONFIG, applicationId);
        properties.put(QueryDiagnostics.FAIL_ON_PRODUCTION_ERROR,
                config.with(overrides).getOrDefault(QueryDiagnostics.FAIL_ON_PRODUCTION_ERROR, "true"));
        properties.put(ServerConfig.ROCKSDB_BYTES, config.number(ServerConfig.ROCKSDB_BYTES));
        properties.putIfAbsent(StreamsConfig.ROCKSDB_CONFIG_SETTER_CLASS_CONFIG, SharedRocksDbMemory.class);
        properties.putIfAbsent(StreamsConfig.REPLICATION_FACTOR_CONFIG, replicas);

        properties.putIfAbsent(ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, SESSION_TIMEOUT_MS);
        properties.putIfAbsent(ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG, 1000);
        properties.putIfAbsent(ProducerConfig.BUFFER_MEMORY_CONFIG, 8 << 20);
        properties.putIfAbsent(ProducerConfig.LINGER_MS_CONFIG, 20);
        topicConfig.forEach((name, value) -> properties.putIfAbsent(StreamsConfig.topicPrefix(name), value));

        Object cacheBytes = properties.remove("cache.max.bytes.buffering");
        properties.putIfAbsent(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG,
                cacheBytes == null ? "0" : cacheBytes);
        return properties;
    }
}
