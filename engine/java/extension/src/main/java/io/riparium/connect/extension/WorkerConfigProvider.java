package io.riparium.connect.extension;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.apache.kafka.connect.runtime.WorkerConfig;

/**
 * Resolves ${riparium:KEY} to a connection setting of the worker (KIP-297), so that a connector can use the
 * worker's credentials without storing them. Any thread.
 */
public final class WorkerConfigProvider implements ConfigProvider {
    static final String NAME = "riparium";

    static String reference(String key) {
        return "${" + NAME + ":" + key + "}";
    }

    static Map<String, String> connectionSettings(WorkerConfig config) {
        Map<String, String> settings = new TreeMap<>(config.originalsStrings());
        settings.keySet()
                .removeIf(key -> !key.matches("bootstrap\\.servers|security\\.protocol|(sasl|ssl)\\..+"));
        return settings;
    }

    @Override
    public ConfigData get(String path) {
        Map<String, String> settings = connectionSettings(RipariumWorker.services().worker().config());
        String prefix = AddressRange.ofCluster().prefix();
        if (!prefix.isEmpty()) settings.put(AddressRange.KEY, prefix);
        return new ConfigData(settings);
    }

    @Override
    public ConfigData get(String path, Set<String> keys) {
        ConfigData settings = get(path);
        settings.data().keySet().retainAll(keys);
        return settings;
    }

    @Override
    public void configure(Map<String, ?> settings) {}

    @Override
    public void close() {}
}
