package io.riparium.connect.extension;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;

class RipariumWorkerTest {
    private static String converterWith(String key) {
        Map<String, String> properties =
                new HashMap<>(Map.of("value.converter", "io.confluent.connect.protobuf.ProtobufConverter",
                        key, "true"));
        RipariumWorker.replaceMissingConverter(properties, "value.converter", false);
        return properties.get("value.converter");
    }

    @Test
    void anUnsupportedKeyOfTheWorkersConverterIsRefusedByName() {
        assertEquals("io.riparium.connect.converters.ProtobufConverter",
                converterWith("value.converter.schemas.enable"));
        String key = "value.converter.int.for.enums";
        assertTrue(assertThrows(ConfigException.class, () -> converterWith(key)).getMessage().contains(key));
    }
}
