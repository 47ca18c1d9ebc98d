package io.riparium.connect.extension;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.runtime.isolation.LoaderSwap;
import org.apache.kafka.connect.runtime.isolation.PluginUtils;
import org.apache.kafka.connect.runtime.isolation.Plugins;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.storage.SimpleHeaderConverter;

/**
 * Creates and owns the plugins of a preview, chosen as the worker chooses them for a task. The rest of the
 * connector's configuration may be incomplete. One thread. A missing class or a wrong setting throws
 * ConnectException.
 */
final class PreviewPlugins implements AutoCloseable {
    private final Plugins plugins;
    private final Map<String, String> workerConfig, config;
    private final List<AutoCloseable> created = new ArrayList<>();

    PreviewPlugins(Plugins plugins, Map<String, String> workerConfig, Map<String, String> config) {
        this.plugins = plugins;
        this.workerConfig = new HashMap<>(workerConfig);
        this.workerConfig.putIfAbsent("header.converter", SimpleHeaderConverter.class.getName());
        this.config = config;
    }

    /** Returns a trimmed setting of the connector, which is empty if it is missing. */
    String setting(String key) {
        return Objects.requireNonNullElse(config.get(key), "").trim();
    }

    boolean isSource() {
        try {
            return SourceConnector.class.isAssignableFrom(plugins.pluginClass(setting("connector.class")));
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    /**
     * Creates the class that {@code classKey} names in the connector or else in the worker, with the settings
     * under {@code prefix}.
     */
    @SuppressWarnings("unchecked")
    <T extends AutoCloseable> T create(String classKey, String prefix,
            BiConsumer<T, Map<String, Object>> configure) {
        Map<String, String> source = setting(classKey).isEmpty() ? workerConfig : config;
        if (source.get(classKey) == null) {
            throw new ConnectException(classKey + " is missing. Set it to a class name.");
        }

        try {
            T plugin = (T) plugins.newPlugin(source.get(classKey).trim(),
                    PluginUtils.connectorVersionRequirement(source.get(prefix + "plugin.version")),
                    plugins.connectorLoader(setting("connector.class"), null));
            created.add(plugin);
            return call(plugin, () -> {
                configure.accept(plugin, new HashMap<>(Utils.entriesWithPrefix(source, prefix)));
                return plugin;
            });
        } catch (ClassNotFoundException e) {
            throw new ConnectException(
                    classKey + ": the class " + source.get(classKey) + " was not found. Install its plugin.");
        } catch (Exception e) {
            throw new ConnectException("Cannot configure " + classKey + ": " + e.getMessage(), e.getCause());
        }
    }

    /** Calls a plugin with its own class loader as the context class loader. */
    <T> T call(Object plugin, Supplier<T> function) {
        try (LoaderSwap swap = plugins.withClassLoader(plugin.getClass().getClassLoader())) {
            return function.get();
        }
    }

    @Override
    public void close() {
        created.forEach(plugin -> Utils.closeQuietly(plugin, "preview plugin"));
    }
}
