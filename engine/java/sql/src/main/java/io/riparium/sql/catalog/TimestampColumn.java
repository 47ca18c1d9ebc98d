package io.riparium.sql.catalog;

/** The column that holds the time of a row. Only a STRING column has a pattern, as in DateTimeFormatter. */
public record TimestampColumn(String name, String pattern) {}
