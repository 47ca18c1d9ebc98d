package io.riparium.sql.function;

import io.riparium.sql.types.SqlType;
import java.util.function.Function;

/**
 * A function that is bound to the types of its arguments. It widens them and handles NULL itself. Any thread.
 */
public record ScalarFunction(SqlType type, Function<Object[], Object> body) {
    /** May overwrite the array. Throws a RuntimeException for a value that the function cannot process. */
    public Object apply(Object[] arguments) {
        return body.apply(arguments);
    }
}
