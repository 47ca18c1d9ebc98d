package io.riparium.sql.format;

/**
 * Limits the values in one record. Without it, each empty object in an array could become a struct with many
 * fields.
 */
final class ValueBudget {
    private static final int MAX_VALUES = 1_000_000;
    private int values;

    void spend(int count) {
        values += count;
        if (values > MAX_VALUES) {
            throw new FormatException("The record has more than " + MAX_VALUES + " values.");
        }
    }
}
