package io.riparium.connect.extension;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.cli.ConnectDistributed;
import org.apache.kafka.connect.connector.policy.ConnectorClientConfigOverridePolicy;
import org.apache.kafka.connect.runtime.Worker;
import org.apache.kafka.connect.runtime.distributed.DistributedConfig;
import org.apache.kafka.connect.runtime.distributed.DistributedHerder;
import org.apache.kafka.connect.runtime.isolation.Plugins;
import org.apache.kafka.connect.runtime.rest.CheckedRestClient;
import org.apache.kafka.connect.runtime.rest.RestClient;
import org.apache.kafka.connect.runtime.rest.RestServer;
import org.apache.kafka.connect.storage.ConfigBackingStore;
import org.slf4j.LoggerFactory;

/** The main class of a worker: Apache Kafka's distributed worker with {@link RipariumExtension} installed. */
public final class RipariumWorker extends ConnectDistributed {
    /**
     * What the extension needs. Connect instantiates it by name, so this cannot be a constructor argument.
     */
    record Services(Worker worker, TaskMonitor tasks, ConfigBackingStore configs) {}

    private static volatile Services services;

    private RipariumWorker(String... args) {
        super(args);
    }

    public static void main(String[] args) {
        try {
            Kafka3Methods.restore();
            DefaultTrustStore
                    .add(Stream
                            .of(System.getProperty("riparium.cluster.ca.file"),
                                    System.getenv("RIPARIUM_ACCOUNT_CA_FILE"))
                            .filter(Objects::nonNull).map(Path::of).toList());
        } catch (Exception e) {
            throw new IllegalStateException("Cannot prepare the worker's JVM.", e);
        }

        new RipariumWorker(args).run();
    }

    static Services services() {
        return Objects.requireNonNull(services,
                "Start the worker with the main class " + RipariumWorker.class.getName());
    }

    /** Connect calls this after the plugin scan, with a context class loader that sees all plugins. */
    @Override
    protected DistributedConfig createConfig(Map<String, String> original) {
        Map<String, String> properties = new HashMap<>(original);
        boolean isStrict = StrictMode.isOn(original);
        for (String key : List.of("key.converter", "value.converter")) {
            replaceMissingConverter(properties, key, isStrict);
        }

        addToList(properties, "rest.extension.classes", RipariumExtension.class.getName());
        if (!isStrict) {
            addToList(properties, "config.providers", WorkerConfigProvider.NAME);
            properties.put("config.providers." + WorkerConfigProvider.NAME + ".class",
                    WorkerConfigProvider.class.getName());
        }

        return super.createConfig(properties);
    }

    @Override
    protected DistributedHerder createHerder(DistributedConfig config, String workerId, Plugins plugins,
            ConnectorClientConfigOverridePolicy policy, RestServer restServer, RestClient restClient) {
        RestClient checked = new CheckedRestClient(config);
        WorkerInternals.setRestClient(restServer, checked);
        DistributedHerder herder = super.createHerder(config, workerId, plugins, policy, restServer, checked);
        Worker worker = WorkerInternals.worker(herder);
        services = new Services(worker, TaskMonitor.attach(worker), WorkerInternals.configStore(herder));
        return herder;
    }

    static void replaceMissingConverter(Map<String, String> properties, String key, boolean isStrict) {
        String name = properties.getOrDefault(key, "").trim();
        if (name.isEmpty() || isLoadable(name)) return;

        TranslationRules rules = TranslationRules.load();
        String replacement = rules.classes().get(name);
        List<String> notices =
                replacement == null ? List.of() : List.of(Translator.replacementNotice(name, replacement));
        if (isStrict) {
            throw new ConfigException(key, name, "Class " + name + " could not be found. "
                    + String.join("", StrictMode.withhold(Map.of(key, name), notices).notices()));
        }

        if (replacement != null) {
            Translation checked = new Translation(properties);
            rules.table(name).check(checked, key + ".");
            if (!checked.errors().isEmpty())
                throw new ConfigException(String.join(" ", checked.errors().values()));

            properties.put(key, replacement);
            LoggerFactory.getLogger(RipariumWorker.class).warn(notices.get(0));
        }
    }

    private static void addToList(Map<String, String> properties, String key, String item) {
        Set<String> items = new LinkedHashSet<>(Translation.split(properties.get(key)));
        items.add(item);
        properties.put(key, String.join(",", items));
    }

    private static boolean isLoadable(String className) {
        try {
            Utils.getContextOrKafkaClassLoader().loadClass(className);
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }
}
