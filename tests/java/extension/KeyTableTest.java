package io.riparium.connect.extension;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class KeyTableTest implements WorkerEnvironment {
    private static final TranslationRules RULES = TranslationRules.load();
    private static final String HTTP = "io.confluent.connect.http.HttpSinkConnector",
            OWN_HTTP = RULES.classes().get(HTTP);

    @Override
    public Optional<PluginInfo> plugin(String name) {
        return Optional.of(new PluginInfo(name, 3, false))
                .filter(plugin -> RULES.classes().containsValue(name));
    }

    @Override
    public Connection connection() {
        return new Connection(List.of("127.5.1.1:9098"), true, Map.of("sasl.jaas.config", "${reference}"));
    }

    @Override
    public boolean brokersCreateTopics() {
        return true;
    }

    /** {@code settings} are separated by spaces. */
    private Translation translate(String connector, String settings) {
        Map<String, String> config = new HashMap<>(Map.of("connector.class", connector));
        Stream.of(settings.split(" ")).map(setting -> setting.split("=", 2))
                .forEach(pair -> config.put(pair[0], pair[1]));
        Translation translation = new Translator(RULES, this).translate(config);
        assertEquals(config, Translation.undo(translation.config(), translation.config()));
        return translation;
    }

    @Test
    void everyReplacedConnectorAndConverterHasATable() {
        RULES.classes().keySet().stream().filter(name -> name.matches(".*(Connector|Converter)"))
                .forEach(name -> assertFalse(RULES.table(name).rows().isEmpty(), name));
    }

    @Test
    void everySupportedKeyIsInATestAgainstAServer() throws IOException {
        List<String> methods = new ArrayList<>(); // Each starts with the names of its file and of itself.
        for (String file : List.of("keys", "own_plugins", "jdbc_sink")) {
            String text = Files
                    .readString(Path.of("../../../tests/interop/connect/connect_" + file + "_slow_test.py"));
            Stream.of(text.split("\n    def ")).forEach(method -> methods.add(file + " " + method));
        }

        List<String> untested = new ArrayList<>();
        RULES.keys().values().stream().flatMap(List::stream).distinct().forEach(table -> {
            String tests = methods.stream()
                    .filter(method -> method.split("\\(", 2)[0].contains(table.replace('-', '_')))
                    .toList().toString();
            KeyTable.load(List.of(table)).rows().stream()
                    .filter(row -> row.action() == KeyTable.Action.SAME
                            || row.action() == KeyTable.Action.SET)
                    .filter(row -> !tests.contains(("'" + row.key() + "'").replace("*'", "")))
                    .forEach(row -> untested.add(table + ": " + row.key()));
        });

        assertEquals(List.of(), untested);
    }

    /** These have the shapes that tutorials and public repositories use. */
    @ParameterizedTest
    @CsvSource({
            "http.HttpSinkConnector, confluent.license= confluent.topic.replication.factor=1 "
                    + "reporter.error.topic.name=e",
            "http.HttpSinkConnector, ssl.enabled=true https.ssl.keystore.type=JKS oauth2.token.property=t "
                    + "regex.separator=;",
            "elasticsearch.ElasticsearchSinkConnector, type.name=_doc schema.ignore=false linger.ms=50 "
                    + "topic.index.map=a:b",
            "s3.S3SinkConnector, storage.class=io.confluent.connect.s3.storage.S3Storage "
                    + "s3.retry.backoff.ms=500 s3.proxy.url=",
            "s3.S3SinkConnector, s3.credentials.provider.sts.role.arn=r s3.wan.mode=FALSE "
                    + "schema.generator.class=a.B",
            "jdbc.JdbcSourceConnector, table.include.list=.* incrementing.column.mapping=.*:id "
                    + "connection.sslmode=require"})
    void aUsualConfigurationIsAccepted(String connector, String settings) {
        assertEquals(Map.of(), translate("io.confluent.connect." + connector, settings).errors());
    }

    @Test
    void aRefusalNamesTheKeyButNotItsValue() {
        for (String connector : List.of(HTTP, OWN_HTTP)) {
            Map<String, String> errors =
                    translate(connector,
                            "http.proxy.password=hunter2 https.ssl.endpoint.identification.algorithm=")
                            .errors();
            assertEquals(Set.of("http.proxy.password", "https.ssl.endpoint.identification.algorithm"),
                    errors.keySet());
            errors.forEach(
                    (key, error) -> assertTrue(error.contains(key) && !error.contains("hunter2"), error));
        }
    }

    @Test
    void onlyAReplacedClassGetsTheOriginalsDefaults() {
        Translation replaced = translate(HTTP, "max.retries=1");
        assertEquals(List.of("1", "400-", "true"),
                Stream.of("max.retries", "retry.on.status.codes", KeyTable.COMPATIBLE).map(replaced::get)
                        .toList());
        assertEquals(List.of(), translate(OWN_HTTP, "max.retries=1").notices());
    }

    @Test
    void noticesNameUnusedKeysMissingKeysAndUnsupportedDefaults() {
        String notices =
                translate("io.confluent.connect.s3.S3SinkConnector", "s3.elastic.buffer.enable=true")
                        .notices().toString();
        for (String text : List.of("no effect here: s3.elastic.buffer.enable", "fail without: flush.size",
                "not supported: enhanced.avro.schema.support=true")) {
            assertTrue(notices.contains(text), notices);
        }
    }

    @Test
    void theRedshiftPortCanComeFromAConfigProvider() {
        Translation translation = translate(JdbcSinkTranslation.REDSHIFT,
                "aws.redshift.domain=h aws.redshift.database=d aws.redshift.port=${secretsmanager:db:port}");
        assertEquals(Map.of(), translation.errors());
        assertEquals("jdbc:postgresql://h:${secretsmanager:db:port}/d", translation.get("connection.url"));
    }

    @Test
    void ourOpenSearchSinkDoesNotIgnoreAivensKeys() {
        assertEquals(Set.of("index.write.method", "behavior.on.version.conflict"),
                translate("io.riparium.connect.opensearch.OpenSearchSinkConnector",
                        "index.write.method=upsert behavior.on.version.conflict=fail").errors().keySet());
    }

    @Test
    void protobufWrappersAreAccepted() {
        assertEquals(Map.of(), translate(HTTP,
                "key.converter=io.confluent.connect.protobuf.ProtobufConverter "
                        + "key.converter.wrapper.for.nullables=true")
                .errors());
    }

    @Test
    void theReporterUsesTheWorkersConnection() {
        Translation translation = translate(HTTP, "reporter.error.topic.name=errors");
        assertEquals("${riparium:bootstrap.servers}", translation.get("reporter.bootstrap.servers"));
        assertEquals("${reference}", translation.get("reporter.producer.sasl.jaas.config"));
        assertFalse(translate(HTTP, "a=b").has("reporter.bootstrap.servers"));
    }

    static Stream<String> publicConfigurations() throws IOException {
        return Files.readString(Path.of("../../../tests/java/extension/public-configurations.txt"))
                .replace("\n  ", " ").lines()
                .filter(line -> !line.startsWith("#"));
    }

    private static String originalClass(String simpleName) {
        return RULES.classes().keySet().stream().filter(name -> name.endsWith("." + simpleName)).findAny()
                .orElseThrow();
    }

    @ParameterizedTest
    @MethodSource("publicConfigurations")
    void onlyTheMarkedKeysOfAPublicConfigurationAreRefused(String line) {
        List<String> words = List.of(line.split(" ")), settings = new ArrayList<>(),
                refused = new ArrayList<>();
        for (String word : words.subList(1, words.size())) {
            String[] pair = word.replace("!", "").split("=", 2);
            String value = pair.length == 1 ? "1" : pair[1];
            settings.add(pair[0] + "="
                    + (pair[0].endsWith(".converter") ? originalClass(value + "Converter") : value));
            if (word.startsWith("!")) refused.add(pair[0]);
        }

        var errors =
                translate(originalClass(words.get(0) + "Connector"), String.join(" ", settings)).errors();
        assertEquals(Set.copyOf(refused), errors.keySet(), errors.toString());
    }
}
