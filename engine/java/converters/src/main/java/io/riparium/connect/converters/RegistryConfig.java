package io.riparium.connect.converters;

import java.io.File;
import java.net.URI;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLSocketFactory;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.apache.kafka.common.utils.Utils;

/**
 * The settings that all converters share, under the keys that Confluent documents. A wrong one throws
 * ConfigException.
 */
final class RegistryConfig extends AbstractConfig {
    static final String URL = "schema.registry.url";
    static final String AUTO_REGISTER = "auto.register.schemas";
    static final String USE_LATEST = "use.latest.version";
    static final String USE_ID = "use.schema.id";
    static final String NORMALIZE = "normalize.schemas";
    static final String LATEST_TTL = "latest.cache.ttl.sec";
    static final String CONNECT_TIMEOUT = "http.connect.timeout.ms";
    static final String READ_TIMEOUT = "http.read.timeout.ms";
    static final String MAX_RETRIES = "max.retries";
    static final String RETRY_WAIT = "retries.wait.ms";
    private static final String CLIENT_PREFIX = "schema.registry.";
    private static final String AUTH_SOURCE = "basic.auth.credentials.source";
    private static final String USER_INFO = "basic.auth.user.info";
    private static final String BEARER_TOKEN = "bearer.auth.token";

    RegistryConfig(ConfigDef definition, Map<String, ?> settings, Map<String, String> environment) {
        super(new ConfigDef(definition).withClientSslSupport(), withDefaults(settings, environment), false);
        if (getList(URL).isEmpty()) {
            throw new ConfigException(
                    URL + " is missing. Enable the cluster's schema registry, or set it in the "
                            + "converter's settings.");
        }
    }

    static ConfigDef definition() {
        ConfigDef.Validator strategy = (key, name) -> SubjectStrategy.parse(key, (String) name);
        String strategies =
                "TopicNameStrategy, RecordNameStrategy or TopicRecordNameStrategy, with or without "
                        + "a package.";

        return new ConfigDef()
                .define(URL, Type.LIST, "", Importance.HIGH,
                        "URLs of the schema registry. The default is the cluster's own registry.")
                .define(AUTO_REGISTER, Type.BOOLEAN, true, Importance.MEDIUM,
                        "Register the schema of each record.")
                .define(USE_LATEST, Type.BOOLEAN, false, Importance.MEDIUM,
                        "Without auto-registration, write with the subject's latest schema.")
                .define(USE_ID, Type.INT, -1, Importance.LOW,
                        "Without auto-registration, write with the schema that has this ID.")
                .define(NORMALIZE, Type.BOOLEAN, false, Importance.LOW,
                        "Normalize schemas when they are registered or looked up.")
                .define(LATEST_TTL, Type.INT, -1, Importance.LOW,
                        "Seconds until the latest schema is read again, or -1 for never.")
                .define("key.subject.name.strategy", Type.STRING, "TopicNameStrategy", strategy,
                        Importance.MEDIUM, strategies)
                .define("value.subject.name.strategy", Type.STRING, "TopicNameStrategy", strategy,
                        Importance.MEDIUM, strategies)
                .define(AUTH_SOURCE, Type.STRING, "URL", ConfigDef.ValidString.in("URL", "USER_INFO"),
                        Importance.MEDIUM,
                        "Which credentials to use if both the URL and " + USER_INFO + " have some.")
                .define(USER_INFO, Type.PASSWORD, "", Importance.MEDIUM,
                        "USER:PASSWORD for basic authentication.")
                .define(BEARER_TOKEN, Type.PASSWORD, "", Importance.LOW,
                        "A static token for bearer authentication.")
                .define(CONNECT_TIMEOUT, Type.INT, 10_000, ConfigDef.Range.atLeast(1), Importance.LOW,
                        "Timeout for connecting.")
                .define(READ_TIMEOUT, Type.INT, 60_000, ConfigDef.Range.atLeast(1), Importance.LOW,
                        "Timeout for a response.")
                .define(MAX_RETRIES, Type.INT, 4, ConfigDef.Range.atLeast(0), Importance.LOW,
                        "Retries while the registry is unavailable.")
                .define(RETRY_WAIT, Type.INT, 1_000, ConfigDef.Range.atLeast(0), Importance.LOW,
                        "The first delay, which doubles with each retry.");
    }

    /**
     * The worker's environment describes the cluster's own registry. Its credentials are used for no other
     * URL.
     */
    private static Map<String, Object> withDefaults(Map<String, ?> settings,
            Map<String, String> environment) {
        Map<String, Object> all = new HashMap<>(settings);
        all.putAll(Utils.entriesWithPrefix(settings, CLIENT_PREFIX));

        String ownUrl = environment.getOrDefault("SCHEMA_REGISTRY_URL", "");
        String url = Objects.toString(all.get(URL), "").trim();
        if (url.isEmpty() || url.equals(ownUrl) || url.equals(ownUrl + "/")) {
            all.put(URL, ownUrl);
            all.putIfAbsent(USER_INFO, environment.getOrDefault("SCHEMA_REGISTRY_USER_INFO", ""));

            for (String store : List.of("truststore", "keystore")) {
                String file = environment.get("KAFKA_SSL_" + store.toUpperCase(Locale.ROOT) + "_LOCATION");
                if (file != null && new File(file).length() > 0
                        && Utils.entriesWithPrefix(all, "ssl." + store).isEmpty()) {
                    all.put("ssl." + store + ".type", "PEM");
                    all.put("ssl." + store + ".location", file);
                }
            }
        }

        return all;
    }

    List<URI> urls() {
        try {
            List<URI> urls = getList(URL).stream().map(URI::create).toList();
            if (urls.stream().allMatch(
                    url -> url.getAuthority() != null && String.valueOf(url.getScheme()).matches("https?"))) {
                return urls;
            }
        } catch (IllegalArgumentException e) {
            // Its message would show a password in the URL.
        }

        throw new ConfigException(URL + " is invalid. Use a URL such as http://localhost:8081.");
    }

    /** Returns the value of the Authorization header. */
    Optional<String> authorization(URI url) {
        if (!getPassword(BEARER_TOKEN).value().isEmpty()) {
            return Optional.of("Bearer " + getPassword(BEARER_TOKEN).value());
        }
        String user = url.getUserInfo() != null && getString(AUTH_SOURCE).equals("URL") ? url.getUserInfo()
                : getPassword(USER_INFO).value();
        return user.isEmpty() ? Optional.empty()
                : Optional.of("Basic " + Base64.getEncoder().encodeToString(Utils.utf8(user)));
    }

    /** Loads the stores that schema.registry.ssl.* name, in any format that Kafka's clients accept. */
    SSLSocketFactory socketFactory() {
        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(values());
            return factory.sslContext().getSocketFactory();
        }
    }

    SubjectStrategy subjectStrategy(boolean isKey) {
        String key = (isKey ? "key" : "value") + ".subject.name.strategy";
        return SubjectStrategy.parse(key, getString(key));
    }
}
