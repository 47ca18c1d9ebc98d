package io.riparium.sql.topology;

/** Why a query dropped a row, or set a column to NULL. */
public enum DropReason {
    UNREADABLE_RECORD, INVALID_TIMESTAMP, NULL_KEY, NULL_VALUE, NULL_GROUP, FILTERED, HAVING, LATE,
    NO_JOIN_MATCH,
    EXPRESSION_ERROR, UNWRITABLE_ROW;

    /** Whether the reason is logged. The others are what the statement asks for. */
    boolean isProblem() {
        return this != FILTERED && this != HAVING && this != NO_JOIN_MATCH && this != NULL_VALUE;
    }
}
