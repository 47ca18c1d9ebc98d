package io.riparium.connect.converters;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import java.io.IOException;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;

/**
 * Protobuf messages without a schema ID, whose fields are numbered by position. Any thread. Bad data may
 * throw any exception.
 */
public final class PlainProtobuf {
    private final Descriptor type;
    private final ProtobufReader reader;

    public PlainProtobuf(Schema struct, ProtobufConverter.Nullable nullable) throws IOException {
        type = ProtobufFiles.link(new RegistrySchema(ProtobufConverter.derive(struct, nullable), Map.of()))
                .getMessageTypes()
                .get(0);
        reader = new ProtobufReader(type, null);
    }

    public byte[] write(Object struct) {
        return ProtobufValueWriter.message(type, struct).toByteArray();
    }

    public SchemaAndValue read(byte[] bytes) throws IOException {
        return reader.read(DynamicMessage.parseFrom(type, bytes));
    }
}
