package io.riparium.sql.function;

/** One overload of a function, for SHOW FUNCTIONS and DESCRIBE FUNCTION. */
public record FunctionInfo(String name, Kind kind, String category, String signature, String summary) {
    /** Whether a function makes one value from a row, one value from many rows, or many rows from a row. */
    public enum Kind {
        SCALAR, AGGREGATE, TABLE
    }
}
