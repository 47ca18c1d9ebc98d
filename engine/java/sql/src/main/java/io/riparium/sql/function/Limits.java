package io.riparium.sql.function;

import io.riparium.sql.types.LimitExceededException;

/**
 * Bounds on the memory that one row can make a function use. Sizes are estimates of the serialized size, in
 * bytes.
 */
final class Limits {
    static final int MAX_RESULT_SIZE = 8 << 20;
    static final int MAX_GENERATED_ELEMENTS = 100_000;
    static final int MAX_STATE_ENTRIES = 1000;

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
}
