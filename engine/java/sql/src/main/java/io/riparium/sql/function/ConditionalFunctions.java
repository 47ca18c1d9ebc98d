package io.riparium.sql.function;

/** Functions that choose one of their arguments. */
final class ConditionalFunctions {
    private ConditionalFunctions() {}

    static void declare(Declarations functions) {
        functions.scalar("AS_VALUE(key T) -> T", "Copies a key column into the record's value.",
                call -> call.get(0));
        functions.scalar("COALESCE(values T...) -> T", "Returns the first value that is not NULL.",
                ConditionalFunctions::coalesce).nullableFrom(0);
        functions.scalar("IFNULL(value T [, fallback T]) -> T",
                "Returns the value, or the fallback if it is NULL.",
                ConditionalFunctions::coalesce).nullableFrom(0);
        functions.scalar("NULLIF(value T, other T) -> T",
                "Returns NULL if both are equal, and otherwise the first.",
                call -> call.get(0).equals(call.get(1)) ? null : call.get(0)).nullableFrom(1);

        functions
                .scalar("GREATEST(values SCALAR...) -> SCALAR", "Returns the largest value that is not NULL.",
                        call -> ArrayFunctions.max(call, call.from(0)))
                .nullableFrom(0);
        functions.scalar("LEAST(values SCALAR...) -> SCALAR", "Returns the smallest value that is not NULL.",
                call -> ArrayFunctions.min(call, call.from(0))).nullableFrom(0);

        functions
                .scalar("ELT(n INT, values STRING...) -> STRING",
                        "Returns the nth value, from 1, or NULL if there is none.",
                        call -> call.integer(0) > 0 ? call.string(call.integer(0), null) : null)
                .nullableFrom(1);
        functions.scalar("FIELD(text STRING, values STRING...) -> INT",
                "Returns the position of the text among the values, from 1. It is 0 if the text is "
                        + "missing or NULL.",
                call -> call.get(0) == null ? 0 : call.from(1).indexOf(call.get(0)) + 1).nullableFrom(0);
    }

    private static Object coalesce(Call call) {
        for (Object value : call.values()) {
            if (value != null) {
                return value;
            }
        }
        return null;
    }
}
