package io.riparium.connect.converters;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.utils.ByteUtils;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.DataException;

/**
 * A message of one file, after the path of indexes that selects its type. Length and indexes are zigzag
 * varints.
 */
final class ProtobufCodec implements Codec {
    private record ReaderKey(Descriptor type, Integer version) {}

    private final FileDescriptor file;
    private final Map<ReaderKey, ProtobufReader> readers = new HashMap<>();

    ProtobufCodec(FileDescriptor file) {
        this.file = file;
    }

    @Override
    public String recordName() {
        return at(file.getMessageTypes(), 0).getFullName();
    }

    @Override
    public Schema describe(String name) {
        return new ProtobufReader(message(name), null).schema();
    }

    @Override
    public void write(Schema schema, Object value, ByteArrayOutputStream out) throws IOException {
        Descriptor type = message(schema == null ? null : schema.name());
        DataOutputStream indexes = new DataOutputStream(out);
        if (type.getIndex() > 0) { // The path [0] is abbreviated to one zero.
            ByteUtils.writeVarint(1, indexes);
        }
        ByteUtils.writeVarint(type.getIndex(), indexes);
        ProtobufValueWriter.message(type, value).writeTo(out);
    }

    @Override
    public SchemaAndValue read(ByteBuffer payload, Integer version) throws IOException {
        int length = ByteUtils.readVarint(payload);
        if (length < 0) {
            throw new DataException("The record's message indexes are malformed.");
        }

        Descriptor type = at(file.getMessageTypes(), length == 0 ? 0 : ByteUtils.readVarint(payload));
        for (int depth = 1; depth < length; depth++) {
            type = nested(type, ByteUtils.readVarint(payload));
        }

        return readers
                .computeIfAbsent(new ReaderKey(type, version), key -> new ProtobufReader(key.type(), version))
                .read(DynamicMessage.parseFrom(type, Utils.toArray(payload)));
    }

    /** Returns the top-level message that has this name, or else the first. */
    private Descriptor message(String name) {
        return file.getMessageTypes().stream().filter(message -> message.getFullName().equals(name))
                .findFirst().orElse(at(file.getMessageTypes(), 0));
    }

    /**
     * A map entry is never the type of a record, so a writer whose index selects one has not counted them.
     */
    private static Descriptor nested(Descriptor parent, int index) {
        Descriptor type = at(parent.getNestedTypes(), index);
        return type.getOptions().getMapEntry()
                ? at(parent.getNestedTypes().stream().filter(other -> !other.getOptions().getMapEntry())
                        .toList(), index)
                : type;
    }

    private static Descriptor at(List<Descriptor> types, int index) {
        if (index < 0 || index >= types.size()) {
            throw new DataException("The schema has no message with the index " + index + ".");
        }
        return types.get(index);
    }
}
