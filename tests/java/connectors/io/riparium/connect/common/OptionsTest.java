package io.riparium.connect.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.riparium.connect.http.HttpSinkConnector;
import io.riparium.connect.jdbc.JdbcSourceConnector;
import io.riparium.connect.s3.S3SinkConnector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.connect.connector.Connector;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.source.SourceConnector;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OptionsTest {
    private static final Path TABLES = Path.of("../extension/src/main/resources/keys");

    private static List<Connector> connectors() {
        List<Connector> connectors = new ArrayList<>();
        ServiceLoader.load(SinkConnector.class).forEach(connectors::add);
        ServiceLoader.load(SourceConnector.class).forEach(connectors::add);
        connectors.removeIf(connector -> !connector.getClass().getName().startsWith("io.riparium."));
        assertEquals(9, connectors.size());
        return connectors;
    }

    private static Map<String, String> errors(Connector connector, String config) {
        return connector.validate(Fixtures.config(config)).configValues().stream()
                .filter(value -> !value.errorMessages().isEmpty())
                .collect(Collectors.toMap(ConfigValue::name, value -> value.errorMessages().get(0)));
    }

    @Test
    void everyKeyCanBeShownInAFormAndSecretsArePasswords() {
        for (Connector connector : connectors()) {
            assertFalse(errors(connector, "").isEmpty());
            connector.config().configKeys().forEach((name, key) -> {
                assertFalse(key.group.isEmpty() || key.displayName.isEmpty() || key.documentation.isEmpty(),
                        name);
                boolean isSecret = name
                        .matches(".*(password|secret).*|.*(token|headers|keystore.key)(?<!kafka.headers)");
                assertEquals(isSecret, key.type == ConfigDef.Type.PASSWORD, name);
            });
        }
    }

    /** The format of the tables is in the README.md beside them. */
    @Test
    void aKeyTableAgreesWithTheKeysAndDefaultsOfItsConnector() throws IOException {
        JsonNode rules = new ObjectMapper().readTree(TABLES.resolveSibling("translations.json").toFile());

        List<String> wrong = new ArrayList<>();
        for (Connector connector : connectors()) {
            for (var replacement : rules.get("classes").properties()) {
                if (!replacement.getValue().asText().equals(connector.getClass().getName())) continue;
                for (JsonNode table : rules.get("keys").get(replacement.getKey())) {
                    Files.readAllLines(TABLES.resolve(table.asText() + ".txt")).stream()
                            .filter(line -> !line.startsWith("#")
                                    && !agrees(connector.config(), line.split(" {2,}")))
                            .forEach(wrong::add);
                }
            }
        }

        assertEquals(List.of(), wrong);
    }

    private static boolean agrees(ConfigDef definition, String[] row) {
        if (row[0].endsWith("*")) return true;
        ConfigDef.ConfigKey key =
                definition.configKeys().get(row[2].startsWith("set ") ? row[2].substring(4) : row[0]);
        if (!row[2].equals("same")) return row[2].startsWith("set") == (key != null);
        return key != null && (row[1].matches("-|required")
                || row[1].equalsIgnoreCase(ConfigDef.convertToString(key.defaultValue, key.type)));
    }

    /** These have the shapes that tutorials and public repositories use. */
    @ParameterizedTest
    @ValueSource(strings = {
            "reporter.bootstrap.servers=b:9092 reporter.result.topic.name=ok "
                    + "reporter.result.topic.value.format=string",
            "auth.type=OAUTH2 oauth2.token.url=https://h/t oauth2.client.id=a oauth2.client.secret=b "
                    + "request.method=post",
            "regex.patterns=^~$ regex.replacements=[~] batch.max.size=9 batch.key.pattern=${topic}",
            "https.ssl.protocol=TLSv1.2 https.ssl.keystore.location=/k http.proxy.host=p "
                    + "http.proxy.port=3128"})
    void aUsualHttpSinkIsValid(String config) {
        assertEquals(Map.of(),
                errors(new HttpSinkConnector(), "http.api.url=https://h/${key}/${a.b} " + config));
    }

    @ParameterizedTest
    @ValueSource(strings = {"regex.patterns=(", "regex.patterns=a~b regex.replacements=c", "auth.type=OAUTH2",
            "http.proxy.host=p",
            "regex.patterns=a request.body.format=json",
            "riparium.compatible=true request.body.format=json batch.prefix=x"})
    void anIncompleteOrContradictoryHttpSinkIsRefused(String config) {
        assertEquals(1, errors(new HttpSinkConnector(), "http.api.url=https://h " + config).size());
    }

    @Test
    void aRuleAcrossKeysIsReportedAtTheKeyToSet() {
        assertEquals(Set.of("timestamp.column.name"),
                errors(new JdbcSourceConnector(), "connection.url=jdbc:mysql://h/d mode=timestamp").keySet());
    }

    @Test
    void tablePatternsMustBeValidAndNotMixedWithNames() {
        String url = "connection.url=jdbc:mysql://h/d ";
        assertEquals(Map.of(),
                errors(new JdbcSourceConnector(), url + "table.include.list=d.a.* table.exclude.list=.*b"));
        assertEquals(Set.of("table.exclude.list"),
                errors(new JdbcSourceConnector(), url + "table.exclude.list=*").keySet());
        assertEquals(Set.of("table.include.list"),
                errors(new JdbcSourceConnector(), url + "table.include.list=a table.blacklist=b").keySet());
    }

    @Test
    void anInvalidUrlIsNotQuoted() {
        String error =
                errors(new HttpSinkConnector(), "http.api.url=http://me:hunter2@host/{").get("http.api.url");
        assertFalse(error.contains("hunter2"), error);
    }

    @Test
    void aNullValueCountsAsUnset() {
        Map<String, String> config = Fixtures.config("s3.bucket.name=b");
        config.put("topics.dir", null);
        config.put("flush.size", null);
        S3SinkConnector connector = new S3SinkConnector();
        connector.start(config);
        assertFalse(connector.taskConfigs(1).get(0).containsKey("topics.dir"));
    }

    @Test
    void theDialectMustMatchTheUrl() {
        String config = "connection.url=jdbc:mysql://h/d dialect.name=";
        assertEquals(Map.of(), errors(new JdbcSourceConnector(), config + "MySqlDatabaseDialect"));
        assertEquals(Set.of("dialect.name"),
                errors(new JdbcSourceConnector(), config + "PostgreSqlDatabaseDialect").keySet());
    }
}
