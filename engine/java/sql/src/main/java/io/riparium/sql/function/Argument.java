package io.riparium.sql.function;

import io.riparium.sql.types.SqlType;
import java.util.List;
import java.util.function.Function;

/** What is known about an argument of a call when the statement is compiled. */
public sealed interface Argument {
    /** An expression. The constant is its value if it is a literal, and otherwise null. */
    record Value(SqlType type, Object constant) implements Argument {}

    /**
     * A lambda. The compiler is called once with the types of the parameters, and returns the type of the
     * body. At run time the argument is a {@link Closure}.
     */
    record Lambda(int parameterCount, Function<List<SqlType>, SqlType> compiler) implements Argument {}
}
