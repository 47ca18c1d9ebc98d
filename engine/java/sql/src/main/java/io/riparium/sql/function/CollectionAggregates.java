package io.riparium.sql.function;

import io.riparium.sql.types.Column;
import io.riparium.sql.types.SqlType.ArrayOf;
import io.riparium.sql.types.SqlType.Struct;
import io.riparium.sql.types.SqlType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Aggregates that keep values of their rows. Each keeps only as many as {@link Limits} allows. */
final class CollectionAggregates {
    private CollectionAggregates() {}

    static AggregateFunction list(Binding binding) {
        return collect(binding, binding.functionConfig().collectListLimit(), UnaryOperator.identity())
                .withRetraction((state, row) -> {
                    List<Object> values = new ArrayList<>((List<?>) state);
                    int index = values.lastIndexOf(element(row, 0));
                    if (index >= 0) {
                        values.remove(index);
                    }

                    return values;
                });
    }

    static AggregateFunction set(Binding binding) {
        return collect(binding, binding.functionConfig().collectSetLimit(), ArrayFunctions::distinct);
    }

    static AggregateFunction top(Binding binding, boolean distinct) {
        int columns = binding.count() - 1;
        int k = count(binding, columns);
        Comparator<Object> order =
                Comparator.comparing(entry -> columns == 1 ? entry : element(entry, 0), binding.order());

        MergingAggregate.RowState rowState = (row, sequence) -> {
            Object entry = columns == 1 ? row[0] : Arrays.asList(Arrays.copyOf(row, columns));
            return row[0] == null ? null : List.of(entry);
        };

        return MergingAggregate.of(binding.resultType(), List.of(), rowState, (first, second) -> {
            List<Object> entries = concat(first, second);
            entries.sort(order.reversed());
            return truncate(distinct ? ArrayFunctions.distinct(entries) : entries, k);
        });
    }

    static SqlType topRowsType(Binding binding) {
        List<Column> fields = new ArrayList<>();
        for (int i = 0; i < binding.count() - 1; i++) {
            fields.add(new Column(i == 0 ? "sort_col" : "col" + (i - 1), binding.type(i)));
        }
        return new ArrayOf(new Struct(fields));
    }

    static AggregateFunction byOffset(Binding binding, boolean latest, boolean array) {
        int flag = array ? 2 : 1;
        boolean ignoreNulls = binding.count() <= flag || (Boolean) binding.constant(flag);
        return new OffsetAggregate(binding.type(0), latest, array, array ? count(binding, 1) : 1,
                ignoreNulls);
    }

    static AggregateFunction histogram(Binding binding) {
        return MergingAggregate
                .of(binding.resultType(), Map.of(),
                        (row, sequence) -> row[0] == null ? null : Map.of(row[0], 1L),
                        (first, second) -> addCounts(first, second, 1))
                .withRetraction((state, row) -> addCounts(state, row, -1));
    }

    static List<Object> concat(Object first, Object second) {
        return ArrayFunctions.concat((List<?>) first, (List<?>) second);
    }

    static List<Object> truncate(List<Object> entries, int maxEntries) {
        return entries.subList(0, Math.min(entries.size(), maxEntries));
    }

    static Object element(Object list, int index) {
        return ((List<?>) list).get(index);
    }

    private static MergingAggregate collect(Binding binding, int limit, UnaryOperator<List<Object>> filter) {
        return MergingAggregate.of(binding.resultType(), List.of(),
                (row, sequence) -> Collections.singletonList(row[0]),
                (first, second) -> truncate(filter.apply(concat(first, second)), limit));
    }

    private static Object addCounts(Object state, Object other, int sign) {
        Map<Object, Object> counts = new LinkedHashMap<>((Map<?, ?>) state);
        ((Map<?, ?>) other).forEach(
                (key, count) -> counts.put(key, (Long) counts.getOrDefault(key, 0L) + sign * (Long) count));
        counts.values().removeIf(count -> (Long) count <= 0);
        if (counts.size() > Limits.MAX_STATE_ENTRIES) {
            List<Object> keys = new ArrayList<>(counts.keySet());
            keys.subList(Limits.MAX_STATE_ENTRIES, keys.size())
                    .forEach(counts::remove);
        }
        return counts;
    }

    private static int count(Binding binding, int index) {
        int count = (Integer) binding.constant(index);
        if (count < 1 || count > Limits.MAX_STATE_ENTRIES) {
            throw binding.invalid(index, "It must be between 1 and " + Limits.MAX_STATE_ENTRIES + ".");
        }
        return count;
    }
}
