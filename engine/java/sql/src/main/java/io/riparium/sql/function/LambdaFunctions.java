package io.riparium.sql.function;

import io.riparium.sql.types.RowBudget;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Functions that call a lambda for each element of an array or entry of a map. */
final class LambdaFunctions {
    private LambdaFunctions() {}

    static void declare(Declarations functions) {
        functions.scalar("TRANSFORM(array ARRAY<T>, function (T) => U) -> ARRAY<U>",
                "Applies a lambda to each element.", limited(LambdaFunctions::transformArray));
        functions.scalar("TRANSFORM(map MAP<K, V>, key (K, V) => T, value (K, V) => U) -> MAP<T, U>",
                "Computes a new key and value for each entry.", limited(LambdaFunctions::transformMap));

        functions.scalar("FILTER(array ARRAY<T>, condition (T) => BOOLEAN) -> ARRAY<T>",
                "Keeps the elements for which a lambda is true.", limited(LambdaFunctions::filterArray));
        functions.scalar("FILTER(map MAP<K, V>, condition (K, V) => BOOLEAN) -> MAP<K, V>",
                "Keeps the entries for which a lambda is true.", limited(LambdaFunctions::filterMap));

        functions.scalar("REDUCE(array ARRAY<T>, state S, function (S, T) => S) -> S",
                "Combines the elements into one value. A NULL array gives the initial state.",
                limited(LambdaFunctions::reduce)).nullableFrom(0);
        functions.scalar("REDUCE(map MAP<K, V>, state S, function (S, K, V) => S) -> S",
                "Combines the entries into one value. A NULL map gives the initial state.",
                limited(LambdaFunctions::reduce)).nullableFrom(0);
    }

    private static Function<Call, Object> limited(Function<Call, Object> body) {
        return call -> RowBudget.current().loop(() -> body.apply(call));
    }

    private static Object transformArray(Call call) {
        List<Object> result = new ArrayList<>();
        long size = 0;
        for (Object element : call.list(0)) {
            Object value = call.lambda(1).call(element);
            size = Limits.checkSize(size + RowBudget.sizeOf(value));
            result.add(value);
        }
        return result;
    }

    private static Object transformMap(Call call) {
        Map<Object, Object> result = new LinkedHashMap<>();
        long size = 0;
        for (Map.Entry<?, ?> entry : call.map(0).entrySet()) {
            Object key = call.lambda(1).call(entry.getKey(), entry.getValue());
            Object value = call.lambda(2).call(entry.getKey(), entry.getValue());
            if (key == null || result.containsKey(key)) {
                throw new IllegalArgumentException("The new keys of a map must be distinct and not NULL.");
            }

            size = Limits.checkSize(size + RowBudget.sizeOf(key) + RowBudget.sizeOf(value));
            result.put(key, value);
        }

        return result;
    }

    private static Object filterArray(Call call) {
        List<Object> result = new ArrayList<>(call.list(0));
        result.removeIf(element -> !Boolean.TRUE.equals(call.lambda(1).call(element)));
        return result;
    }

    private static Object filterMap(Call call) {
        Map<Object, Object> result = new LinkedHashMap<>(call.map(0));
        result.entrySet().removeIf(
                entry -> !Boolean.TRUE.equals(call.lambda(1).call(entry.getKey(), entry.getValue())));
        return result;
    }

    private static Object reduce(Call call) {
        Object state = call.get(1);
        if (state == null) {
            return null;
        }

        if (call.get(0) instanceof List<?> array) {
            for (Object element : array) {
                state = call.lambda(2).call(state, element);
            }
        } else if (call.get(0) instanceof Map<?, ?> map) {
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                state = call.lambda(2).call(state, entry.getKey(), entry.getValue());
            }
        }
        return state;
    }
}
