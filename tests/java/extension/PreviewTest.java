package io.riparium.connect.extension;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.runtime.isolation.Plugins;
import org.junit.jupiter.api.Test;

class PreviewTest {
    private static final Plugins PLUGINS = new Plugins(Map.of("plugin.discovery", "service_load"));
    private static final Map<String, String> WORKER =
            Map.of("key.converter", "StringConverter", "value.converter", "JsonConverter",
                    "value.converter.schemas.enable", "false");
    private static final Map<String, String> TRANSFORMS = Map.of("transforms", "drop,route",
            "transforms.drop.type", "Filter", "transforms.drop.predicate", "kept", "transforms.drop.negate",
            "true",
            "predicates.kept.type", "HasHeaderKey", "predicates.kept.name", "keep",
            "transforms.route.type", "RegexRouter", "transforms.route.regex", "(.*)",
            "transforms.route.replacement", "$1-out");

    private static List<Preview.Stage> run(Map<String, String> config, String header) {
        try (PreviewPlugins plugins = new PreviewPlugins(PLUGINS, WORKER, config)) {
            return Preview.create(plugins).run("t",
                    new Preview.Input(0, 5, 1L, Utils.utf8("k"), Utils.utf8("{\"a\":[1]}"),
                            List.of(new Preview.Header(header, null))));
        }
    }

    @Test
    void predicatesDecideWhichRecordsATransformSees() {
        assertEquals(new Preview.Stage("route", "t-out", "\"k\"", "{\"a\":[1]}", false, null),
                run(TRANSFORMS, "keep").get(2));
        assertEquals(List.of(false, true),
                run(TRANSFORMS, "other").stream().map(Preview.Stage::dropped).toList());
    }

    @Test
    void aConnectorsOwnConverterInheritsNoSettingOfTheWorker() {
        assertTrue(run(Map.of("value.converter", "JsonConverter"), "h").get(0).error()
                .matches("value.converter: .*schemas.enable.*"));
    }

    @Test
    void aMissingClassIsNamedWithItsKey() {
        assertTrue(assertThrows(ConnectException.class,
                () -> run(Map.of("transforms", "x", "transforms.x.type", "Nope"), "h"))
                .getMessage().startsWith("transforms.x.type: the class Nope"));
    }
}
