package io.riparium.connect.converters;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.FieldOptions;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.google.protobuf.UnknownFieldSet;
import java.io.IOException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.connect.errors.DataException;

/**
 * Links file descriptors, and provides the files that a registered schema may import without a reference. Any
 * thread.
 */
final class ProtobufFiles {
    static final FileDescriptor DECIMAL = fromText("""
            name: "confluent/type/decimal.proto" package: "confluent.type" syntax: "proto3"
            message_type {
              name: "Decimal"
              field { name: "value" number: 1 type: TYPE_BYTES }
              field { name: "precision" number: 2 type: TYPE_UINT32 }
              field { name: "scale" number: 3 type: TYPE_INT32 }
            }""");
    /** Only the part that carries the parameters of a field. */
    static final FileDescriptor META = fromText(
            """
                    name: "confluent/meta.proto" package: "confluent" syntax: "proto3"
                    message_type {
                      name: "Meta"
                      field { name: "params" number: 2 label: LABEL_REPEATED type: TYPE_MESSAGE type_name: "ParamsEntry" }
                      nested_type {
                        name: "ParamsEntry" options { map_entry: true }
                        field { name: "key" number: 1 type: TYPE_STRING }
                        field { name: "value" number: 2 type: TYPE_STRING }
                      }
                    }""");
    /** The number of the option confluent.field_meta. */
    private static final int FIELD_META = 1088;

    private ProtobufFiles() {}

    static FileDescriptor link(RegistrySchema schema) throws IOException {
        Map<String, FileDescriptor> files = new HashMap<>();
        for (Map.Entry<String, String> reference : schema.references().entrySet()) {
            files.put(reference.getKey(), link(reference.getKey(), reference.getValue(), files));
        }
        return link("default", schema.text(), files);
    }

    static FieldOptions options(Map<String, String> parameters) {
        ByteString meta = ProtobufValueWriter
                .message(META.findMessageTypeByName("Meta"), Map.of("params", new TreeMap<>(parameters)))
                .toByteString();
        return FieldOptions.newBuilder()
                .setUnknownFields(
                        UnknownFieldSet.newBuilder().mergeLengthDelimitedField(FIELD_META, meta).build())
                .build();
    }

    static Map<String, String> parameters(FieldDescriptor field) {
        Map<String, String> parameters = new TreeMap<>();
        ByteString bytes =
                ByteString.copyFrom(
                        field.getOptions().getUnknownFields().getField(FIELD_META).getLengthDelimitedList());

        try {
            Message.Builder builder =
                    DynamicMessage.newBuilder(META.findMessageTypeByName("Meta")).mergeFrom(bytes);
            mergeTextOptions(field, builder);

            Message meta = builder.build();
            for (Message entry : ProtobufFiles.<List<Message>>get(meta, "params")) {
                parameters.put(get(entry, "key"), get(entry, "value"));
            }
        } catch (InvalidProtocolBufferException | TextFormat.ParseException e) {
            // Another option uses the same number or name.
        }

        return parameters;
    }

    /** The option stays text if the file does not import confluent/meta.proto, which registries allow. */
    private static void mergeTextOptions(FieldDescriptor field, Message.Builder meta)
            throws TextFormat.ParseException {
        TextFormat.Parser parser = TextFormat.Parser.newBuilder().setAllowUnknownFields(true).build();
        for (DescriptorProtos.UninterpretedOption option : field.getOptions().getUninterpretedOptionList()) {
            String name = option.getNameList().stream().map(part -> part.getNamePart())
                    .collect(Collectors.joining("."));
            if (name.equals("confluent.field_meta")) {
                parser.merge(option.getAggregateValue(), meta);
            } else if (name.equals("confluent.field_meta.params")) {
                parser.merge("params { " + option.getAggregateValue() + " }", meta);
            }
        }
    }

    @SuppressWarnings("unchecked")
    static <T> T get(Message message, String field) {
        return (T) message.getField(message.getDescriptorForType().findFieldByName(field));
    }

    private static FileDescriptor link(String name, String base64, Map<String, FileDescriptor> files)
            throws IOException {
        if (base64.contains("{")) {
            throw new DataException(
                    "The schema registry returned .proto text. Use a registry that supports "
                            + "?format=serialized.");
        }

        FileDescriptorProto file =
                FileDescriptorProto.parseFrom(Base64.getDecoder().decode(base64)).toBuilder().setName(name)
                        .build();
        try {
            return FileDescriptor.buildFrom(file, file.getDependencyList().stream()
                    .map(path -> files.computeIfAbsent(path, ProtobufFiles::bundled))
                    .toArray(FileDescriptor[]::new));
        } catch (DescriptorValidationException e) {
            throw new DataException("Invalid Protobuf schema: " + e.getMessage());
        }
    }

    private static FileDescriptor bundled(String path) {
        return switch (path) {
            case "confluent/meta.proto" -> META;
            case "confluent/type/decimal.proto", "confluent/types/decimal.proto" -> DECIMAL;
            case "google/protobuf/descriptor.proto" -> DescriptorProtos.getDescriptor();
            case "google/type/datetime.proto" -> com.google.type.DateTimeProto.getDescriptor();
            case "google/type/dayofweek.proto" -> com.google.type.DayOfWeekProto.getDescriptor();
            case "google/type/latlng.proto" -> com.google.type.LatLngProto.getDescriptor();
            case "google/type/timeofday.proto" -> com.google.type.TimeOfDayProto.getDescriptor();
            default -> generated(path)
                    .orElseThrow(() -> new DataException(
                            "The schema imports " + path + ". Register that file as a reference."));
        };
    }

    /**
     * Finds a file such as google/protobuf/field_mask.proto in its class, com.google.protobuf.FieldMaskProto.
     */
    private static Optional<FileDescriptor> generated(String path) {
        Matcher parts = Pattern.compile("google/(protobuf|type)/([a-z_]+)\\.proto").matcher(path);
        if (!parts.matches()) {
            return Optional.empty();
        }

        try {
            Class<?> type =
                    Class.forName("com.google." + parts.group(1) + "." + camelCase(parts.group(2)) + "Proto");
            return Optional.of((FileDescriptor) type.getMethod("getDescriptor").invoke(null));
        } catch (ReflectiveOperationException e) {
            return Optional.empty();
        }
    }

    static String camelCase(String name) {
        return Stream.of(name.split("_")).filter(word -> !word.isEmpty())
                .map(word -> Character.toUpperCase(word.charAt(0)) + word.substring(1))
                .collect(Collectors.joining());
    }

    private static FileDescriptor fromText(String text) {
        try {
            return FileDescriptor.buildFrom(TextFormat.parse(text, FileDescriptorProto.class),
                    new FileDescriptor[0]);
        } catch (IOException | DescriptorValidationException e) {
            throw new IllegalStateException(e);
        }
    }
}
