package io.riparium.connect.jdbc;

import io.riparium.connect.common.Settings;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Selects a mode's columns: for each table by the entries REGEX:[A|B] of {@code key}, or for all by {@code
 * plainKey}.
 */
record ColumnMapping(String key, String plainKey) {
    static final ColumnMapping INCREMENTING =
            new ColumnMapping("incrementing.column.mapping", "incrementing.column.name");
    static final ColumnMapping TIMESTAMP =
            new ColumnMapping("timestamp.columns.mapping", "timestamp.column.name");
    static final List<ColumnMapping> ALL = List.of(INCREMENTING, TIMESTAMP);

    boolean isInvalid(Settings settings) {
        if (!settings.has(key)) return false;

        try {
            for (String entry : settings.getList(key)) {
                if (!entry.matches(".+:[^:]+")) return true;
                pattern(entry);
            }
            return settings.has(plainKey) || settings.has("query");
        } catch (PatternSyntaxException e) {
            return true;
        }
    }

    /** Without any setting, the result is one empty name. */
    List<String> columns(Settings settings, Relation relation) {
        if (!settings.has(key)) return List.of(settings.raw(plainKey, "").trim().split("\\s*,\\s*"));

        List<String> entries = settings.getList(key).stream()
                .filter(entry -> pattern(entry).matcher(relation.partition().get("table")).matches())
                .toList();
        if (entries.size() != 1) {
            throw new ConnectException(
                    "Cannot read " + relation.label() + ": " + entries.size() + " entries of " + key
                            + " match it. Make exactly one match.");
        }

        String names = entries.get(0).substring(entries.get(0).lastIndexOf(':') + 1);
        return List.of(names.replaceAll("^\\s*\\[|]$", "").trim().split("\\s*\\|\\s*"));
    }

    private static Pattern pattern(String entry) {
        return Pattern.compile(entry.substring(0, entry.lastIndexOf(':')));
    }
}
