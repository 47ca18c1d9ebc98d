package io.riparium.sql.function;

import io.riparium.sql.types.LimitExceededException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;

/**
 * Bounds on the memory that one row can make a function use. Sizes are estimates of the serialized size, in
 * bytes.
 */
final class Limits {
    static final int MAX_RESULT_SIZE = 8 << 20;
    static final int MAX_GENERATED_ELEMENTS = 100_000;
    static final int MAX_STATE_ENTRIES = 1000;
    /** The states of all aggregates of a group share one changelog record, which holds 1 MiB by default. */
    static final int MAX_STATE_SIZE = 256 << 10;

    private static final int VALUE_OVERHEAD = 8;

    private Limits() {}

    /** Returns the size, or throws LimitExceededException if a result cannot have it. */
    static long checkSize(long size) {
        if (size > MAX_RESULT_SIZE) {
            throw new LimitExceededException(
                    "The result is larger than " + (MAX_RESULT_SIZE >> 20) + " MiB.");
        }
        return size;
    }

    static void checkElements(double count) {
        if (count > MAX_GENERATED_ELEMENTS) {
            throw new LimitExceededException(
                    "The result has more than " + MAX_GENERATED_ELEMENTS + " elements.");
        }
    }

    /**
     * Returns how many of the first entries fit into an aggregate's state. The first one is kept whatever its
     * size.
     */
    static int entriesThatFit(Collection<?> entries, int maxEntries) {
        int count = 0;
        long size = 0;
        for (Object entry : entries) {
            size += storedSize(entry);
            if (count == maxEntries || (count > 0 && size > MAX_STATE_SIZE)) {
                break;
            }
            count++;
        }

        return count;
    }

    /** Unlike RowBudget, it counts the bytes of UTF-8, because the state must fit into a record. */
    private static long storedSize(Object value) {
        long size = VALUE_OVERHEAD;
        if (value instanceof String text) {
            size += text.getBytes(StandardCharsets.UTF_8).length;
        } else if (value instanceof Number) {
            size += value instanceof BigDecimal decimal ? decimal.precision() : 0;
        } else if (value instanceof ByteBuffer bytes) {
            size += bytes.remaining();
        } else if (value instanceof Collection<?> elements) {
            for (Object element : elements) {
                size += storedSize(element);
            }
        } else if (value instanceof Map<?, ?> map) {
            size += storedSize(map.keySet()) + storedSize(map.values());
        }

        return size;
    }
}
