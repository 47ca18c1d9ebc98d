package io.riparium.sql.plan;

import io.riparium.sql.syntax.Expression.ColumnRef;
import io.riparium.sql.syntax.Position;
import io.riparium.sql.types.Column;

/**
 * A column that expressions can name, and its index in the row. Only a column that a query makes has no
 * qualifier.
 */
record Field(String qualifier, Column column, Role role, int index) {
    /** The order is that of the columns under {@code *}. */
    enum Role { KEY, WINDOW_BOUND, VALUE, PSEUDO }

    String name() {
        return column.name();
    }

    ColumnRef reference(Position position) {
        return new ColumnRef(position, qualifier, name());
    }
}
