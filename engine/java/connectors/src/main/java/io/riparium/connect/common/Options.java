package io.riparium.connect.common;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigValue;

/** Declares a connector's configuration: its keys in form order, and rules across keys. */
public final class Options {
    /** The default of a key that must be set. */
    public static final Object REQUIRED = ConfigDef.NO_DEFAULT_VALUE;

    private record Rule(String key, Predicate<Settings> isViolated, String message) {}

    private record Choices(List<Object> values) implements ConfigDef.Recommender {
        @Override
        public List<Object> validValues(String name, Map<String, Object> config) {
            return values;
        }

        @Override
        public boolean visible(String name, Map<String, Object> config) {
            return true;
        }
    }

    private final ConfigDef definition = new ConfigDef();
    private final List<Rule> rules = new ArrayList<>();
    private String group;
    private Importance importance;

    /** Starts a group of keys that most users set. */
    public Options group(String name) {
        group = name;
        importance = Importance.HIGH;
        return this;
    }

    /** Gives the remaining keys of the group low importance. */
    public Options advanced() {
        importance = Importance.LOW;
        return this;
    }

    public Options with(Consumer<Options> sharedKeys) {
        sharedKeys.accept(this);
        return this;
    }

    public Options text(String key, Object fallback, String label, String help) {
        return define(key, Type.STRING, fallback, null, null, label, help);
    }

    /** Declares text that is valid if it is empty or if {@code parser} throws no IllegalArgumentException. */
    public Options text(String key, Object fallback, String label, String help, Consumer<String> parser) {
        return define(key, Type.STRING, fallback, (name, value) -> {
            try {
                if (value instanceof String text && !text.isEmpty()) parser.accept(text);
            } catch (IllegalArgumentException e) {
                throw new ConfigException("Invalid " + name + ": " + e.getMessage());
            }
        }, null, label, help);
    }

    public Options list(String key, Object fallback, String label, String help) {
        return define(key, Type.LIST, fallback, null, null, label, help);
    }

    public Options password(String key, Object fallback, String label, String help) {
        return define(key, Type.PASSWORD, fallback, null, null, label, help);
    }

    public Options flag(String key, boolean fallback, String label, String help) {
        return define(key, Type.BOOLEAN, fallback, null, null, label, help);
    }

    public Options integer(String key, Object fallback, int min, String label, String help) {
        return define(key, Type.INT, fallback, ConfigDef.Range.atLeast(min), null, label, help);
    }

    public Options millis(String key, long fallback, long min, String label, String help) {
        // A time plus this value cannot overflow.
        var range = ConfigDef.Range.between(min, Long.MAX_VALUE / 2);
        return define(key, Type.LONG, fallback, range, null, label + " (ms)", help);
    }

    /** Declares a case-insensitive choice whose default is the first value. */
    public Options choice(String key, String label, String help, String... values) {
        return define(key, Type.STRING, values[0], ConfigDef.CaseInsensitiveValidString.in(values),
                new Choices(List.of((Object[]) values)), label, help);
    }

    /** Reports {@code message} at {@code key}. Rules run only when each key is valid by itself. */
    public Options rejectIf(String key, Predicate<Settings> isViolated, String message) {
        rules.add(new Rule(key, isViolated, message));
        return this;
    }

    public ConfigDef definition() {
        return new ConfigDef(definition);
    }

    public Config validate(Map<String, String> given) {
        Map<String, String> config = withoutNulls(given);
        Map<String, ConfigValue> values = new LinkedHashMap<>(definition.validateAll(config));

        if (values.values().stream().allMatch(value -> value.errorMessages().isEmpty())) {
            Settings settings = new Settings(definition, config);
            for (Rule rule : rules) {
                if (rule.isViolated.test(settings)) values.get(rule.key).addErrorMessage(rule.message);
            }
        }

        return new Config(new ArrayList<>(values.values()));
    }

    /** Throws ConfigException for the first error. */
    public Settings parse(Map<String, String> config) {
        for (ConfigValue value : validate(config).configValues()) {
            if (!value.errorMessages().isEmpty()) throw new ConfigException(value.errorMessages().get(0));
        }
        return new Settings(definition, withoutNulls(config));
    }

    private static Map<String, String> withoutNulls(Map<String, String> config) {
        Map<String, String> result = new HashMap<>(config);
        result.values().removeIf(Objects::isNull);
        return result;
    }

    private Options define(String key, Type type, Object fallback, ConfigDef.Validator validator,
            Choices choices,
            String label, String help) {
        definition.define(key, type, fallback, validator, importance, help, group, definition.names().size(),
                ConfigDef.Width.MEDIUM, label, choices);
        return fallback == REQUIRED ? rejectIf(key, settings -> !settings.has(key), "Set " + key + ".")
                : this;
    }
}
