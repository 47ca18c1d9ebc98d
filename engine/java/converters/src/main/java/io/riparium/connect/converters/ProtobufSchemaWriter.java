package io.riparium.connect.converters;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Type;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.WrappersProto;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;

/**
 * Maps a Connect schema to a proto3 file with one top-level message. Fields are numbered by position. An
 * instance maps one schema.
 */
final class ProtobufSchemaWriter {
    /**
     * The message around a key or value that is not a struct. Its encoding is that of Google's wrapper types.
     */
    static final String WRAPPER = "ConnectValue";
    /** Field parameters for what a Protobuf type cannot express. */
    static final String TYPE_PARAMETER = "connect.type", NAME_PARAMETER = "connect.name";
    private static final Pattern INVALID_IN_NAME = Pattern.compile("\\W|^(?=\\d|$)");
    private static final Map<String, Descriptor> LOGICAL_TYPES = Map.of(
            Decimal.LOGICAL_NAME, ProtobufFiles.DECIMAL.findMessageTypeByName("Decimal"),
            Date.LOGICAL_NAME, com.google.type.Date.getDescriptor(),
            Time.LOGICAL_NAME, com.google.type.TimeOfDay.getDescriptor(),
            Timestamp.LOGICAL_NAME, com.google.protobuf.Timestamp.getDescriptor());

    private final ProtobufConverter.Nullable nullable;
    private final Set<String> imports = new TreeSet<>();
    /** The full message name of each struct that is already declared. */
    private final Map<Schema, String> messageNames = new HashMap<>();

    ProtobufSchemaWriter(ProtobufConverter.Nullable nullable) {
        this.nullable = nullable;
    }

    static String identifier(String name) {
        return INVALID_IN_NAME.matcher(name).replaceAll("_");
    }

    FileDescriptorProto write(Schema schema) {
        Schema struct =
                schema.type() == Schema.Type.STRUCT ? schema
                        : SchemaBuilder.struct().name(WRAPPER).field("value", schema);
        List<String> path =
                Stream.of(Objects.requireNonNullElse(struct.name(), "ConnectDefault1").split("\\.", -1))
                        .map(ProtobufSchemaWriter::identifier).toList();

        FileDescriptorProto.Builder file =
                FileDescriptorProto.newBuilder().setName("default").setSyntax("proto3");
        if (path.size() > 1) {
            file.setPackage(String.join(".", path.subList(0, path.size() - 1)));
        }
        return file.addMessageType(message(struct, "." + String.join(".", path))).addAllDependency(imports)
                .build();
    }

    private DescriptorProto message(Schema struct, String fullName) {
        messageNames.put(struct, fullName);
        DescriptorProto.Builder message = DescriptorProto.newBuilder().setName(simpleName(fullName));
        struct.fields()
                .forEach(field -> message.addFieldBuilder().setName(identifier(field.name()))
                        .setNumber(field.index() + 1));

        for (Field source : struct.fields()) {
            FieldDescriptorProto.Builder field = message.getFieldBuilder(source.index());
            Schema schema = source.schema();
            if (schema.type() == Schema.Type.ARRAY) {
                setType(field.setLabel(Label.LABEL_REPEATED), schema.valueSchema(), message, fullName);
            } else if (schema.type() == Schema.Type.MAP) {
                DescriptorProto.Builder entry =
                        message.addNestedTypeBuilder()
                                .setName(ProtobufFiles.camelCase(field.getName()) + "Entry");
                entry.getOptionsBuilder().setMapEntry(true);
                setType(entry.addFieldBuilder().setName("key").setNumber(1), schema.keySchema(), message,
                        fullName);
                setType(entry.addFieldBuilder().setName("value").setNumber(2), schema.valueSchema(), message,
                        fullName);
                // map<K, V> has no place for labels and options.
                entry.getFieldBuilderList()
                        .forEach(part -> part.setLabel(Label.LABEL_OPTIONAL).clearOptions());

                field.setLabel(Label.LABEL_REPEATED).setType(Type.TYPE_MESSAGE)
                        .setTypeName(fullName + "." + entry.getName());
            } else {
                setType(field.setLabel(Label.LABEL_OPTIONAL), schema, message, fullName);
                if (schema.isOptional() && field.getType() != Type.TYPE_MESSAGE) {
                    makeNullable(field, message);
                }
            }
        }

        return message.build();
    }

