package io.riparium.sql.runtime.config;

import static java.util.Map.entry;

import io.riparium.sql.function.FunctionConfig;
import io.riparium.sql.runtime.common.ServerException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.streams.StreamsConfig;

/**
 * The server's properties file, with defaults and canonical names. Immutable. Invalid values throw
 * ConfigException.
 */
public final class ServerConfig {
    public static final String MAX_PUSH_QUERIES = "ksql.max.concurrent.push.queries";
    public static final String MAX_PERSISTENT_QUERIES = "ksql.query.persistent.active.limit";
    public static final String INTERNAL_REPLICAS = "ksql.internal.topic.replicas";
    public static final String TABLE_SCANS = "ksql.query.pull.table.scan.enabled";
    public static final String ROCKSDB_BYTES = "ksql.plugins.rocksdb.cache.size";
    public static final String CONNECT_URL = "ksql.connect.url";
    public static final String LOG_CREATES_TOPIC = "ksql.logging.processing.topic.auto.create";
    public static final String LOG_TOPIC = "ksql.logging.processing.topic.name";
    public static final String LOG_PARTITIONS = "ksql.logging.processing.topic.partitions";
    public static final String LOG_REPLICAS = "ksql.logging.processing.topic.replication.factor";
    public static final String LOG_CREATES_STREAM = "ksql.logging.processing.stream.auto.create";
    public static final String LOG_STREAM = "ksql.logging.processing.stream.name";
    public static final String LOG_INCLUDES_ROWS = "ksql.logging.processing.rows.include";

    private static final String SERVICE_ID = "ksql.service.id";
    private static final String DENYLIST = "ksql.properties.overrides.denylist";
    private static final String LISTENERS = "listeners";
    private static final Map<String, String> DEFAULTS = Map.ofEntries(
            entry(SERVICE_ID, "default_"), entry(LISTENERS, "http://127.0.0.1:8088"), entry(CONNECT_URL, ""),
            entry(MAX_PUSH_QUERIES, "20"), entry(MAX_PERSISTENT_QUERIES, "100"),
            entry(INTERNAL_REPLICAS, "-1"),
            entry(TABLE_SCANS, "true"), entry(ROCKSDB_BYTES, String.valueOf(32 << 20)),
            entry(LOG_CREATES_TOPIC, "false"), entry(LOG_TOPIC, ""), entry(LOG_PARTITIONS, "1"),
            entry(LOG_REPLICAS, "-1"),
            entry(LOG_CREATES_STREAM, "false"), entry(LOG_STREAM, "KSQL_PROCESSING_LOG"),
            entry(LOG_INCLUDES_ROWS, "false"),
            entry(PropertyPolicy.OFFSET_RESET, "latest"),
            entry(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed"),
            entry(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.AT_LEAST_ONCE));

    private final Map<String, String> values = new TreeMap<>(DEFAULTS);

    public ServerConfig(Map<?, ?> properties) {
        properties.forEach(
                (name, value) -> values.put(PropertyPolicy.canonicalName(name.toString()), value.toString()));
        values.forEach(PropertyPolicy::requireSupported);

        if (!values.containsKey(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG)
                || !values.containsKey(StreamsConfig.STATE_DIR_CONFIG)) {
            throw new ConfigException("Set bootstrap.servers and ksql.streams.state.dir.");
        }
        if (!serviceId().matches("[\\w.-]{1,100}")) {
            throw new ConfigException(SERVICE_ID, serviceId(),
                    "Use at most 100 letters, digits, '.', '_' and '-'.");
        }
        if (!values.get(LISTENERS).matches("http://[^,/ ]+:\\d+/?")) {
            throw new ConfigException(LISTENERS, values.get(LISTENERS),
                    "Use one URL of the form http://HOST:PORT.");
        }

        List.of(LOG_CREATES_TOPIC, LOG_CREATES_STREAM, LOG_INCLUDES_ROWS).forEach(this::flag);
        List.of(LOG_PARTITIONS, LOG_REPLICAS).forEach(this::number);
        if (!text(CONNECT_URL).matches("|http://[^,/@ ]+:\\d+/?")) {
            throw new ConfigException(CONNECT_URL + " must have the form http://HOST:PORT.");
        }
    }

    static boolean isServerProperty(String name) {
        return DEFAULTS.containsKey(name) || name.equals(DENYLIST);
    }

    /**
     * Throws ServerException unless a request may give this value to the property with this canonical name.
     */
    public void requireOverridable(String name, String value) {
        String bare = PropertyPolicy.withoutClientPrefix(name);
        boolean denied = Stream.of(values.getOrDefault(DENYLIST, "").split(","))
                .filter(entry -> !entry.isBlank())
                .map(entry -> PropertyPolicy.withoutClientPrefix(PropertyPolicy.canonicalName(entry.strip())))
                .anyMatch(bare::equals);
        if (denied) {
            throw ServerException.badRequest(
                    "Cannot set the property '" + name + "', which is in " + DENYLIST + ". Remove it.");
        }

        if (name.equals(TABLE_SCANS) && Boolean.parseBoolean(value)
                && !Boolean.parseBoolean(values.get(TABLE_SCANS))) {
            throw ServerException
                    .badRequest("A request cannot turn on " + TABLE_SCANS + ". Set it for the server.");
        }

        try {
            PropertyPolicy.requireSupported(name, value);
        } catch (ConfigException e) {
            throw ServerException.badRequest(e.getMessage());
        }
    }

    /**
     * Returns a warning for each property of ksqlDB that the server does not read. Other names may belong to
     * plug-ins.
     */
    public List<String> noEffectWarnings() {
        return PropertyPolicy.noEffectWarnings(values.keySet().stream()
                .filter(name -> name.startsWith("ksql.") && !isServerProperty(name)
                        && !name.startsWith("ksql.schema.registry."))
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

    public String text(String name) {
        return values.get(name);
    }

    public boolean flag(String name) {
        return (Boolean) ConfigDef.parseType(name, values.get(name), ConfigDef.Type.BOOLEAN);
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

    /**
     * Adds the server's properties that change the meaning of a statement, since other servers may have other
     * ones.
     */
    public Map<String, String> statementProperties(Map<String, String> overrides) {
        Map<String, String> merged = with(overrides);
        merged.keySet()
                .removeIf(name -> !overrides.containsKey(name) && !name.equals(PropertyPolicy.OFFSET_RESET)
                        && !name.startsWith("ksql.persistence.") && !name.startsWith("ksql.output.")
                        && !name.equals(FunctionConfig.COLLECT_LIST_LIMIT)
                        && !name.equals(FunctionConfig.COLLECT_SET_LIMIT));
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
