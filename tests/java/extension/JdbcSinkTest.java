package io.riparium.connect.extension;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class JdbcSinkTest implements WorkerEnvironment {
    private static final String TRANSFORM = "transforms.ripariumJdbc.",
            DRIVER = "hibernate.agroal.jdbcProperties";
    private static final Struct ROW = new Struct(SchemaBuilder.struct().field("id", Schema.INT32_SCHEMA)
            .field("a", Schema.INT32_SCHEMA).field("b", Schema.INT32_SCHEMA).build()).put("id", 1).put("a", 2)
            .put("b", 3);

    /**
     * {@code target} contains {@code byDefault} without the key, and {@code result} with {@code accepted}.
     * Null skips a check.
     */
    record Row(String key, String accepted, String refused, String target, String byDefault, String result) {
        Row(String key, String accepted, String refused) {
            this(key, accepted, refused, null, null, null);
        }
    }

    static List<Row> rows() {
        return List.of(
                new Row("connection.url", "jdbc:postgresql:shop", null),
                new Row("connection.user", "ann", null, "connection.username", JdbcSinkDriver.NO_USER, "ann"),
                new Row("connection.password", "secret", null),
                new Row("connection.attempts", "5", "0", DRIVER, "attempts=3", "attempts=5"),
                new Row("connection.backoff.ms", "7", "1;user=x", DRIVER, "backoff.ms=10000", "backoff.ms=7"),
                new Row("connection.sslpassword", null, "secret"),
                new Row("jdbc.credentials.provider.class", null, "a.B"),
                new Row("dialect.name", "PostgreSqlDatabaseDialect", "SqliteDatabaseDialect"),
                new Row("insert.mode", "UPSERT", "merge"),
                new Row("batch.size", "9", null, "batch.size", "3000", "9"),
                new Row("delete.enabled", "true", "yes", TRANSFORM + "delete.enabled", "false", "true"),
                new Row("replace.null.with.default", "false", "no", TRANSFORM + "replace.null.with.default",
                        "true", "false"),
                new Row("table.name.format", "t", null, "collection.name.format", "${topic}", "t"),
                new Row("table.types", "PARTITIONED TABLE, view", "ALIAS", DRIVER, "types=TABLE",
                        "TABLE, view"),
                new Row("pk.mode", "kafka", "record_header", "primary.key.mode", "none", "kafka"),
                new Row("pk.fields", "a, b", null, "primary.key.fields", "", "a,b"),
                new Row("fields.whitelist", "a,b", null, TRANSFORM + "fields.whitelist", "", "a,b"),
                new Row("db.timezone", "GMT", "Asia/Tokyo", "use.time.zone", "UTC", "GMT"),
                new Row("date.timezone", "UTC", "Asia/Tokyo"),
                new Row("date.calendar.system", null, "LEGACY"),
                new Row("timestamp.fields.list", "", "at"),
                new Row("timestamp.precision.mode", "nanoseconds", "seconds"),
                new Row("string.output.value.column.name", null, "text"),
                new Row("auto.create", "true", "yes", DRIVER, "create=false",
                        "create=true;auto.evolve=false"),
                new Row("auto.evolve", "true", "yes", DRIVER, "evolve=false",
                        "create=false;auto.evolve=true"),
                new Row("quote.sql.identifiers", "NEVER", "false", "quote.identifiers", "true", "false"),
                new Row("mssql.use.merge.holdlock", "true", "false"),
                new Row("max.retries", "2", null, "flush.max.retries", "10", "2"),
                new Row("retry.backoff.ms", "5", null, "flush.retry.delay.ms", "3000", "5"),
                new Row("trim.sensitive.log", "false", "true"),
                new Row("csfle.enabled", "false", "true"));
    }

    @Override
    public Optional<PluginInfo> plugin(String name) {
        return Optional.of(new PluginInfo(name, 3, false))
                .filter(plugin -> name.equals(JdbcSinkTranslation.DEBEZIUM));
    }

    @Override
    public Connection connection() {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean brokersCreateTopics() {
        return true;
    }

    private Translation translate(String... settings) {
        Map<String, String> config = new HashMap<>(Map.of("connector.class", JdbcSinkTranslation.CONFLUENT));
        Stream.of(settings).map(setting -> setting.split("=", 2))
                .forEach(pair -> config.put(pair[0], pair[1]));
        Translation translation = new Translator(TranslationRules.load(), this).translate(config);
        assertEquals(config, Translation.undo(translation.config(), translation.config()));
        return translation;
    }

    private SinkRecord transform(Object key, Struct value, String... settings) {
        Translation translation = translate(settings);
        Map<String, String> config = new HashMap<>();
        translation.keysUnder(TRANSFORM).forEach(name -> config.put(name, translation.get(TRANSFORM + name)));
        try (JdbcSinkTransform<SinkRecord> transform = new JdbcSinkTransform<>()) {
            transform.configure(config);
            return transform.apply(new SinkRecord("t", 0,
                    key instanceof Struct struct ? struct.schema() : Schema.STRING_SCHEMA,
                    key, value == null ? null : value.schema(), value, 0));
        }
    }

    @ParameterizedTest
    @MethodSource("rows")
    void aKeyIsTranslatedOrRefusedByName(Row row) {
        if (row.accepted() != null)
            assertEquals(Map.of(), translate(row.key() + "=" + row.accepted()).errors());
        if (row.refused() != null) {
            assertTrue(
                    translate(row.key() + "=" + row.refused()).errors().get(row.key()).contains(row.key()));
        }

        if (row.target() != null) {
            assertTrue(translate().get(row.target()).contains(row.byDefault()));
            assertTrue(translate(row.key() + "=" + row.accepted()).get(row.target()).contains(row.result()));
        }
    }

    @Test
    void theColumnsOfKafkasPositionCannotBeRenamed() {
        assertEquals(Set.of("pk.fields"), translate("pk.mode=kafka", "pk.fields=t,p,o").errors().keySet());
    }

    @Test
    void aPasswordIsNeitherCopiedNorQuoted() {
        Translation translation =
                translate("connection.url=jdbc:postgresql:shop?password=hunter2", "connection.pwd=hunter2");
        Map<String, String> rest = translation.config();
        rest.keySet().removeAll(Set.of("connection.url", "connection.pwd"));
        assertFalse((rest + " " + translation.errors()).contains("hunter2"));
    }

    @Test
    void debeziumsOwnClassKeepsItsDefaults() {
        String debezium = "connector.class=" + JdbcSinkTranslation.DEBEZIUM;
        assertEquals(List.of(), translate(debezium).notices());
        assertEquals("primary.key.mode,schema.evolution",
                translate(debezium, "pk.mode=kafka", "auto.create=true").config().get(Translation.ADDED));
    }

    @Test
    void theRedshiftSinkConnectsWithPostgreSqlsDriver() {
        String redshift = "connector.class=" + JdbcSinkTranslation.REDSHIFT;
        assertEquals("jdbc:postgresql://h:5439/d",
                translate(redshift, "aws.redshift.domain=h", "aws.redshift.database=d")
                        .get("connection.url"));
        assertEquals(Set.of("aws.redshift.database", "aws.redshift.role", "insert.mode"),
                translate(redshift, "aws.redshift.domain=h", "aws.redshift.role=r", "insert.mode=upsert")
                        .errors().keySet());
    }

    @Test
    void theTransformRunsLast() {
        assertEquals("a,b,ripariumJdbc", translate("transforms=a,ripariumJdbc,b").get("transforms"));
    }

    @Test
    void theListOfFieldsDoesNotApplyToThePrimaryKey() {
        assertEquals("", translate("fields.whitelist=a").get("field.include.list"));
        assertEquals("Struct{id=1,a=2}",
                transform("k", ROW, "fields.whitelist=a", "pk.mode=record_value", "pk.fields=id").value()
                        .toString());
        assertEquals(ROW, transform(ROW, ROW, "fields.whitelist=a", "pk.mode=record_key").key());
    }

    @Test
    void aPrimitiveKeyNeedsOneColumn() {
        assertEquals("Struct{code=k}",
                transform("k", ROW, "pk.mode=record_key", "pk.fields=code").key().toString());
        assertThrows(DataException.class, () -> transform("k", ROW, "pk.mode=record_key"));
    }

    @Test
    void aMissingKeyFieldAndAnUnexpectedTombstoneAreErrors() {
        assertThrows(DataException.class,
                () -> transform(ROW, ROW, "pk.mode=record_key", "pk.fields=id,other"));
        assertThrows(DataException.class,
                () -> transform("k", ROW, "pk.mode=record_value", "pk.fields=other"));
        assertThrows(DataException.class, () -> transform("k", null));
    }
}
