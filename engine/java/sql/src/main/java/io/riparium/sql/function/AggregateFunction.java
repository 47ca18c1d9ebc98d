package io.riparium.sql.function;

import io.riparium.sql.types.SqlType;

/**
 * An aggregate that is bound to the types of its arguments. Any thread.
 *
 * <p>A state is an immutable value of {@link #stateType()}, and may be null. The arguments are the values of
 * all arguments of the call, constants included. Only {@link #result} throws, such as for a sum that
 * overflows its type.
 */
public interface AggregateFunction {
    SqlType type();

    SqlType stateType();

    /** Returns the state of a group without rows. */
    Object init();

    /** The sequence is the record's offset. It orders the rows of sessions that are merged later. */
    Object add(Object state, Object[] arguments, long sequence);

    /** Combines the states of two session windows. */
    Object merge(Object first, Object second);

    /** Whether the function can aggregate a table, which needs {@link #retract}. */
    default boolean canRetract() {
        return false;
    }

    /** Removes a row that was added before. */
    default Object retract(Object state, Object[] arguments) {
        throw new UnsupportedOperationException("This function cannot aggregate a table.");
    }

    Object result(Object state);
}
