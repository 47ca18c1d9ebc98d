package io.riparium.sql.function;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * The converted arguments of one evaluation of a scalar or table function. A fallback replaces an omitted
 * argument.
 */
record Call(Binding binding, Object[] values) {
    boolean has(int index) {
        return index < values.length;
    }

    Object get(int index) {
        return values[index];
    }

    <T> T get(int index, Class<T> type) {
        return type.cast(values[index]);
    }

    /** The arguments from this index on. */
    List<Object> from(int index) {
        return Arrays.asList(values).subList(index, values.length);
    }

    String string(int index) {
        return (String) values[index];
    }

    String string(int index, String fallback) {
        return has(index) ? string(index) : fallback;
    }

    int integer(int index) {
        return (Integer) values[index];
    }

    int integer(int index, int fallback) {
        return has(index) ? integer(index) : fallback;
    }

    long bigint(int index) {
        return ((Number) values[index]).longValue();
    }

    double number(int index) {
        return ((Number) values[index]).doubleValue();
    }

    byte[] bytes(int index) {
        ByteBuffer buffer = ((ByteBuffer) values[index]).duplicate();
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }

    List<?> list(int index) {
        return (List<?>) values[index];
    }

    Map<?, ?> map(int index) {
        return (Map<?, ?>) values[index];
    }

    Closure lambda(int index) {
        return (Closure) values[index];
    }
}
