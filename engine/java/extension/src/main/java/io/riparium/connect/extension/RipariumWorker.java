package io.riparium.connect.extension;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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
import org.slf4j.LoggerFactory;

/** The main class of a worker: Apache Kafka's distributed worker with {@link RipariumExtension} installed. */
public final class RipariumWorker extends ConnectDistributed {
    /** What the extension needs. Connect instantiates it by name, so this cannot be a constructor argument. */
    record Services(Worker worker, TaskMonitor tasks) {}

    private static volatile Services services;

    private RipariumWorker(String... args) {
        super(args);
    }

    public static void main(String[] args) {
        new RipariumWorker(args).run();
    }

    static Services services() {
        return Objects.requireNonNull(services, "Start the worker with the main class " + RipariumWorker.class.getName());
    }

    /** Connect calls this after the plugin scan, with a context class loader that sees all plugins. */
    @Override
    protected DistributedConfig createConfig(Map<String, String> original) {
        Map<String, String> properties = new HashMap<>(original);
        Map<String, String> replacements = TranslationRules.load().classes();
        for (String key : List.of("key.converter", "value.converter")) {
            String name = properties.getOrDefault(key, "").trim();
            if (replacements.containsKey(name) && !isLoadable(name)) {
                properties.put(key, replacements.get(name));
                LoggerFactory.getLogger(getClass()).warn(Translator.replacementNotice(name, replacements.get(name)));
            }
        }
        addToList(properties, "rest.extension.classes", RipariumExtension.class.getName());
        addToList(properties, "config.providers", WorkerConfigProvider.NAME);
        properties.put("config.providers." + WorkerConfigProvider.NAME + ".class", WorkerConfigProvider.class.getName());
        return super.createConfig(properties);
    }

    @Override
    protected DistributedHerder createHerder(DistributedConfig config, String workerId, Plugins plugins,
            ConnectorClientConfigOverridePolicy policy, RestServer restServer, RestClient restClient) {
        RestClient checked = new CheckedRestClient(config);
        WorkerInternals.setRestClient(restServer, checked);
        DistributedHerder herder = super.createHerder(config, workerId, plugins, policy, restServer, checked);
        Worker worker = WorkerInternals.worker(herder);
        services = new Services(worker, TaskMonitor.attach(worker));
        return herder;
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
