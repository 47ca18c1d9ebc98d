package io.riparium.sql.types;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The type of a column or an expression. Immutable. Values are immutable too, and NULL is null.
 * toString() gives the type as it is written in SQL.
 */
public sealed interface SqlType {
    /**
     * The values are Boolean, Integer, Long, Double, String, ByteBuffer, LocalDate, LocalTime and Instant.
     */
    enum Primitive implements SqlType {
        BOOLEAN, INTEGER, BIGINT, DOUBLE, STRING, BYTES, DATE, TIME, TIMESTAMP,
        /** The type of the literal NULL. No column has it. */
        NULL
    }

    /** A BigDecimal with exactly this scale. */
    record Decimal(int precision, int scale) implements SqlType {
        @Override
        public String toString() {
            return "DECIMAL(" + precision + ", " + scale + ")";
        }
    }

    /** A List, which may contain null. */
    record ArrayOf(SqlType element) implements SqlType {
        @Override
        public String toString() {
            return "ARRAY<" + element + ">";
        }
    }

    /** A Map, whose values may be null. */
    record MapOf(SqlType key, SqlType value) implements SqlType {
        @Override
        public String toString() {
            return "MAP<" + key + ", " + value + ">";
        }
    }

    /** A List with one element for each field. */
    record Struct(List<Column> fields) implements SqlType {
        @Override
        public String toString() {
            return fields.stream().map(Column::toString).collect(Collectors.joining(", ", "STRUCT<", ">"));
        }
    }
}
