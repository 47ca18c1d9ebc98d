package io.riparium.connect.extension;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The documented keys of a replaced class, from the resources in /keys, whose README.md describes the format.
 * Any thread. No notice or error quotes a user's value, because it can hold a password. In each method,
 * {@code prefix} precedes the keys.
 */
record KeyTable(List<Row> rows) {
    /**
     * Marks a configuration that has the original's defaults. The replacement then also follows the original
     * where no key selects the behaviour.
     */
    static final String COMPATIBLE = "riparium.compatible";

    enum Action {
        SAME, SET, ONLY, REFUSED, UNUSED, OWN
    }

    /** An empty {@code defaultValue} means that there is none. */
    record Row(String key, String defaultValue, boolean isRequired, Action action, String target,
            String values, String hint) {
        static Row parse(String line) {
            String[] halves = line.split("  # ", 2), cells = halves[0].trim().split(" {2,}"),
                    words = cells[2].split(" ");
            Action action = Action.valueOf(words[0].toUpperCase(Locale.ROOT));
            String fallback = cells[1].matches("-|required") ? "" : cells[1];
            String values = cells.length > 3 ? cells[3]
                    : action == Action.ONLY ? Pattern.quote(fallback) : action == Action.REFUSED ? "" : ".*";
            String advice = halves.length > 1 ? halves[1]
                    : cells.length > 3 ? "Use " + values.replace("|", " or ") + "."
                            : action == Action.ONLY ? "Use " + fallback + "." : "";

            return new Row(cells[0], fallback, cells[1].equals("required"), action,
                    words.length > 1 ? words[1] : cells[0],
                    values, advice);
        }

        boolean covers(String name) {
            return key.endsWith("*") ? name.startsWith(key.substring(0, key.length() - 1)) : name.equals(key);
        }

        boolean supports(String value) {
            // Connect's forms send every key. An empty value differs from a default that is not empty,
            // though.
            return value.isEmpty() && (action != Action.ONLY || defaultValue.isEmpty())
                    || value.matches("(?is)" + values);
        }

        String targetOf(String name) {
            return key.endsWith("*") ? target.replace("*", name.substring(key.length() - 1)) : target;
        }
    }

    static KeyTable load(List<String> names) {
        List<Row> rows = new ArrayList<>();
        for (String name : names) {
            try (InputStream file = KeyTable.class.getResourceAsStream("/keys/" + name + ".txt")) {
                new String(file.readAllBytes(), UTF_8).lines()
                        .filter(line -> !line.isBlank() && !line.startsWith("#"))
                        .map(Row::parse).forEach(rows::add);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        return new KeyTable(rows);
    }

    Optional<Row> find(String name) {
        return rows.stream().filter(row -> row.covers(name)).findFirst();
    }

    /** Refuses each unsupported value, and names the keys that have no effect. */
    void check(Translation config, String prefix) {
        List<String> unused = new ArrayList<>();
        for (String name : config.keysUnder(prefix)) {
            find(name).filter(row -> config.has(prefix + name)).ifPresent(row -> {
                String value = config.get(prefix + name);
                if (!row.supports(value))
                    refuse(config, prefix + name, row.action == Action.REFUSED, row.hint);
                if (row.action == Action.UNUSED && !value.isEmpty()) unused.add(prefix + name);
            });
        }

        if (!unused.isEmpty())
            config.addNotice("These keys have no effect here: " + String.join(", ", unused) + ".");
    }

    static void refuse(Translation config, String key, boolean forAnyValue, String hint) {
        config.reject(key, ("Riparium's replacement for the original plugin does not support "
                + (forAnyValue ? key + ". Remove it. " : "this value of " + key + ". ") + hint).trim());
    }

    /** Copies the user's values to the replacement's keys. */
    void rename(Translation config, String prefix, Predicate<String> isWantedTarget) {
        for (String name : config.keysUnder(prefix)) {
            find(name).map(row -> row.targetOf(name)).filter(isWantedTarget)
                    .filter(target -> !config.get(prefix + name).isEmpty())
                    .ifPresent(target -> config.setIfMissing(prefix + target, config.get(prefix + name),
                            prefix + name + " was translated to " + prefix + target + "."));
        }
    }

    /** Adds the original's defaults where the replacement has others. Call this after {@link #rename}. */
    void addDefaults(Translation config, String prefix) {
        List<Row> missing = rows.stream().filter(row -> config.get(prefix + row.key).isEmpty()).toList();
        List<Row> added = missing.stream()
                .filter(row -> row.action == Action.SET && !row.defaultValue.isEmpty()
                        && !config.has(prefix + row.target))
                .toList();
        added.forEach(row -> config.set(prefix + row.target, row.defaultValue));
        config.set(prefix + COMPATIBLE, "true");

        notify(config, prefix, "Added the original's defaults", added);
        notify(config, prefix, "The original would fail without",
                missing.stream().filter(Row::isRequired).toList());
        notify(config, prefix, "These defaults of the original are not supported",
                missing.stream().filter(row -> !row.supports(row.defaultValue)).toList());
    }

    private static void notify(Translation config, String prefix, String text, List<Row> rows) {
        if (rows.isEmpty()) return;
        config.addNotice(text + ": " + String.join(", ", rows.stream()
                .map(row -> prefix + row.key + (row.defaultValue.isEmpty() ? "" : "=" + row.defaultValue))
                .toList()) + ".");
    }
}
