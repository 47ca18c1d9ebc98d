package io.riparium.connect.extension;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A connector configuration and the changes made to it, recorded so that they can be undone. One thread. */
final class Translation {
    static final String NOTICES = "riparium.notices";
    static final String ADDED = "riparium.added";
    static final String ORIGINAL_PREFIX = "riparium.original.";

    private final Map<String, String> original;
    private final Map<String, String> current;
    private final Set<String> notices = new LinkedHashSet<>();
    private final Map<String, String> errors = new TreeMap<>();

    Translation(Map<String, String> config) {
        original = config;
        current = new TreeMap<>(config);
    }

    /** Splits a comma-separated list, which may be null. */
    static List<String> split(String list) {
        return list == null ? List.of()
                : Stream.of(list.split(",")).map(String::trim).filter(item -> !item.isEmpty()).toList();
    }

    /**
     * Returns the user's own settings in {@code edited}, a copy of the translated configuration {@code
     * stored}.
     */
    static Map<String, String> undo(Map<String, String> edited, Map<String, String> stored) {
        Map<String, String> config = new TreeMap<>(edited);
        split(edited.get(ADDED)).forEach(key -> config.remove(key, stored.get(key)));
        edited.forEach((key, value) -> {
            if (key.startsWith(ORIGINAL_PREFIX)) {
                String replaced = key.substring(ORIGINAL_PREFIX.length());
                config.replace(replaced, stored.get(replaced), value);
                config.remove(key);
            }
        });

        config.remove(ADDED);
        config.remove(NOTICES);
        return config;
    }

    /** Returns the trimmed value, which is empty if the key is missing. */
    String get(String key) {
        return Objects.requireNonNullElse(current.get(key), "").trim();
    }

    /** Returns whether the key has a value, which can be empty. */
    boolean has(String key) {
        return current.get(key) != null;
    }

    /** Returns the keys that start with the prefix, without it. */
    List<String> keysUnder(String prefix) {
        return current.keySet().stream().filter(key -> key.startsWith(prefix))
                .map(key -> key.substring(prefix.length()))
                .toList();
    }

    /** The caller must add a notice. */
    void set(String key, String value) {
        current.put(key, value);
    }

    void set(String key, String value, String notice) {
        set(key, value);
        notices.add(notice);
    }

    void setIfMissing(String key, String value, String notice) {
        if (!current.containsKey(key)) {
            set(key, value, notice);
        }
    }

    void addNotice(String notice) {
        notices.add(notice);
    }

    void reject(String key, String error) {
        errors.put(key, error);
    }

    List<String> notices() {
        return List.copyOf(notices);
    }

    /** Returns the error of each rejected key. */
    Map<String, String> errors() {
        return errors;
    }

    /** Returns the configuration to store, which equals the original if nothing was changed. */
    Map<String, String> config() {
        Map<String, String> config = new TreeMap<>(current);
        current.forEach((key, value) -> {
            if (!original.containsKey(key)) {
                config.merge(ADDED, key, (list, item) -> list + "," + item);
            } else if (!Objects.equals(value, original.get(key))) {
                config.put(ORIGINAL_PREFIX + key, original.get(key));
            }
        });

        if (!notices.isEmpty()) {
            config.put(NOTICES, String.join("\n", notices));
        }
        return config;
    }
}
