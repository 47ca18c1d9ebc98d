package io.riparium.sql.runtime.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.riparium.sql.runtime.common.ServerException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PropertyPolicyTest {
    @ParameterizedTest
    @ValueSource(strings = {"bootstrap.servers", "sasl.jaas.config", "ssl.truststore.location",
            "security.providers", "state.dir",
            "config.providers", "config.providers.file.class", "metric.reporters", "interceptor.classes",
            "rocksdb.config.setter",
            "task.assignor.class", "default.client.supplier", "partition.assignment.strategy",
            "value.deserializer", "group.id",
            "application.server", "transactional.id", "errors.dead.letter.queue.topic.name",
            "ksql.schema.registry.url"})
    void refusesReservedPropertiesUnderEveryPrefix(String name) {
        for (String prefix : List.of("", "ksql.streams.", "producer.", "ksql.streams.main.consumer.",
                "consumer.admin.")) {
            assertThrows(ServerException.class,
                    () -> PropertyPolicy.validate(Map.of(prefix + name, "java.lang.String")));
        }
    }

    @ParameterizedTest
    @CsvSource({"auto.offset.reset,none", "commit.interval.ms,soon", "processing.guarantee,twice",
            "num.stream.threads,0",
            "num.stream.threads,1000", "producer.batch.size,2000000000", "topic.x,${file:/etc/passwd:root}"})
    void refusesInvalidValues(String name, String value) {
        assertThrows(ServerException.class, () -> PropertyPolicy.validate(Map.of(name, value)));
    }

    @ParameterizedTest
    @CsvSource({"ksql.fail.on.deserialization.error,true,false", "ksql.headers.columns.enabled,false,TRUE",
            "ksql.functions.collect_set.limit,0,5000", "ksql.functions.collect_list.limit,30001,1",
            "ksql.persistence.wrap.single.values,no,false", "ksql.query.pull.table.scan.enabled,off,false",
            "ksql.sink.partitions,4,", "ksql.queries.file,a.sql,"})
    void refusesByNameWhatItCannotHonour(String name, String refused, String accepted) {
        ServerConfig server = server(Map.of());
        Exception error = assertThrows(ServerException.class, () -> server.requireOverridable(name, refused));
        assertTrue(error.getMessage().contains(name));
        assertTrue(assertThrows(ConfigException.class, () -> server(Map.of(name, refused))).getMessage()
                .contains(name));

        if (accepted != null) {
            server.requireOverridable(name, accepted);
            server(Map.of(name, accepted));
        }
    }

    @ParameterizedTest
    @CsvSource({"num.stream.threads,2", "producer.linger.ms,1", "ksql.query.pull.table.scan.enabled,true"})
    void aRequestCannotOverrideWhatTheServerDenies(String name, String value) {
        server(Map.of()).requireOverridable(name, value);
        ServerConfig strict = server(Map.of(ServerConfig.TABLE_SCANS, "false",
                "ksql.properties.overrides.denylist", "linger.ms, ksql.streams.num.stream.threads"));
        assertThrows(ServerException.class, () -> strict.requireOverridable(name, value));
    }

    @Test
    void aStatementStoresTheServersFunctionLimits() {
        String limit = "ksql.functions.collect_list.limit";
        assertEquals("7", server(Map.of(limit, "7")).statementProperties(Map.of()).get(limit));
    }

    private static ServerConfig server(Map<String, String> properties) {
        Map<String, String> all =
                new HashMap<>(Map.of("bootstrap.servers", "unused:1", "state.dir", "unused"));
        all.putAll(properties);
        return new ServerConfig(all);
    }

    @Test
    void keepsOtherPropertiesUnderOneName() {
        assertEquals(Map.of("auto.offset.reset", "earliest", "producer.linger.ms", "5", "unknown", "x"),
                PropertyPolicy.validate(
                        Map.of("consumer.auto.offset.reset", "EARLIEST", "ksql.streams.producer.linger.ms",
                                "5", "unknown", "x")));
    }

    @ParameterizedTest
    @CsvSource({"sasl.jaas.config,x,[hidden]", "ssl.keystore.key,x,[hidden]",
            "registry.basic.auth.user.info,x,[hidden]",
            "registry.bearer.auth.token,x,[hidden]",
            "ksql.schema.registry.url,http://a:b@host,http://[hidden]@host",
            "ksql.persistence.default.format.key,JSON,JSON"})
    void masksSecrets(String name, String value, String expected) {
        assertEquals(expected, PropertyPolicy.displayValue(name, value));
    }
}
