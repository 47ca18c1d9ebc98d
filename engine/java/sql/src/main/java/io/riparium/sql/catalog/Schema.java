package io.riparium.sql.catalog;

import io.riparium.sql.syntax.SqlFormatter;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.SqlType.Primitive;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The declared columns of a source, by the part of the record that holds them. */
public record Schema(List<Column> key, List<Column> value, List<HeaderColumn> headers) {
    public static final Column ROWTIME = new Column("ROWTIME", Primitive.BIGINT);
    public static final Column ROWPARTITION = new Column("ROWPARTITION", Primitive.INTEGER);
    public static final Column ROWOFFSET = new Column("ROWOFFSET", Primitive.BIGINT);
    public static final List<Column> PSEUDO_COLUMNS = List.of(ROWTIME, ROWPARTITION, ROWOFFSET);
    public static final List<Column> WINDOW_BOUNDS =
            List.of(new Column("WINDOWSTART", Primitive.BIGINT), new Column("WINDOWEND", Primitive.BIGINT));

    /** Whether the name is that of a pseudo column or a window bound, and so cannot be declared. */
    public static boolean isReserved(String name) {
        return names(PSEUDO_COLUMNS).contains(name) || names(WINDOW_BOUNDS).contains(name);
    }

    public static List<String> names(List<Column> columns) {
        return columns.stream().map(Column::name).toList();
    }

    /** Returns the key, value and header columns, in that order. */
    public List<Column> columns() {
        List<Column> columns = new ArrayList<>(key);
        columns.addAll(value);
        headers.forEach(header -> columns.add(header.column()));
        return columns;
    }

    @Override
    public String toString() {
        return columns().stream()
                .map(column -> SqlFormatter.name(column.name()) + " " + column.type()
                        + (key.contains(column) ? " KEY" : ""))
                .collect(Collectors.joining(", "));
    }
}
