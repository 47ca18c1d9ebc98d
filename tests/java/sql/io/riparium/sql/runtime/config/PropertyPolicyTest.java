package io.riparium.sql.runtime.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.riparium.sql.runtime.common.ServerException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PropertyPolicyTest {
    @ParameterizedTest
    @ValueSource(strings = {"bootstrap.servers", "sasl.jaas.config", "ssl.truststore.location", "security.providers", "state.dir",
            "config.providers", "config.providers.file.class", "metric.reporters", "interceptor.classes", "rocksdb.config.setter",
            "task.assignor.class", "default.client.supplier", "partition.assignment.strategy", "value.deserializer", "group.id",
            "application.server", "transactional.id", "errors.dead.letter.queue.topic.name", "ksql.schema.registry.url"})
    void refusesReservedPropertiesUnderEveryPrefix(String name) {
        for (String prefix : List.of("", "ksql.streams.", "producer.", "ksql.streams.main.consumer.", "consumer.admin.")) {
            assertThrows(ServerException.class, () -> PropertyPolicy.validate(Map.of(prefix + name, "java.lang.String")));
        }
    }

    @ParameterizedTest
    @CsvSource({"auto.offset.reset,none", "commit.interval.ms,soon", "processing.guarantee,twice", "num.stream.threads,0",
            "num.stream.threads,1000", "producer.batch.size,2000000000", "topic.x,${file:/etc/passwd:root}"})
    void refusesInvalidValues(String name, String value) {
        assertThrows(ServerException.class, () -> PropertyPolicy.validate(Map.of(name, value)));
    }

    @Test
    void keepsOtherPropertiesUnderOneName() {
        assertEquals(Map.of("auto.offset.reset", "earliest", "producer.linger.ms", "5", "unknown", "x"), PropertyPolicy.validate(
                Map.of("consumer.auto.offset.reset", "EARLIEST", "ksql.streams.producer.linger.ms", "5", "unknown", "x")));
    }

    @ParameterizedTest
    @CsvSource({"sasl.jaas.config,x,[hidden]", "ssl.keystore.key,x,[hidden]", "registry.basic.auth.user.info,x,[hidden]",
            "registry.bearer.auth.token,x,[hidden]", "ksql.schema.registry.url,http://a:b@host,http://[hidden]@host",
            "ksql.persistence.default.format.key,JSON,JSON"})
    void masksSecrets(String name, String value, String expected) {
        assertEquals(expected, PropertyPolicy.displayValue(name, value));
    }
}
