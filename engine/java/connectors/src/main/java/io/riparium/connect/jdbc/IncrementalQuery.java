package io.riparium.connect.jdbc;

import io.riparium.connect.common.Settings;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Selects the rows after a position, in the order of the mode's columns. Its statements end with the
 * connection.
 */
final class IncrementalQuery {
    private record Column(String name, int type, boolean isNullable, boolean isAutoIncrement) {}

    private final Database database;
    private final Settings settings;
    private final Relation relation;
    private final Connection connection;
    private final Calendar calendar;
    private final List<Column> timeColumns = new ArrayList<>();
    private Column idColumn;

    IncrementalQuery(Database database, Settings settings, Relation relation, Connection connection)
            throws SQLException {
        this.database = database;
        this.settings = settings;
        this.relation = relation;
        this.connection = connection;
        calendar = database.calendar();

        List<Column> columns = columns();
        if (settings.choice("mode").contains("incrementing")) {
            idColumn = find(columns, "incrementing.column.name",
                    ColumnMapping.INCREMENTING.columns(settings, relation).get(0),
                    Set.of(Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BIGINT, Types.NUMERIC,
                            Types.DECIMAL));
            requireNotNull(List.of(idColumn));
        }

        if (settings.choice("mode").contains("timestamp")) {
            for (String name : ColumnMapping.TIMESTAMP.columns(settings, relation)) {
                timeColumns.add(find(columns, "timestamp.column.name", name, Set.of(Types.TIMESTAMP)));
            }
            requireNotNull(timeColumns);
        }
    }

    /** Applies timestamp.initial to a position without a time. */
    Position initial(Position stored) throws SQLException {
        if (timeColumns.isEmpty() || stored.time() != null) return stored;
        long initialMs = settings.getLong("timestamp.initial");
        return new Position(initialMs < 0 ? databaseTime() : Instant.ofEpochMilli(initialMs), stored.id());
    }

    ResultSet execute(Position after) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(
                "SELECT * FROM " + relation.sql() + clauses(after) + " "
                        + settings.getString("query.suffix"));
        statement.setFetchSize(database.fetchSize());

        if (!timeColumns.isEmpty()) {
            // A column without fractions can get more rows with the current second, so that second must wait.
            Instant end = databaseTime().minusMillis(settings.getLong("timestamp.delay.interval.ms"))
                    .truncatedTo(ChronoUnit.SECONDS);
            statement.setTimestamp(1, Timestamp.from(end), calendar);
            statement.setTimestamp(2, Timestamp.from(after.time()), calendar);
            if (idColumn != null) statement.setTimestamp(3, Timestamp.from(after.time()), calendar);
        }

        return statement.executeQuery();
    }

    Position position(ResultSet row) throws SQLException {
        Timestamp time = null;
        for (Column column : timeColumns) {
            if (time == null) time = row.getTimestamp(column.name, calendar);
        }
        Long id = idColumn == null ? null : row.getLong(idColumn.name);
        return new Position(time == null ? null : time.toInstant(), id);
    }

    private String clauses(Position after) {
        String id = idColumn == null ? null : database.quote(idColumn.name);
        String isNewId = id + (after.id() == null ? " IS NOT NULL" : " > " + after.id());
        if (timeColumns.isEmpty()) return id == null ? "" : " WHERE " + isNewId + " ORDER BY " + id;
        String time =
                timeColumns.stream().map(each -> database.quote(each.name)).collect(Collectors.joining(", "));
        if (timeColumns.size() > 1) time = "COALESCE(" + time + ")";
        if (id == null) return " WHERE %1$s < ? AND %1$s > ? ORDER BY %1$s".formatted(time);
        return " WHERE %1$s < ? AND %1$s >= ? AND (%1$s > ? OR %2$s) ORDER BY %1$s, %3$s".formatted(time,
                isNewId, id);
    }

    private Instant databaseTime() throws SQLException {
        ResultSet row = connection.createStatement().executeQuery("SELECT CURRENT_TIMESTAMP");
        row.next();
        return row.getTimestamp(1, calendar).toInstant();
    }

    private List<Column> columns() throws SQLException {
        ResultSetMetaData metadata =
                connection.prepareStatement("SELECT * FROM " + relation.sql() + " LIMIT 0")
                        .executeQuery().getMetaData();
        List<Column> columns = new ArrayList<>();
        for (int i = 1; i <= metadata.getColumnCount(); i++) {
            columns.add(new Column(metadata.getColumnLabel(i), metadata.getColumnType(i),
                    metadata.isNullable(i) == ResultSetMetaData.columnNullable, metadata.isAutoIncrement(i)));
        }
        return columns;
    }

    private Column find(List<Column> columns, String key, String name, Set<Integer> types) {
        List<Column> suitable = columns.stream().filter(column -> types.contains(column.type)).toList();
        return suitable.stream()
                .filter(each -> name.isEmpty() ? each.isAutoIncrement : each.name.equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new ConnectException("Cannot read " + relation.label() + ": it has no "
                        + (name.isEmpty() ? "auto-increment column" : "suitable column " + name)
                        + ". Change mode, or set "
                        + key + " to one of " + suitable.stream().map(Column::name).toList() + "."));
    }

    private void requireNotNull(List<Column> columns) {
        if (relation.table() == null || !settings.getBoolean("validate.non.null")) return;
        if (columns.stream().allMatch(Column::isNullable)) {
            throw new ConnectException("Cannot read " + relation.label() + ": rows would be missed where "
                    + columns.get(0).name
                    + " is null. Make the column NOT NULL, or set validate.non.null=false.");
        }
    }
}
