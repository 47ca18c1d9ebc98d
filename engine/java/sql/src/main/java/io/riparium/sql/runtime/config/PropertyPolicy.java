package io.riparium.sql.runtime.config;

import io.riparium.sql.function.FunctionConfig;
import io.riparium.sql.runtime.common.ServerException;
import io.riparium.sql.syntax.Spelling;
import io.riparium.sql.topology.QueryDiagnostics;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.streams.StreamsConfig;

/**
 * Decides which properties a request or a command may set. The server holds the cluster's credentials, so no
 * property may load a class, name a file or a host, or change the server's identity. Pure.
 */
public final class PropertyPolicy {
    public static final String OFFSET_RESET = ConsumerConfig.AUTO_OFFSET_RESET_CONFIG;

    private static final String WRAP_SINGLE_VALUES = "ksql.persistence.wrap.single.values";
    private static final int MAX_NAME_LENGTH = 200;
    private static final Pattern STREAMS_PREFIX = Pattern.compile("^(ksql\\.streams\\.)+");
    private static final Pattern CLIENT_PREFIX =
            Pattern.compile("^((main|restore|global|consumer|producer|admin)\\.)+");
    private static final Pattern RESERVED = Pattern.compile(
            "^(_|internal\\.|riparium\\.|application\\.|client\\.|group\\.|upgrade\\.|errors\\.|allow\\.)"
                    + "|(^|\\.)(ssl|sasl|security|auth|providers|bootstrap|listeners?|registry|class|classes|"
                    + "serde|dir|url|id)(\\.|$)");
    /** Kafka's lists hold class names and addresses. */
    private static final Set<ConfigDef.Type> RESERVED_TYPES =
            Set.of(ConfigDef.Type.CLASS, ConfigDef.Type.LIST, ConfigDef.Type.PASSWORD);
    /** The properties that a statement reads, besides those of Kafka. */
    private static final Set<String> STATEMENT_PROPERTIES =
            Set.of("ksql.output.topic.name.prefix", ServerConfig.TABLE_SCANS,
                    "ksql.persistence.default.format.key", "ksql.persistence.default.format.value",
                    QueryDiagnostics.FAIL_ON_PRODUCTION_ERROR, WRAP_SINGLE_VALUES,
                    FunctionConfig.COLLECT_LIST_LIMIT, FunctionConfig.COLLECT_SET_LIMIT);
    /**
     * The switches of ksqlDB that would change a result, each with the only value that the server implements.
     */
    private static final Map<String, Boolean> FIXED = Map.ofEntries(
            Map.entry("ksql.fail.on.deserialization.error", false),
            Map.entry("ksql.timestamp.throw.on.invalid", false),
            Map.entry("ksql.functions.substring.legacy.args", false),
            Map.entry("ksql.cast.strings.preserve.nulls", true),
            Map.entry("ksql.nested.error.set.null", true),
            Map.entry("ksql.source.table.materialization.enabled", true),
            Map.entry("ksql.headers.columns.enabled", true),
            Map.entry("ksql.variable.substitution.enable", true),
            Map.entry("ksql.insert.into.values.enabled", true),
            Map.entry("ksql.pull.queries.enable", true), Map.entry("ksql.query.pull.stream.enabled", true),
            Map.entry("ksql.suppress.enabled", true));
    /** The other properties of ksqlDB that would change a result, each with what to do instead. */
    private static final Map<String, String> UNSUPPORTED = Map.of(
            "ksql.sink.partitions", "Use PARTITIONS in WITH.", "ksql.sink.replicas", "Use REPLICAS in WITH.",
            "ksql.queries.file", "Send the statements to the server.",
            "ksql.readonly.topics", "Use ACLs.", "ksql.hidden.topics", "Use ACLs.");
    /** The properties of Kafka that the server or Kafka Streams overrides. */
    private static final Set<String> OVERRIDDEN = Set.of(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
            ConsumerConfig.AUTO_COMMIT_INTERVAL_MS_CONFIG,
            StreamsConfig.WINDOW_STORE_CHANGE_LOG_ADDITIONAL_RETENTION_MS_CONFIG);
    /** Larger values would let one query exhaust the heap at every start. */
    private static final Map<String, Long> MAXIMUMS = Map.of(
            "num.stream.threads", 16L, "metrics.num.samples", 16L, "batch.size", 1L << 20,
            "buffer.memory", 64L << 20, "fetch.max.bytes", 64L << 20,
            "cache.max.bytes.buffering", 64L << 20, "statestore.cache.max.bytes", 64L << 20);

    private PropertyPolicy() {}

    /** Returns the one name for all spellings of a property. */
    public static String canonicalName(String name) {
        if (name.length() > MAX_NAME_LENGTH) {
            throw ServerException
                    .badRequest("A property name may have at most " + MAX_NAME_LENGTH + " characters.");
        }
        String canonical = STREAMS_PREFIX.matcher(name).replaceFirst("");
        return withoutClientPrefix(canonical).equals(OFFSET_RESET) ? OFFSET_RESET : canonical;
    }

