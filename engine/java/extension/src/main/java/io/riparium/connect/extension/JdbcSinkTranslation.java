package io.riparium.connect.extension;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes Debezium's JDBC sink follow a configuration for Confluent's. What Debezium has no setting for is done
 * by {@link JdbcSinkTransform}, {@link JdbcSinkDriver} and {@link JdbcSinkTaskWrapper}. The keys are in
 * /keys/jdbc-sink.txt.
 */
final class JdbcSinkTranslation {
    static final String CONFLUENT = "io.confluent.connect.jdbc.JdbcSinkConnector";
    static final String REDSHIFT = "io.confluent.connect.aws.redshift.RedshiftSinkConnector";
    static final String DEBEZIUM = "io.debezium.connector.jdbc.JdbcSinkConnector";
    private static final String ALIAS = "ripariumJdbc";
    private static final String TRANSFORM = "transforms." + ALIAS + ".";
    private static final String NOTICE = "Added the settings and the transform " + ALIAS
            + " that give the keys of Confluent's JDBC sink their meaning and defaults.";

    private final Translation config;
    private final KeyTable table;

    JdbcSinkTranslation(Translation config, KeyTable table) {
        this.config = config;
        this.table = table;
    }

    /**
     * A configuration that names Debezium's class keeps Debezium's defaults, and only has its Confluent keys
     * renamed.
     */
    void renameKeys() {
        table.rename(config, "", target -> !target.startsWith(TRANSFORM));
        if (is("auto.create", "true") || is("auto.evolve", "true")) {
            config.setIfMissing("schema.evolution", "basic",
                    "Added schema.evolution=basic, which creates and alters tables.");
        }
    }

    /** Gives the keys the meaning and the defaults that they have in Confluent's sink. */
    void substitute() {
        table.check(config, "");

        String keyFields = String.join(",", Translation.split(value("pk.fields")));
        if (is("pk.mode", "kafka")
                && !keyFields.matches("|__connect_topic,__connect_partition,__connect_offset")) {
            KeyTable.refuse(config, "pk.fields", true,
                    "With pk.mode=kafka, the columns have their default names.");
        }
        if (!keyFields.isEmpty()) add("primary.key.fields", keyFields); // Debezium does not trim the names.
        if (!value("fields.whitelist").isEmpty()) {
            // Debezium would also filter the key, so the transform applies the list.
            add("field.include.list", "");
        }

        table.rename(config, "", target -> true);
        table.addDefaults(config, "");

        add("connection.username", JdbcSinkDriver.NO_USER);
        add("quote.identifiers", Boolean.toString(is("quote.sql.identifiers", "always")));
        // It keeps dots.
        add("collection.naming.strategy", "io.debezium.sink.naming.PassthroughCollectionNamingStrategy");

        addDriver();
        addTransform();
    }

    /**
     * Confluent's Redshift sink has its own keys for the connection, and shares the others with the JDBC
     * sink.
     */
    void renameRedshiftKeys() {
        String prefix = "aws.redshift.";
        String notice =
                "The keys aws.redshift.* were translated for PostgreSQL's driver. This is tested against "
                        + "PostgreSQL only.";
        Stream.of(prefix + "domain", prefix + "database").filter(key -> config.get(key).isEmpty())
                .forEach(key -> config.reject(key, "Set " + key + "."));

        config.setIfMissing("connection.url",
                "jdbc:postgresql://" + config.get(prefix + "domain") + ":" + value(prefix + "port") + "/"
                        + config.get(prefix + "database"),
                notice);
        Stream.of("user", "password")
                .forEach(key -> config.setIfMissing("connection." + key, config.get(prefix + key), notice));
    }

    private void addDriver() {
        boolean hasOwnEvolution = !config.get("schema.evolution").isEmpty();
        Map<String, String> limits = Map.of(
                "auto.create", hasOwnEvolution ? "true" : value("auto.create"),
                "auto.evolve", hasOwnEvolution ? "true" : value("auto.evolve"),
                "connection.attempts", value("connection.attempts"), "connection.backoff.ms",
                value("connection.backoff.ms"),
                "table.types", value("table.types"));

        add("schema.evolution", "basic");
        add("hibernate.connection.driver_class", JdbcSinkDriver.class.getName());
        add(JdbcSinkDriver.PROPERTIES, limits.entrySet().stream().map(Object::toString).sorted()
                .collect(Collectors.joining(";")));

        add("connection.pool.min_size", "1"); // Each initial connection would repeat all attempts.
        add("connection.restart.on.errors", "true"); // Debezium retries nothing without it.
    }

    private void addTransform() {
        List<String> aliases = new ArrayList<>(Translation.split(config.get("transforms")));
        aliases.remove(ALIAS);
        aliases.add(ALIAS);
        config.set("transforms", String.join(",", aliases), NOTICE);
        add(TRANSFORM + "type", JdbcSinkTransform.class.getName());
        add(TRANSFORM + JdbcSinkTransform.KEY_MODE, config.get("primary.key.mode"));
        add(TRANSFORM + JdbcSinkTransform.KEY_FIELDS, config.get("primary.key.fields"));
        add(TRANSFORM + JdbcSinkTransform.FIELDS, value("fields.whitelist"));
    }

    private void add(String key, String value) {
        config.setIfMissing(key, value, NOTICE);
    }

    private boolean is(String name, String expected) {
        return value(name).equalsIgnoreCase(expected);
    }

    /** Returns the user's value or Confluent's default. */
    private String value(String name) {
        return !config.get(name).isEmpty() ? config.get(name)
                : table.find(name).orElseThrow().defaultValue();
    }
}
