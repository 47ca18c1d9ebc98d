package io.riparium.connect.extension;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.Driver;
import java.sql.DriverPropertyInfo;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.logging.Logger;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Wraps the JDBC drivers of Debezium's sink to apply auto.create, auto.evolve, table.types,
 * connection.attempts and connection.backoff.ms. Debezium itself can only allow or forbid CREATE and ALTER
 * together. Any thread.
 */
public final class JdbcSinkDriver implements Driver {
    /** Debezium requires a user name. This one is not passed on, so that the login in the URL applies. */
    static final String NO_USER = "(from connection.url)";

    /**
     * The connector's key for the settings of this driver, as NAME=VALUE;NAME=VALUE. They arrive as
     * connection properties.
     */
    static final String PROPERTIES = "hibernate.agroal.jdbcProperties";

    /**
     * The connection pool creates this driver in the task's thread, whose class loader is that of the plugin.
     */
    private final ClassLoader plugin = Thread.currentThread().getContextClassLoader();

    /**
     * Connects once, because Hibernate would report any failure as an unknown dialect. The task's thread
     * only.
     */
    static void checkLogin(Map<String, String> config) {
        Properties properties = new Properties();
        properties.putAll(Utils.parseMap(config.get(PROPERTIES), "=", ";"));
        properties.put("user", config.get("connection.username"));
        String url = config.get("connection.url"), password = config.get("connection.password");
        if (password != null && !password.isEmpty()) properties.put("password", password);

        try {
            new JdbcSinkDriver().connect(url, properties).close();
        } catch (SQLException e) {
            // The cause is left out, because drivers quote URLs with their passwords.
            throw new ConnectException("Cannot connect to the database: "
                    + String.valueOf(e.getMessage()).replace(url, "(hidden)")
                    + " (SQLSTATE " + e.getSQLState()
                    + "). Check connection.url, connection.user and connection.password.");
        }
    }

    @Override
    public Connection connect(String url, Properties given) throws SQLException {
        Properties properties = new Properties();
        properties.putAll(given);
        properties.remove("user", NO_USER);

        boolean creates = Boolean.parseBoolean((String) properties.remove("auto.create"));
        boolean alters = Boolean.parseBoolean((String) properties.remove("auto.evolve"));
        int attempts = Integer.parseInt((String) properties.remove("connection.attempts"));
        long backoffMs = Long.parseLong((String) properties.remove("connection.backoff.ms"));
        String types = (String) properties.remove("table.types");

        Driver driver = driverFor(url);
        for (int attempt = 1;; attempt++) {
            try {
                return restrict(driver.connect(url, properties), creates, alters, types);
            } catch (SQLException e) {
                if (attempt >= attempts || Thread.currentThread().isInterrupted()) throw e;
                Utils.sleep(backoffMs);
            }
        }
    }

    private Driver driverFor(String url) throws SQLException {
        for (Driver driver : ServiceLoader.load(Driver.class, plugin)) {
            if (driver.acceptsURL(url)) return driver;
        }
        throw new SQLException(
                "No suitable driver found for connection.url. Check its syntax and its kind of database.");
    }

    /**
     * Hibernate prepares every statement, including DDL. Debezium would replace the message of an
     * SQLException.
     */
    private static Connection restrict(Connection connection, boolean creates, boolean alters, String types) {
        return proxy(Connection.class, (proxy, method, args) -> {
            String sql = method.getName().equals("prepareStatement") ? (String) args[0] : "";
            if (!creates && sql.startsWith("CREATE TABLE")) {
                throw new ConnectException("The table is missing. Set auto.create=true, or run: " + sql);
            }
            if (!alters && sql.startsWith("ALTER TABLE")) {
                throw new ConnectException("The table lacks a column. Set auto.evolve=true, or run: " + sql);
            }

            return method.getName().equals("getMetaData") ? checkedMetadata(connection, types)
                    : call(connection, method, args);
        });
    }

    private static DatabaseMetaData checkedMetadata(Connection connection, String types) throws SQLException {
        DatabaseMetaData metadata = connection.getMetaData();
        return proxy(DatabaseMetaData.class, (proxy, method, args) -> {
            if (!method.getName().equals("getTables")) return call(metadata, method, args);

            // Debezium looks a table up in the database that its name gives, but would write to that of the
            // connection.
            if (args[0] instanceof String database && !database.equalsIgnoreCase(connection.getCatalog())) {
                throw new SQLException("The table's name starts with the database " + database
                        + ", which is not that of connection.url. Change the URL or table.name.format.");
            }
            if (args[3] == null) {
                String[] allowed = Translation.split(types.toUpperCase(Locale.ROOT)).toArray(String[]::new);
                try (ResultSet any = (ResultSet) call(metadata, method, args);
                        ResultSet writable = metadata.getTables((String) args[0], (String) args[1],
                                (String) args[2], allowed)) {
                    for (boolean isFound = writable.next(); !isFound && any.next();) {
                        // _ is a wildcard.
                        if (!any.getString("TABLE_NAME").equalsIgnoreCase((String) args[2])) continue;
                        throw new ConnectException(args[2] + " is a " + any.getString("TABLE_TYPE")
                                + ". Add that type to table.types, or change table.name.format.");
                    }
                }
                args[3] = allowed;
            }

            return call(metadata, method, args);
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(JdbcSinkDriver.class.getClassLoader(), new Class<?>[]{type}, handler));
    }

    private static Object call(Object target, Method method, Object[] args) throws Throwable {
        try {
            return method.invoke(target, args);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    @Override
    public boolean acceptsURL(String url) {
        return true;
    }

    @Override
    public DriverPropertyInfo[] getPropertyInfo(String url, Properties properties) {
        return new DriverPropertyInfo[0];
    }

    @Override
    public int getMajorVersion() {
        return 1;
    }

    @Override
    public int getMinorVersion() {
        return 0;
    }

    @Override
    public boolean jdbcCompliant() {
        return false;
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        throw new SQLFeatureNotSupportedException();
    }
}
