package io.riparium.connect.converters;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import java.io.IOException;
import java.util.Base64;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.DataException;

/** Converts records to and from Protobuf. Schemas travel as serialized descriptors, so the registry does the parsing. */
public final class ProtobufConverter extends RegistryConverter {
    private static final String OPTIONAL_FOR_NULLABLES = "optional.for.nullables";

    public ProtobufConverter() {
        super("PROTOBUF");
    }

    @Override
    public ConfigDef config() {
        return RegistryConfig.definition().define(OPTIONAL_FOR_NULLABLES, ConfigDef.Type.BOOLEAN, true,
                ConfigDef.Importance.MEDIUM,
                "Declare nullable fields as optional. Otherwise null is read back as zero or as an empty string.");
    }

    @Override
    String derive(Schema schema, RegistryConfig settings) {
        if (schema == null) {
            throw new DataException(
                    "Protobuf needs records with a schema. Use JsonConverter, or register a schema and set use.latest.version.");
        }
        FileDescriptorProto file = new ProtobufSchemaWriter(settings.getBoolean(OPTIONAL_FOR_NULLABLES)).write(schema);
        return Base64.getEncoder().encodeToString(file.toByteArray());
    }

    @Override
    Codec compile(RegistrySchema schema, RegistryConfig settings) throws IOException {
        return new ProtobufCodec(ProtobufFiles.link(schema));
    }
}
