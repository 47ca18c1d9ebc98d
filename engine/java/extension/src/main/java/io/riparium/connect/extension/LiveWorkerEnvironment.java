package io.riparium.connect.extension;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.connect.runtime.Worker;
import org.apache.kafka.connect.runtime.isolation.PluginType;
import org.apache.kafka.connect.runtime.isolation.Plugins;
import org.apache.kafka.connect.source.SourceConnector;

/** The environment of a running worker. */
final class LiveWorkerEnvironment implements WorkerEnvironment {
    private static final int ADMIN_TIMEOUT_MS = 3_000;
    private static final int CACHE_MS = 10_000;
    private static final Pattern MAJOR_VERSION = Pattern.compile("(\\d{1,6})\\.");
    /**
     * Workers of the default group always have these variables, so the references stay valid when the
     * listeners change.
     */
    private static final Map<String, String> DEFAULT_GROUP_SECURITY = Map.of(
            "security.protocol", "${env:KAFKA_SECURITY_PROTOCOL}",
            "ssl.truststore.type", "PEM", "ssl.truststore.location", "${env:KAFKA_SSL_TRUSTSTORE_LOCATION}",
            "ssl.keystore.type", "PEM", "ssl.keystore.location", "${env:KAFKA_SSL_KEYSTORE_LOCATION}");

    private final Plugins plugins;
    private final Map<String, String> settings;
    private final boolean isStrict;
    private boolean brokersCreateTopics;
    private long cacheExpiryMs;

    LiveWorkerEnvironment(Worker worker) {
        plugins = worker.getPlugins();
        settings = WorkerConfigProvider.connectionSettings(worker.config());
        isStrict = StrictMode.isOn(worker.config().originals());
    }

    @Override
    public boolean isStrict() {
        return isStrict;
    }

    @Override
    public Optional<PluginInfo> plugin(String classOrAlias) {
        try {
            Class<?> type = plugins.pluginClass(classOrAlias);
            Matcher version = MAJOR_VERSION
                    .matcher(String.valueOf(plugins.latestVersion(type.getName(), PluginType.values())));
            int major = version.lookingAt() ? Integer.parseInt(version.group(1)) : 0;
            return Optional
                    .of(new PluginInfo(type.getName(), major, SourceConnector.class.isAssignableFrom(type)));
        } catch (ClassNotFoundException | LinkageError e) {
            return Optional.empty();
        }
    }

    @Override
    public Connection connection() {
        Map<String, String> references = new TreeMap<>();
        settings.keySet().forEach(key -> references.put(key, WorkerConfigProvider.reference(key)));
        references.remove("bootstrap.servers");
        return new Connection(Translation.split(settings.get("bootstrap.servers")),
                !settings.getOrDefault("security.protocol", "PLAINTEXT").equals("PLAINTEXT"),
                System.getenv("KAFKA_SECURITY_PROTOCOL") == null ? references : DEFAULT_GROUP_SECURITY);
    }

    @Override
    public synchronized boolean brokersCreateTopics() {
        // An execution role is rarely allowed to describe brokers, and the denial would be attributed to the
        // connector.
        if (System.currentTimeMillis() > cacheExpiryMs
                && !"AWS_MSK_IAM".equals(settings.get("sasl.mechanism"))) {
            brokersCreateTopics = describeAutoCreation();
            cacheExpiryMs = System.currentTimeMillis() + CACHE_MS;
        }
        return brokersCreateTopics;
    }

    private boolean describeAutoCreation() {
        Map<String, Object> config = new HashMap<>(settings);
        config.put("request.timeout.ms", ADMIN_TIMEOUT_MS);
        config.put("default.api.timeout.ms", ADMIN_TIMEOUT_MS);

        try (Admin admin = Admin.create(config)) {
            String id = admin.describeCluster().nodes().get().iterator().next().idString();
            ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, id);
            ConfigEntry entry = admin.describeConfigs(List.of(broker)).all().get().get(broker)
                    .get("auto.create.topics.enable");
            return entry != null && Boolean.parseBoolean(entry.value());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException | KafkaException e) {
            return false;
        }
    }
}
