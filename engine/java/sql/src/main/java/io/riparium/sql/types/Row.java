package io.riparium.sql.types;

import java.util.Arrays;

/** The values of a key, a record's value or an intermediate result. The array must not be changed. */
public record Row(Object... values) {
    public Object get(int index) {
        return values[index];
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Row row && Arrays.equals(values, row.values);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(values);
    }

    @Override
    public String toString() {
        return Arrays.toString(values);
    }
}
