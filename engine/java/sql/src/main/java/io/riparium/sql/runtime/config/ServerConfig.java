package io.riparium.sql.runtime.config;

import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.streams.StreamsConfig;

/** The server's properties file, with defaults and canonical names. Immutable. Invalid values throw ConfigException. */
public final class ServerConfig {
    public static final String MAX_PUSH_QUERIES = "ksql.max.concurrent.push.queries";
    public static final String MAX_PERSISTENT_QUERIES = "ksql.query.persistent.active.limit";
    public static final String INTERNAL_REPLICAS = "ksql.internal.topic.replicas";
    public static final String TABLE_SCANS = "ksql.query.pull.table.scan.enabled";
    public static final String ROCKSDB_BYTES = "ksql.plugins.rocksdb.cache.size";

    private static final String SERVICE_ID = "ksql.service.id";
    private static final String LISTENERS = "listeners";
    private static final Map<String, String> DEFAULTS = Map.of(
            SERVICE_ID, "default_", LISTENERS, "http://127.0.0.1:8088", PropertyPolicy.OFFSET_RESET, "latest",
            MAX_PUSH_QUERIES, "20", MAX_PERSISTENT_QUERIES, "100", INTERNAL_REPLICAS, "-1", TABLE_SCANS, "true",
            ROCKSDB_BYTES, String.valueOf(32 << 20), ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed",
            StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.AT_LEAST_ONCE);

    private final Map<String, String> values = new TreeMap<>(DEFAULTS);

    public ServerConfig(Map<?, ?> properties) {
        properties.forEach((name, value) -> values.put(PropertyPolicy.canonicalName(name.toString()), value.toString()));
        if (!values.containsKey(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG) || !values.containsKey(StreamsConfig.STATE_DIR_CONFIG)) {
            throw new ConfigException("Set bootstrap.servers and ksql.streams.state.dir.");
        }
        if (!serviceId().matches("[\\w.-]{1,100}")) {
            throw new ConfigException(SERVICE_ID, serviceId(), "Use at most 100 letters, digits, '.', '_' and '-'.");
        }
        if (!values.get(LISTENERS).matches("http://[^,/ ]+:\\d+/?")) {
            throw new ConfigException(LISTENERS, values.get(LISTENERS), "Use one URL of the form http://HOST:PORT.");
        }
    }

    static boolean isServerProperty(String name) {
        return DEFAULTS.containsKey(name);
    }

    /** Returns a warning for each property of ksqlDB that the server does not read. Other names may belong to plug-ins. */
    public List<String> noEffectWarnings() {
        return PropertyPolicy.noEffectWarnings(values.keySet().stream()
                .filter(name -> name.startsWith("ksql.") && !isServerProperty(name) && !name.startsWith("ksql.schema.registry."))
                .toList());
    }

    public String serviceId() {
        return values.get(SERVICE_ID);
    }

    public URI listener() {
        return URI.create(values.get(LISTENERS));
    }

    public Path stateDirectory() {
        return Path.of(values.get(StreamsConfig.STATE_DIR_CONFIG));
    }

    public int number(String name) {
        return (Integer) ConfigDef.parseType(name, values.get(name), ConfigDef.Type.INT);
    }

    /** The prefix of the service's internal topics, consumer groups and client IDs. */
    public String prefix() {
        return "_confluent-ksql-" + serviceId();
    }

    public String applicationId(String persistentQueryId) {
        return prefix() + "query_" + persistentQueryId;
    }

    /** Returns all properties, including secrets. */
    public Map<String, String> with(Map<String, String> overrides) {
        Map<String, String> merged = new TreeMap<>(values);
        merged.putAll(overrides);
        return merged;
    }

    /** Adds the server's properties that change the meaning of a statement, since other servers may have other ones. */
    public Map<String, String> statementProperties(Map<String, String> overrides) {
        Map<String, String> merged = with(overrides);
        merged.keySet().removeIf(name -> !overrides.containsKey(name) && !name.equals(PropertyPolicy.OFFSET_RESET)
                && !name.startsWith("ksql.persistence.") && !name.startsWith("ksql.output."));
        return merged;
    }

    /** Returns a mutable configuration for a Kafka client or for Kafka Streams. */
    public Map<String, Object> kafkaProperties(String clientId, Map<String, String> overrides) {
        Map<String, Object> properties = new HashMap<>(with(overrides));
        properties.keySet().removeIf(name -> name.startsWith("ksql.") || name.equals(LISTENERS));
        properties.put(StreamsConfig.CLIENT_ID_CONFIG, clientId);
        // "latest" is implemented with explicit start offsets. Any later reset must not skip records.
        properties.put(PropertyPolicy.OFFSET_RESET, "earliest");
        properties.putIfAbsent(StreamsConfig.METRIC_REPORTER_CLASSES_CONFIG, "");
        properties.putIfAbsent(StreamsConfig.ENABLE_METRICS_PUSH_CONFIG, false);
        return properties;
    }
}
