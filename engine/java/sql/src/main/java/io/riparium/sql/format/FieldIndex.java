package io.riparium.sql.format;

import io.riparium.sql.types.Column;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Finds a field by name: the one with exactly that name, or else the first that differs only in case.
 * Immutable.
 */
final class FieldIndex {
    private final Map<String, Integer> indexes = new HashMap<>();
    private final Map<String, Integer> foldedIndexes = new HashMap<>();

    FieldIndex(List<Column> fields) {
        for (int i = 0; i < fields.size(); i++) {
            indexes.put(fields.get(i).name(), i);
            foldedIndexes.putIfAbsent(fold(fields.get(i).name()), i);
        }
        // Most data has lower-case names, which are then found in one step.
        foldedIndexes.forEach((name, index) -> indexes.putIfAbsent(name.toLowerCase(Locale.ROOT), index));
    }

    static String fold(String name) {
        return name.toUpperCase(Locale.ROOT);
    }

    /** Returns inferred columns with upper-case names, except for those that would then be equal. */
    static List<Column> foldNames(List<Column> columns) {
        Map<String, Long> uses =
                columns.stream().collect(Collectors.groupingBy(c -> fold(c.name()), Collectors.counting()));
        return columns.stream()
                .map(c -> uses.get(fold(c.name())) > 1 ? c : new Column(fold(c.name()), c.type())).toList();
    }

    /** Returns -1 for an unknown name. */
    int find(String name) {
        Integer index = indexes.get(name);
        return index != null ? index : foldedIndexes.getOrDefault(fold(name), -1);
    }
}
