package io.riparium.connect.extension;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TranslatorTest implements WorkerEnvironment {
    private static final String MYSQL = "io.debezium.connector.mysql.MySqlConnector",
            S3 = "io.confluent.connect.s3.S3SinkConnector";
    private static final String UNWRAP = "io.debezium.transforms.ExtractNewRecordState",
            HISTORY = "schema.history.internal.";
    private final Map<String, Integer> installed = new HashMap<>(Map.of(MYSQL, 3, UNWRAP, 3));
    private boolean autoCreation = true, strict;

    @Override
    public Optional<PluginInfo> plugin(String name) {
        return Optional.ofNullable(installed.get(name))
                .map(version -> new PluginInfo(name, version, name.equals(MYSQL)));
    }

    @Override
    public Connection connection() {
        return new Connection(List.of("127.5.1.1:9098", "127.5.2.1:9098"), true,
                Map.of("sasl.jaas.config", "${reference}", "ssl.truststore.type", "PEM"));
    }

    @Override
    public boolean brokersCreateTopics() {
        return autoCreation;
    }

    @Override
    public boolean isStrict() {
        return strict;
    }

    private static Map<String, String> config(String connector, String... settings) {
        Map<String, String> config = new HashMap<>(Map.of("connector.class", connector));
        Stream.of(settings).map(setting -> setting.split("=", 2))
                .forEach(pair -> config.put(pair[0], pair[1]));
        return config;
    }

    private Translation translate(String connector, String... settings) {
        Translation translation =
                new Translator(TranslationRules.load(), this).translate(config(connector, settings));
        assertEquals(config(connector, settings),
                Translation.undo(translation.config(), translation.config()));
        return translation;
    }

    @Test
    void aClassIsReplacedOnlyIfTheOriginalIsMissing() {
        assertEquals("io.riparium.connect.s3.S3SinkConnector", translate(S3).get("connector.class"));
        installed.put(S3, 10);
        assertEquals(config(S3), translate(S3).config());
    }

    @Test
    void oldKeysAreAddedUnderTheirNewNamesUnlessThoseAreSet() {
        Translation translation =
                translate(MYSQL, "database.server.name=old", "topic.prefix=new", "table.whitelist=a.b",
                        "database.history.producer.ssl.key.password=secret", "snapshot.mode=schema_only",
                        "database.history=io.debezium.relational.history.FileDatabaseHistory");

        assertEquals("new", translation.get("topic.prefix"));
        assertEquals("a.b", translation.get("table.include.list"));
        assertEquals("secret", translation.get(HISTORY + "producer.ssl.key.password"));
        assertEquals("no_data", translation.get("snapshot.mode"));
        assertEquals("io.debezium.storage.file.history.FileSchemaHistory",
                translation.get("schema.history.internal"));
        assertEquals(List.of(), translation.keysUnder(HISTORY + "kafka."));
        assertFalse(translation.notices().toString().contains("secret"));
    }

    @Test
    void aRealDebezium1IsLeftAlone() {
        installed.put(MYSQL, 1);
        assertEquals(List.of(),
                translate(MYSQL, "database.server.name=a", "snapshot.mode=schema_only").notices());
    }

    @Test
    void transformsAreTranslatedToo() {
        Translation translation =
                translate(S3, "transforms=a, u", "transforms.u.type=" + UNWRAP,
                        "transforms.u.delete.handling.mode=rewrite");
        assertEquals("rewrite", translation.get("transforms.u.delete.tombstone.handling.mode"));
    }

    @Test
    void theWorkersCredentialsGoOnlyToItsOwnListener() {
        String servers = HISTORY + "kafka.bootstrap.servers", login = HISTORY + "consumer.sasl.jaas.config";
        assertEquals("${reference}", translate(MYSQL, "topic.prefix=a").get(login));
        assertEquals("${reference}",
                translate(MYSQL, "topic.prefix=a", servers + "=127.5.2.1:9098").get(login));
        assertEquals("", translate(MYSQL, "topic.prefix=a", servers + "=other:9098").get(login));
        assertEquals("",
                translate(MYSQL, "topic.prefix=a", HISTORY + "consumer.security.protocol=SSL").get(login));
        assertEquals("${riparium:bootstrap.servers}",
                translate(MYSQL, "topic.prefix=a", servers + "=127.5.2.1:9096,other:1").get(servers));
    }

    @Test
    void theHistoryClientOfDebezium1GetsTheWorkersLoginUnlessItHasItsOwn() {
        String[] settings =
                {"database.history.kafka.topic=a", "database.history.producer.security.protocol=SSL"};
        assertEquals(List.of(), translate(MYSQL, settings).keysUnder("database.history.consumer."));
        installed.put(MYSQL, 1);
        assertEquals("${reference}",
                translate(MYSQL, settings).get("database.history.consumer.sasl.jaas.config"));
        assertEquals(List.of("security.protocol"),
                translate(MYSQL, settings).keysUnder("database.history.producer."));
    }

    @Test
    void anEditedCopyKeepsItsEditsAndLosesStaleAdditions() {
        Map<String, String> stored =
                translate(MYSQL, "database.server.name=a", "table.whitelist=x", "snapshot.mode=schema_only")
                        .config();
        Map<String, String> edited = new HashMap<>(stored);
        edited.putAll(
                Map.of("database.server.name", "b", "table.include.list", "y", "snapshot.mode", "initial"));
        assertEquals(
                config(MYSQL, "database.server.name=b", "table.whitelist=x", "table.include.list=y",
                        "snapshot.mode=initial"),
                Translation.undo(edited, stored));
    }

    @Test
    void sourcesCreateTheirTopicsIfTheBrokersDoNot() {
        String key = "topic.creation.default.partitions";
        assertEquals("", translate(MYSQL).get(key));
        autoCreation = false;
        assertEquals("-1", translate(MYSQL).get(key));
        assertEquals("3", translate(MYSQL, key + "=3").get(key));
    }

    @Test
    void strictModeChangesNothingAndSaysWhatItWithholds() {
        strict = true;
        autoCreation = false;

        Map.of(config(S3), "io.riparium.connect.s3.S3SinkConnector runs instead",
                config(MYSQL, "database.server.name=a", "tasks.max=2"), "translated to topic.prefix",
                config(MYSQL), "Added topic.creation.default.partitions",
                config("io.riparium.connect.s3.S3SinkConnector"), "own plugins")
                .forEach((original, repair) -> {
                    Translation translation =
                            new Translator(TranslationRules.load(), this).translate(original);
                    Map<String, String> stored = translation.config();
                    String notice = stored.remove(Translation.NOTICES);

                    assertTrue(notice.startsWith("Strict mode") && notice.contains(repair), notice);
                    assertEquals(original, stored);
                    assertEquals(Map.of(), translation.errors());
                });

        assertEquals(config("example.Sink"), translate("example.Sink").config());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theFiltersThatKafka4RemovedStillApply(boolean isStrict) {
        strict = isStrict;
        String replace = "org.apache.kafka.connect.transforms.ReplaceField$Value";
        String mirror = "org.apache.kafka.connect.mirror.MirrorSourceConnector";
        installed.putAll(Map.of(replace, 4, mirror, 4));

        Translation translation =
                translate(mirror, "topics.blacklist=private", "transforms=t", "transforms.t.type=" + replace,
                        "transforms.t.blacklist=card", "transforms.t.whitelist=id");

        assertEquals(List.of("private", "card", "id"),
                Stream.of("topics.exclude", "transforms.t.exclude", "transforms.t.include")
                        .map(translation::get).toList());
        assertEquals(!isStrict, translation.has("key.converter"));
        assertFalse(translation.notices().stream()
                .anyMatch(notice -> notice.matches("Strict mode.*blacklist.*")));
    }

    @Test
    void debeziumGetsOneTask() {
        assertEquals(Set.of("tasks.max"), translate(MYSQL, "tasks.max=10").errors().keySet());
        assertEquals(Map.of(), translate(MYSQL, "tasks.max=1").errors());
    }

    @Test
    void theHeaderIsShortAscii() throws IOException {
        assertEquals("[\"\\u00E9\\n\"]", TranslationFilter.header(List.of("\u00e9\n", "x".repeat(9_000))));
    }
}