    private void makeNullable(FieldDescriptorProto.Builder field, DescriptorProto.Builder message) {
        if (nullable == ProtobufConverter.Nullable.OPTIONAL) {
            String oneof = unusedName(message, "_" + field.getName());
            field.setProto3Optional(true).setOneofIndex(message.getOneofDeclCount());
            message.addOneofDeclBuilder().setName(oneof);
        } else if (nullable == ProtobufConverter.Nullable.WRAPPER) {
            Descriptor wrapper = WrappersProto.getDescriptor().getMessageTypes().stream()
                    .filter(type -> type.toProto().getField(0).getType() == field.getType()).findAny()
                    .orElseThrow();
            imports.add(wrapper.getFile().getName());
            field.setType(Type.TYPE_MESSAGE).setTypeName("." + wrapper.getFullName());
        }
    }

    private void setType(FieldDescriptorProto.Builder field, Schema schema, DescriptorProto.Builder parent,
            String parentName) {
        Map<String, String> parameters =
                new HashMap<>(Objects.requireNonNullElse(schema.parameters(), Map.of()));
        Descriptor logical = LOGICAL_TYPES.get(String.valueOf(schema.name()));
        if (logical != null) {
            imports.add(logical.getFile().getName());
            field.setType(Type.TYPE_MESSAGE).setTypeName("." + logical.getFullName());
        } else {
            field.setType(protobufType(schema, field.getName()));
            Optional.ofNullable(schema.name()).ifPresent(name -> parameters.put(NAME_PARAMETER, name));
        }

        if (schema.type() == Schema.Type.STRUCT) {
            if (!messageNames.containsKey(schema)) {
                String name = schema.name() == null ? ProtobufFiles.camelCase(field.getName())
                        : simpleName(schema.name());
                parent.addNestedType(
                        message(schema, parentName + "." + unusedName(parent, identifier(name))));
            }
            field.setTypeName(messageNames.get(schema));
        } else if (schema.type() == Schema.Type.INT8 || schema.type() == Schema.Type.INT16) {
            parameters.put(TYPE_PARAMETER, schema.type().getName());
        }

        if (!parameters.isEmpty()) {
            imports.add(ProtobufFiles.META.getName());
            field.setOptions(ProtobufFiles.options(parameters));
        }
    }

    private static Type protobufType(Schema schema, String field) {
        return switch (schema.type()) {
            case INT8, INT16, INT32 -> Type.TYPE_INT32;
            case INT64 -> Type.TYPE_INT64;
            case FLOAT32 -> Type.TYPE_FLOAT;
            case FLOAT64 -> Type.TYPE_DOUBLE;
            case BOOLEAN -> Type.TYPE_BOOL;
            case STRING -> Type.TYPE_STRING;
            case BYTES -> Type.TYPE_BYTES;
            case STRUCT -> Type.TYPE_MESSAGE;
            case ARRAY, MAP -> throw new DataException(
                    "Field " + field
                            + " nests arrays or maps, which Protobuf cannot. Use Avro or JSON Schema.");
        };
    }

    private static String unusedName(DescriptorProto.Builder scope, String name) {
        boolean used = scope.getFieldOrBuilderList().stream().anyMatch(field -> field.getName().equals(name))
                || scope.getNestedTypeOrBuilderList().stream().anyMatch(type -> type.getName().equals(name));
        return used ? unusedName(scope, name + "_") : name;
    }

    private static String simpleName(String fullName) {
        return fullName.substring(fullName.lastIndexOf('.') + 1);
    }
}
