package io.riparium.connect.jdbc;

import io.riparium.connect.common.Settings;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.ZoneId;
import java.util.Calendar;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TimeZone;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;

/** Connects to PostgreSQL or MySQL, lists its tables and explains its errors. One thread. */
final class Database {
    private static final int CONNECT_TIMEOUT_S = 10;
    private static final int READ_TIMEOUT_S = 600;

    private final Settings settings;
    private boolean hasConnected;
    private int attempts;

    Database(Settings settings) {
        this.settings = settings;
    }

    static void checkUrl(String url) {
        if (!url.startsWith("jdbc:postgresql:") && !url.startsWith("jdbc:mysql:")) {
            throw new IllegalArgumentException(
                    "Use jdbc:postgresql://HOST/DATABASE or jdbc:mysql://HOST/DATABASE. "
                            + "There are no other drivers in this plugin.");
        }
    }

    static boolean isMySql(Settings settings) {
        return settings.raw("connection.url", "").trim().startsWith("jdbc:mysql:");
    }

    /** Returns a connection in a transaction, without which PostgreSQL's driver loads whole results. */
    Connection connect() throws SQLException {
        int unit = isMySql(settings) ? 1000 : 1;
        Properties properties = new Properties();
        properties.setProperty("connectTimeout", Integer.toString(CONNECT_TIMEOUT_S * unit));
        properties.setProperty("socketTimeout", Integer.toString(READ_TIMEOUT_S * unit));

        settings.originalsWithPrefix("connection.").forEach((key, value) -> {
            if (!value.equals("")) properties.put(key, value);
        });

        Driver driver = isMySql(settings) ? new com.mysql.cj.jdbc.Driver() : new org.postgresql.Driver();
        attempts++;
        Connection connection = driver.connect(settings.getString("connection.url"), properties);
        if (connection == null) throw new SQLException("The URL is malformed");
        hasConnected = true;

        try (Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            String level = settings.choice("transaction.isolation.mode").replace('_', ' ');
            if (!level.equals("default")) statement.execute("SET TRANSACTION ISOLATION LEVEL " + level);
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    /** Returns the fetch size that streams a result. MySQL's driver has a special value for that. */
    int fetchSize() {
        return isMySql(settings) ? Integer.MIN_VALUE : settings.getInt("batch.max.rows");
    }

    Calendar calendar() {
        return new java.util.GregorianCalendar(TimeZone.getTimeZone(
                ZoneId.of(settings.has("db.timezone") ? settings.getString("db.timezone") : "UTC",
                        ZoneId.SHORT_IDS)));
    }

    String quote(String identifier) {
        if (settings.is("quote.sql.identifiers", "never")) return identifier;
        String mark = isMySql(settings) ? "`" : "\"";
        return mark + identifier.replace(mark, mark + mark) + mark;
    }

    /** Returns the selected tables by their qualified names. */
    Map<String, Relation> tables() {
        Map<String, Relation> tables = new HashMap<>();
        try (Connection connection = connect();
                ResultSet rows = connection.getMetaData().getTables(
                        settings.has("catalog.pattern") ? settings.getString("catalog.pattern")
                                : connection.getCatalog(),
                        settings.has("schema.pattern") ? settings.getString("schema.pattern") : null, "%",
                        settings.getList("table.types").toArray(String[]::new))) {
            while (rows.next()) {
                String schema = rows.getString(isMySql(settings) ? "TABLE_CAT" : "TABLE_SCHEM");
                String table = rows.getString("TABLE_NAME");
                String name = schema + "." + table;

                Predicate<String> isIn =
                        key -> !Collections.disjoint(settings.getList(key), List.of(table, name));
                if (settings.has("table.whitelist") && !isIn.test("table.whitelist")) continue;
                if (isIn.test("table.blacklist")) continue;

                Predicate<String> matches = key -> settings.getList(key).stream().anyMatch(name::matches);
                if (settings.has("table.include.list") && !matches.test("table.include.list")) continue;
                if (matches.test("table.exclude.list")) continue;

                tables.put(name,
                        new Relation(table, quote(schema) + "." + quote(table), Map.of("table", name)));
            }
            return tables;
        } catch (SQLException e) {
            throw explain("list the tables", e);
        }
    }

    /** Classifies by SQLSTATE. The cause is left out, because drivers quote URLs with their passwords. */
    ConnectException explain(String action, SQLException error) {
        String state = Objects.toString(error.getSQLState(), "unknown");
        String detail =
                String.valueOf(error.getMessage()).replace(settings.getString("connection.url"), "(hidden)");
        String message =
                "Cannot " + action + ": " + detail.lines().findFirst().orElse("") + " (SQLSTATE " + state
                        + "). ";

        if (state.startsWith("28") || state.equals("08004")) {
            return new ConnectException(message + "Check connection.user and connection.password.");
        }
        if (Stream.of("08", "40", "53", "57", "70").anyMatch(state::startsWith)) {
            message += "Check that the database is running, and the host and port in connection.url.";
            boolean retries = hasConnected || attempts < settings.getInt("connection.attempts");
            return retries ? new RetriableException(message) : new ConnectException(message);
        }

        return new ConnectException(message + (hasConnected
                ? "Check the names of tables and columns, and that the user may SELECT them."
                : "Check connection.url."));
    }
}