    /**
     * Returns the properties with canonical names. Throws ServerException for a reserved name or an invalid
     * value.
     */
    public static Map<String, String> validate(Map<String, String> properties) {
        Map<String, String> valid = new TreeMap<>();
        properties.forEach((name, value) -> {
            String canonical = canonicalName(name);
            String text = canonical.equals(OFFSET_RESET) ? value.toLowerCase(Locale.ROOT) : value;

            try {
                check(withoutClientPrefix(canonical), text);
            } catch (ConfigException e) {
                throw ServerException.badRequest("Cannot set the property '" + name + "'. " + e.getMessage());
            }
            valid.put(canonical, text);
        });

        return valid;
    }

    /** Throws ConfigException for a setting of ksqlDB that the server cannot honour. */
    static void requireSupported(String name, String value) {
        if (UNSUPPORTED.containsKey(name)) {
            throw new ConfigException(name + " is not supported. " + UNSUPPORTED.get(name));
        }
        if (FIXED.containsKey(name) && !value.equalsIgnoreCase(FIXED.get(name).toString())) {
            throw new ConfigException(name + " supports only the value " + FIXED.get(name) + ". Remove it.");
        }

        if (name.equals(ServerConfig.TABLE_SCANS) || name.equals(QueryDiagnostics.FAIL_ON_PRODUCTION_ERROR)
                || (name.equals(WRAP_SINGLE_VALUES) && !value.isEmpty())) {
            ConfigDef.CaseInsensitiveValidString.in("true", "false").ensureValid(name, value);
        }
        if (name.equals(FunctionConfig.COLLECT_LIST_LIMIT) || name.equals(FunctionConfig.COLLECT_SET_LIMIT)) {
            ConfigDef.Range.between(1, FunctionConfig.MAX_COLLECT_LIMIT)
                    .ensureValid(name, ConfigDef.parseType(name, value, ConfigDef.Type.INT));
        }
    }

    /**
     * Returns the property of Kafka that an unknown name closely resembles, or null. Other unknown names are
     * allowed.
     */
    public static String correctSpelling(String name) {
        String key = withoutClientPrefix(canonicalName(name));
        String closest = Spelling.closest(key,
                Definitions.ALL.stream().flatMap(all -> all.keySet().stream()).toList());
        return closest == null || closest.equals(key) ? null : name.replace(key, closest);
    }

    /** Returns a warning for each of these canonical names that has no effect on a statement. */
    public static List<String> noEffectWarnings(Collection<String> names) {
        return names.stream().filter(name -> !isKnown(name) || OVERRIDDEN.contains(withoutClientPrefix(name)))
                .map(name -> "The property '" + name + "' has no effect"
                        + (ServerConfig.isServerProperty(name) ? " in a request. Set it for the server."
                                : ". Remove it."))
                .toList();
    }

    /** As in Kafka's DescribeConfigs, a value is hidden unless its property is known not to be a password. */
    public static String displayValue(String name, String value) {
        boolean visible = ServerConfig.isServerProperty(name) || name.equals("ksql.schema.registry.url")
                || isKnown(name)
                        && definitions(withoutClientPrefix(name)).stream()
                                .noneMatch(key -> key.type == ConfigDef.Type.PASSWORD);
        return visible ? value.replaceAll("//[^/]*@", "//[hidden]@") : "[hidden]";
    }

    private static boolean isKnown(String name) {
        return STATEMENT_PROPERTIES.contains(name) || name.startsWith(StreamsConfig.TOPIC_PREFIX)
                || !definitions(withoutClientPrefix(name)).isEmpty();
    }

    private static List<ConfigDef.ConfigKey> definitions(String name) {
        return Definitions.ALL.stream().map(all -> all.get(name)).filter(Objects::nonNull).toList();
    }

    static String withoutClientPrefix(String name) {
        return CLIENT_PREFIX.matcher(name).replaceFirst("");
    }

    private static void check(String name, String value) {
        List<ConfigDef.ConfigKey> keys = definitions(name);
        if (RESERVED.matcher(name).find()
                || keys.stream().anyMatch(key -> RESERVED_TYPES.contains(key.type))) {
            throw new ConfigException(
                    "Only the server's properties file may name classes, credentials, files, hosts or IDs.");
        }
        if (value.contains("${")) {
            throw new ConfigException("Its value may not refer to a config provider.");
        }

        if (name.equals(OFFSET_RESET)) {
            ConfigDef.ValidString.in("earliest", "latest").ensureValid(name, value);
        }

        for (ConfigDef.ConfigKey key : keys) {
            Object parsed = ConfigDef.parseType(name, value, key.type);
            if (key.validator != null) {
                key.validator.ensureValid(name, parsed);
            }
            if (MAXIMUMS.containsKey(name)) {
                int minimum = name.equals(StreamsConfig.NUM_STREAM_THREADS_CONFIG) ? 1 : 0;
                ConfigDef.Range.between(minimum, MAXIMUMS.get(name)).ensureValid(name, parsed);
            }
        }
    }

    /** A holder class, so that the start of the server does not wait for these classes. */
    private static final class Definitions {
        static final List<Map<String, ConfigDef.ConfigKey>> ALL = List.of(
                StreamsConfig.configDef().configKeys(), ConsumerConfig.configDef().configKeys(),
                ProducerConfig.configDef().configKeys(), AdminClientConfig.configDef().configKeys());
    }
}
