package io.riparium.connect.common;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.source.SourceConnector;

/**
 * A source connector whose tasks all get its configuration, and divide the work by {@link
 * Settings#isAssigned}.
 */
public abstract class BaseSourceConnector extends SourceConnector {
    private final Options options;
    private final Class<? extends Task> taskClass;
    private Settings settings;

    protected BaseSourceConnector(Options options, Class<? extends Task> taskClass) {
        this.options = options;
        this.taskClass = taskClass;
    }

    @Override
    public String version() {
        return Settings.VERSION;
    }

    @Override
    public ConfigDef config() {
        return options.definition();
    }

    @Override
    public Config validate(Map<String, String> config) {
        return options.validate(config);
    }

    @Override
    public void start(Map<String, String> config) {
        settings = options.parse(config);
    }

    @Override
    public Class<? extends Task> taskClass() {
        return taskClass;
    }

    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        return settings.taskConfigs(maxTasks);
    }

    /** Tasks read their positions only from Connect's offsets, so users can edit and reset them (KIP-875). */
    @Override
    public boolean alterOffsets(Map<String, String> config, Map<Map<String, ?>, Map<String, ?>> offsets) {
        return true;
    }

    @Override
    public void stop() {}
}
