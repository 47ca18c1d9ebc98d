package io.riparium.sql.syntax;

import java.util.Set;

/** The words that need quotes to be names. Adding one would break statements in existing command topics. */
final class Keywords {
    static final Set<String> RESERVED = Set.of(
            "AND", "AS", "BETWEEN", "BY", "CASE", "CAST", "CREATE", "DISTINCT", "DROP", "ELSE", "END",
            "FALSE", "FROM", "FULL",
            "GROUP", "HAVING", "IN", "INNER", "INSERT", "INTO", "IS", "JOIN", "LEFT", "LIKE", "LIMIT", "NOT",
            "NULL", "ON", "OR",
            "OUTER", "RIGHT", "SELECT", "STREAM", "TABLE", "THEN", "TRUE", "VALUES", "WHEN", "WHERE",
            "WINDOW", "WITH", "WITHIN");

    /** These are names, but they are aliases only after AS. */
    static final Set<String> NOT_IMPLICIT_ALIASES = Set.of(
            "CROSS", "EMIT", "EXCEPT", "ILIKE", "INTERSECT", "NATURAL", "ORDER", "OVER", "PARTITION", "SHOW",
            "UNION", "USING");

    private Keywords() {}
}
