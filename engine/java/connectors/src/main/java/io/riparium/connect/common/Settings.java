package io.riparium.connect.common;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.types.Password;

/** A validated configuration. It is never logged, because a URL can contain a password. */
public final class Settings extends AbstractConfig {
    static final String VERSION = "1.0.0";
    private static final String TASK_ID = "riparium.task.id";
    private static final String TASK_COUNT = "riparium.task.count";

    Settings(ConfigDef definition, Map<String, String> config) {
        super(definition, config, false);
    }

    /** Returns whether the value is not empty. */
    public boolean has(String key) {
        Object value = get(key);
        if (value instanceof Password password) return !password.value().isEmpty();
        return value != null && !value.equals("") && !value.equals(List.of());
    }

    /** Returns a choice in lower case, and without its package if it is a class name. */
    public String choice(String key) {
        String value = getString(key);
        return value.substring(value.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
    }

    public boolean is(String key, String choice) {
        return choice(key).equalsIgnoreCase(choice);
    }

    public String secret(String key) {
        return has(key) ? getPassword(key).value() : "";
    }

    /** Returns a value with its white space, which ConfigDef would trim. The key need not be declared. */
    public String raw(String key, String fallback) {
        return Objects.toString(originals().get(key), fallback);
    }

    /**
     * Returns whether the connector replaces another vendor's class, and must follow it. See the extension's
     * KeyTable.
     */
    public boolean isCompatible() {
        return originals().containsKey("riparium.compatible");
    }

    /** Returns true in exactly one task of the connector. */
    public boolean isAssigned(String name) {
        return Math.floorMod(name.hashCode(), Integer.parseInt(raw(TASK_COUNT, "1"))) == taskId();
    }

    int taskId() {
        return Integer.parseInt(raw(TASK_ID, "0"));
    }

    List<Map<String, String>> taskConfigs(int count) {
        return IntStream.range(0, count).mapToObj(id -> {
            Map<String, String> config = new HashMap<>(originalsStrings());
            config.put(TASK_ID, Integer.toString(id));
            config.put(TASK_COUNT, Integer.toString(count));
            return config;
        }).toList();
    }
}
