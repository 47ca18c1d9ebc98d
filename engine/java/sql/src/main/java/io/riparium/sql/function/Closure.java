package io.riparium.sql.function;

/** The run-time value of a lambda argument. */
@FunctionalInterface
public interface Closure {
    Object call(Object... parameters);
}
