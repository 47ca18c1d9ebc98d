package io.riparium.sql.function;

import io.riparium.sql.types.SqlType;
import java.util.List;
import java.util.function.Function;

/** A bound function that makes any number of rows from one. The type is that of one result. Any thread. */
public record TableFunction(SqlType type, Function<Object[], Object> body) {
    /**
     * Never returns null. May overwrite the array. Throws a RuntimeException for a value that it cannot
     * process.
     */
    public List<?> apply(Object[] arguments) {
        return body.apply(arguments) instanceof List<?> rows ? rows : List.of();
    }
}
