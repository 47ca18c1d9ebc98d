package io.riparium.sql.function;

import io.riparium.sql.types.Column;
import io.riparium.sql.types.SqlType;
import io.riparium.sql.types.SqlType.ArrayOf;
import io.riparium.sql.types.SqlType.MapOf;
import io.riparium.sql.types.SqlType.Struct;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Functions on maps. */
final class MapFunctions {
    private MapFunctions() {}

    static void declare(Declarations functions) {
        functions.scalar("MAP_KEYS(map MAP<K, V>) -> ARRAY<K>", "Returns the keys.",
                call -> new ArrayList<Object>(call.map(0).keySet()));
        functions.scalar("MAP_VALUES(map MAP<K, V>) -> ARRAY<V>",
                "Returns the values, in the order of MAP_KEYS.",
                call -> new ArrayList<Object>(call.map(0).values()));
        functions.scalar("MAP_UNION(first MAP<K, V>, second MAP<K, V>) -> MAP<K, V>",
                "Merges two maps. The second overrides the first. The result is NULL only if both are.",
                MapFunctions::union).nullableFrom(0);

        functions.scalar("AS_MAP(keys ARRAY<K>, values ARRAY<V>) -> MAP<K, V>",
                "Pairs keys with values, up to the end of the shorter array. It skips NULL keys.",
                call -> zip(call.list(0), call.list(1)));
        functions.scalar("ENTRIES(map MAP<SCALAR, V>, sorted BOOLEAN) -> ARRAY<STRUCT>",
                "Returns the entries as structs with the fields K and V, optionally sorted by key.",
                MapFunctions::entries).returning(MapFunctions::entriesType);
    }

    private static Object union(Call call) {
        if (call.get(0) == null) {
            return call.get(1);
        }
        Map<Object, Object> result = new LinkedHashMap<>(call.map(0));
        if (call.get(1) != null) {
            result.putAll(call.map(1));
        }
        return result;
    }

    private static Object zip(List<?> keys, List<?> values) {
        Map<Object, Object> result = new LinkedHashMap<>();
        for (int i = 0; i < Math.min(keys.size(), values.size()); i++) {
            result.put(keys.get(i), values.get(i));
        }
        result.remove(null);
        return result;
    }

    private static SqlType entriesType(Binding binding) {
        MapOf map = (MapOf) binding.type(0);
        return new ArrayOf(new Struct(List.of(new Column("K", map.key()), new Column("V", map.value()))));
    }

    private static Object entries(Call call) {
        List<List<Object>> entries = new ArrayList<>();
        call.map(0).forEach((key, value) -> entries.add(Arrays.asList(key, value)));
        if (call.get(1, Boolean.class)) {
            entries.sort(Comparator.comparing(entry -> entry.get(0), call.binding().order()));
        }
        return entries;
    }
}
