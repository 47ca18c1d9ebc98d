import com.amazonaws.services.schemaregistry.deserializers.GlueSchemaRegistryKafkaDeserializer;
import com.amazonaws.services.schemaregistry.serializers.GlueSchemaRegistryKafkaSerializer;
import com.amazonaws.services.schemaregistry.serializers.json.JsonDataWithSchema;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericRecordBuilder;

/**
 * Serializes and deserializes {"total": 7} with AWS's library, against the Glue endpoint in the argument. For
 * each format it uses a first version, a compatible one with compression, and an incompatible one. It prints
 * each record in base64, or why it was refused.
 */
public class GlueRoundTrip {
    static Object order(String format, int version) throws Exception {
        Object total = List.<Object>of(7, 7L, "7").get(version);
        if (format.equals("AVRO")) {
            var schema = SchemaBuilder.record("Order").fields().name("total")
                    .type(List.of("int", "long", "string").get(version))
                    .noDefault();
            return new GenericRecordBuilder(schema.endRecord()).set("total", total).build();
        }

        if (format.equals("JSON")) {
            String schema = "{\"type\":\"object\",\"properties\":{\"total\":{\"type\":\"%s\"}}}";
            return JsonDataWithSchema
                    .builder(schema.formatted(List.of("integer", "number", "string").get(version)),
                            version < 2 ? "{\"total\":7}" : "{\"total\":\"7\"}")
                    .build();
        }

        var file = FileDescriptorProto.newBuilder().setName("order.proto").setPackage("shop")
                .setSyntax("proto3");
        file.addMessageTypeBuilder().setName("Order").addFieldBuilder().setName("total").setNumber(1)
                .setType(FieldDescriptorProto.Type
                        .valueOf("TYPE_" + List.of("INT32", "UINT32", "STRING").get(version)));
        file.addMessageTypeBuilder().setName("Address"); // It sorts first, so Order's index is 1.

        var type =
                FileDescriptor.buildFrom(file.build(), new FileDescriptor[0]).findMessageTypeByName("Order");
        return DynamicMessage.newBuilder(type).setField(type.findFieldByNumber(1), version < 2 ? 7 : total)
                .build();
    }

    static String roundTrip(String endpoint, String format, int version) throws Exception {
        Map<String, Object> config = Map.of("endpoint", endpoint, "region", "us-east-1", "dataFormat", format,
                "schemaAutoRegistrationEnabled", true, "compression", version == 1 ? "ZLIB" : "NONE",
                "avroRecordType", "GENERIC_RECORD", "protobufMessageType", "DYNAMIC_MESSAGE");
        Object sent = order(format, version);
        byte[] bytes = new GlueSchemaRegistryKafkaSerializer(config).serialize(format, sent);
        Object read = new GlueSchemaRegistryKafkaDeserializer(config).deserialize(format, bytes);
        if (!read.toString().equals(sent.toString())) throw new AssertionError(sent + " became " + read);
        return Base64.getEncoder().encodeToString(bytes);
    }

    public static void main(String[] args) throws Exception {
        for (String format : List.of("AVRO", "JSON", "PROTOBUF")) {
            for (int version = 0; version < 2; version++)
                System.out.println("record " + roundTrip(args[0], format, version));
            try {
                roundTrip(args[0], format, 2);
            } catch (RuntimeException refusal) {
                Throwable cause = refusal;
                while (cause.getCause() != null) cause = cause.getCause();
                System.out.println("refused " + cause.getMessage());
            }
        }
    }
}
