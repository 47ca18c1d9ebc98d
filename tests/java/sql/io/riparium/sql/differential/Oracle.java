package io.riparium.sql.differential;

import io.riparium.sql.types.Row;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * SQLite with the streams s1 and s2 and the tables t1 and t2. NAME has the current rows, and NAME_history
 * every version.
 */
final class Oracle implements AutoCloseable {
    static final List<String> SOURCES = List.of("s1", "s2", "t1", "t2");
    static final String VALUE_COLUMNS = "i INT, b BIGINT, d DOUBLE, s VARCHAR";
    private static final long FOREVER = Long.MAX_VALUE;

    private final Connection connection = DriverManager.getConnection("jdbc:sqlite::memory:");

    Oracle() throws SQLException {
        execute("PRAGMA case_sensitive_like = ON");
        for (String source : SOURCES) {
            execute("CREATE TABLE " + source + "_history (time, until, k VARCHAR, " + VALUE_COLUMNS + ")");
            execute("CREATE VIEW " + source + " AS SELECT * FROM " + source + "_history WHERE until = "
                    + FOREVER);
        }
    }

    static boolean isTable(String source) {
        return source.startsWith("t");
    }

    /** Applies a record, whose key and JSON value may be null. */
    void pipe(String source, String key, String value, long time) throws SQLException {
        if (isTable(source)) {
            execute("UPDATE " + source + "_history SET until = ? WHERE k = ? AND until = ?", time, key,
                    FOREVER);
        }
        if (value != null && (key != null || !isTable(source))) {
            execute("INSERT INTO " + source
                    + "_history VALUES (?1, ?2, ?3, ?4 ->> 'i', ?4 ->> 'b', ?4 ->> 'd', ?4 ->> 's')",
                    time, FOREVER, key, value);
        }
    }

    List<Row> query(String sql) throws SQLException {
        List<Row> rows = new ArrayList<>();
        try (PreparedStatement statement = connection.prepareStatement(sql);
                ResultSet result = statement.executeQuery()) {
            while (result.next()) {
                Object[] values = new Object[result.getMetaData().getColumnCount()];
                for (int i = 0; i < values.length; i++) {
                    values[i] = result.getObject(i + 1);
                }
                rows.add(new Row(values));
            }
        }

        return rows;
    }

    private void execute(String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            statement.execute();
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
