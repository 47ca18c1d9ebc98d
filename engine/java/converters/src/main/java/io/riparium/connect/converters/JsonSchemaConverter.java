package io.riparium.connect.converters;

import java.io.IOException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.connect.data.Schema;

/** Converts records to and from JSON that a registered JSON Schema describes. */
public final class JsonSchemaConverter extends RegistryConverter {
    /** The name of a string schema whose values are JSON text. */
    public static final String JSON_TEXT = JsonSchemaReader.JSON_TEXT;
    private static final String VALIDATE = "json.fail.invalid.schema";
    private static final String DECIMAL_FORMAT = "decimal.format";
    private static final String OPEN_OBJECTS = "object.additional.properties";

    public JsonSchemaConverter() {
        super("JSON");
    }

    @Override
    public ConfigDef config() {
        return RegistryConfig.definition()
                .define(VALIDATE, Type.BOOLEAN, false, Importance.MEDIUM,
                        "Validate each record against its schema.")
                .define(DECIMAL_FORMAT, Type.STRING, "NUMERIC",
                        ConfigDef.CaseInsensitiveValidString.in("NUMERIC", "BASE64"),
                        Importance.LOW, "How decimals are written. Both formats can be read.")
                .define(OPEN_OBJECTS, Type.BOOLEAN, true, Importance.MEDIUM,
                        "Allow additional properties in registered schemas. Turn it off to make new fields "
                                + "backward compatible.");
    }

    @Override
    String derive(Schema schema, RegistryConfig settings) {
        return writer(settings).schema(schema).toString();
    }

    @Override
    Codec compile(RegistrySchema schema, RegistryConfig settings) throws IOException {
        return new JsonCodec(schema, writer(settings), settings.getBoolean(VALIDATE));
    }

    private static JsonWriter writer(RegistryConfig settings) {
        return new JsonWriter(settings.getString(DECIMAL_FORMAT).equalsIgnoreCase("NUMERIC"),
                settings.getBoolean(OPEN_OBJECTS));
    }
}
