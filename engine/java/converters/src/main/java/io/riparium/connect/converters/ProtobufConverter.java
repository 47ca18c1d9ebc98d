package io.riparium.connect.converters;

import java.io.IOException;
import java.util.Base64;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.DataException;

/**
 * Converts records to and from Protobuf. Schemas travel as serialized descriptors, so the registry does the
 * parsing.
 */
public final class ProtobufConverter extends RegistryConverter {
    /** How a primitive field tells null from zero. With NONE it does not. */
    public enum Nullable {
        NONE, OPTIONAL, WRAPPER
    }

    /** The name of the string schema of a decimal whose field declares no scale. */
    public static final String DECIMAL_TEXT = ProtobufReader.DECIMAL;
    public static final String WRAPPER_FOR_NULLABLES = "wrapper.for.nullables";
    private static final String OPTIONAL_FOR_NULLABLES = "optional.for.nullables";

    public ProtobufConverter() {
        super("PROTOBUF");
    }

    @Override
    public ConfigDef config() {
        return RegistryConfig.definition().define(OPTIONAL_FOR_NULLABLES, ConfigDef.Type.BOOLEAN, true,
                ConfigDef.Importance.MEDIUM,
                "Declare nullable fields as optional. Otherwise null is read back as zero or as an "
                        + "empty string.")
                .define(WRAPPER_FOR_NULLABLES, ConfigDef.Type.BOOLEAN, false, ConfigDef.Importance.MEDIUM,
                        "Declare nullable fields with wrapper types such as "
                                + "google.protobuf.StringValue instead.");
    }

    @Override
    String derive(Schema schema, RegistryConfig settings) {
        if (schema == null) {
            throw new DataException(
                    "Protobuf needs records with a schema. Use JsonConverter, or register a schema and set "
                            + "use.latest.version.");
        }

        if (settings.getBoolean(WRAPPER_FOR_NULLABLES)) {
            return derive(schema, Nullable.WRAPPER);
        }
        return derive(schema,
                settings.getBoolean(OPTIONAL_FOR_NULLABLES) ? Nullable.OPTIONAL : Nullable.NONE);
    }

    static String derive(Schema schema, Nullable nullable) {
        return Base64.getEncoder()
                .encodeToString(new ProtobufSchemaWriter(nullable).write(schema).toByteArray());
    }

    @Override
    Codec compile(RegistrySchema schema, RegistryConfig settings) throws IOException {
        return new ProtobufCodec(ProtobufFiles.link(schema));
    }
}
