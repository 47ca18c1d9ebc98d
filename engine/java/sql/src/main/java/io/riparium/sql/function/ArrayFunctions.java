package io.riparium.sql.function;

import io.riparium.sql.types.Casts;
import io.riparium.sql.types.SqlType.ArrayOf;
import io.riparium.sql.types.SqlType.Primitive;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Functions on arrays. */
final class ArrayFunctions {
    private ArrayFunctions() {}

    static void declare(Declarations functions) {
        functions
                .scalar("ARRAY_LENGTH(array ARRAY<T>) -> INT", "Returns the number of elements.",
                        call -> call.list(0).size())
                .inConstantTime();
        functions.scalar("ARRAY_CONTAINS(array ARRAY<T>, value T) -> BOOLEAN",
                "Tests whether an element equals the value, which may be NULL. A NULL array gives false.",
                call -> orEmpty(call.list(0)).stream().anyMatch(Predicate.isEqual(call.get(1))))
                .nullableFrom(0);
        functions.scalar("ARRAY_JOIN(array ARRAY<SCALAR> [, delimiter STRING]) -> STRING",
                "Joins the elements, with commas by default. A NULL element is written as null, and a NULL "
                        + "delimiter is empty.",
                ArrayFunctions::join).nullableFrom(1);
        functions.scalar("ARRAY_CONCAT(first ARRAY<T>, second ARRAY<T>) -> ARRAY<T>",
                "Appends the second array to the first. The result is NULL only if both are.",
                call -> call.get(0) == null ? call.get(1) : concat(call.list(0), orEmpty(call.list(1))))
                .nullableFrom(0);

        functions.scalar("ARRAY_MAX(array ARRAY<SCALAR>) -> SCALAR",
                "Returns the largest element that is not NULL.",
                call -> max(call, call.list(0)));
        functions.scalar("ARRAY_MIN(array ARRAY<SCALAR>) -> SCALAR",
                "Returns the smallest element that is not NULL.",
                call -> min(call, call.list(0)));
        functions.scalar("ARRAY_REMOVE(array ARRAY<T>, value T) -> ARRAY<T>",
                "Removes the elements that equal the value, which may be NULL.",
                call -> call.list(0).stream().filter(element -> !Objects.equals(element, call.get(1)))
                        .toList())
                .nullableFrom(1);
        functions.scalar("ARRAY_SORT(array ARRAY<SCALAR> [, direction STRING]) -> ARRAY<SCALAR>",
                "Sorts in the direction 'ASC' (the default) or 'DESC'. NULL elements come last.",
                ArrayFunctions::sort);
        functions.scalar("SLICE(array ARRAY<T>, from INT, to INT) -> ARRAY<T>",
                "Returns the elements between two positions, inclusive and from 1, or NULL if they are "
                        + "out of range.",
                call -> slice(call.list(0), call.integer(1), call.integer(2)));

        functions.scalar("GENERATE_SERIES(start INT, end INT [, step INT]) -> ARRAY<INT>",
                "Returns the numbers from start to end, inclusive. The default step is 1 or -1.",
                call -> series(call).map(Long::intValue).toList());
        functions.scalar("GENERATE_SERIES(start BIGINT, end BIGINT [, step BIGINT]) -> ARRAY<BIGINT>",
                "Does the same with BIGINT.", call -> series(call).toList());

        declareSets(functions);
    }

    private static void declareSets(Declarations functions) {
        functions.scalar("ARRAY_DISTINCT(array ARRAY<T>) -> ARRAY<T>",
                "Removes duplicates, and keeps the order.",
                call -> distinct(call.list(0)));
        functions.scalar("ARRAY_UNION(first ARRAY<T>, second ARRAY<T>) -> ARRAY<T>",
                "Returns the distinct elements that are in either array.",
                call -> distinct(concat(call.list(0), call.list(1))));
        functions.scalar("ARRAY_INTERSECT(first ARRAY<T>, second ARRAY<T>) -> ARRAY<T>",
                "Returns the distinct elements that are in both arrays.",
                call -> call.list(0).stream().filter(new HashSet<Object>(call.list(1))::remove).toList());
        functions.scalar("ARRAY_EXCEPT(first ARRAY<T>, second ARRAY<T>) -> ARRAY<T>",
                "Returns the distinct elements that are only in the first array.",
                call -> call.list(0).stream().filter(new HashSet<Object>(call.list(1))::add).toList());
    }

    static Object max(Call call, List<?> values) {
        return values.stream().filter(Objects::nonNull).max(call.binding().order()).orElse(null);
    }

    static Object min(Call call, List<?> values) {
        return values.stream().filter(Objects::nonNull).min(call.binding().order()).orElse(null);
    }

    /** Returns a new list, which the caller may change. */
    static List<Object> concat(List<?> first, List<?> second) {
        List<Object> result = new ArrayList<>(first);
        result.addAll(second);
        return result;
    }

    static List<Object> distinct(List<?> values) {
        return new ArrayList<>(new LinkedHashSet<Object>(values));
    }

    private static List<?> orEmpty(List<?> array) {
        return array == null ? List.of() : array;
    }

    private static Object join(Call call) {
        UnaryOperator<Object> toText =
                Casts.converter(((ArrayOf) call.binding().type(0)).element(), Primitive.STRING);
        List<Object> texts = call.list(0).stream()
                .map(element -> element == null ? "null" : toText.apply(element)).toList();
        return StringFunctions.join(Objects.toString(call.string(1, ","), ""), texts);
    }

    private static Object sort(Call call) {
        Comparator<Object> ascending = call.binding().order();
        Comparator<Object> order = switch (call.string(1, "ASC").toUpperCase(Locale.ROOT)) {
            case "ASC", "ASCENDING" -> ascending;
            case "DESC", "DESCENDING" -> ascending.reversed();
            default -> throw new IllegalArgumentException("The direction must be 'ASC' or 'DESC'.");
        };
        return call.list(0).stream().sorted(Comparator.nullsLast(order)).toList();
    }

    private static List<?> slice(List<?> array, int from, int to) {
        return from < 1 || to > array.size() || from - 1 > to ? null : array.subList(from - 1, to);
    }

    private static Stream<Long> series(Call call) {
        long start = call.bigint(0);
        long distance = Math.subtractExact(call.bigint(1), start);
        long defaultStep = distance < 0 ? -1 : 1;
        long step = call.has(2) ? call.bigint(2) : defaultStep;

        if (step == 0 || Long.signum(distance) == -Long.signum(step)) {
            throw new IllegalArgumentException(
                    "The step " + step + " does not lead from the start to the end.");
        }
        Limits.checkElements(Math.floor((double) distance / step) + 1);
        return Stream.iterate(start, value -> value + step).limit(distance / step + 1);
    }
}
