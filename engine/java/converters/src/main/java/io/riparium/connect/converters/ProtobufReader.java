package io.riparium.connect.converters;

import static io.riparium.connect.converters.ProtobufFiles.get;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;

/**
 * Maps one message type and its messages to Connect. Enums become strings, wrappers become their values, and
 * the members of a oneof become optional fields. A recursive type gives a cyclic schema.
 */
final class ProtobufReader {
    static final String DECIMAL = "confluent.type.Decimal", DATE = "google.type.Date",
            TIME = "google.type.TimeOfDay",
            TIMESTAMP = "google.protobuf.Timestamp";
    private static final int MAX_SCALE = 16_383;

    /**
     * An empty message takes two bytes, but becomes a struct with all fields, so a short payload could fill
     * the heap.
     */
    private static final long FREE_FIELDS = 1_000_000, FIELDS_PER_BYTE = 8;

    private record StructKey(Descriptor type, Map<String, String> parameters) {}

    private final Map<StructKey, Schema> structs = new HashMap<>();
    private final Schema root;

    ProtobufReader(Descriptor type, Integer version) {
        root = isWrapper(type) ? fieldSchema(type.findFieldByName("value"))
                : withFields(SchemaBuilder.struct().name(type.getFullName()).version(version), type);
    }

    static boolean isWrapper(Descriptor type) {
        return type.getFields().size() == 1 && type.getFields().get(0).getName().equals("value")
                && (type.getFile().getPackage().equals("google.protobuf")
                        || type.getFullName().equals(ProtobufSchemaWriter.WRAPPER));
    }

    static boolean isUnsigned32(FieldDescriptor field) {
        return field.getType() == FieldDescriptor.Type.UINT32
                || field.getType() == FieldDescriptor.Type.FIXED32;
    }

    Schema schema() {
        return root;
    }

    SchemaAndValue read(Message message) {
        if (countFields(message) > FREE_FIELDS + FIELDS_PER_BYTE * message.getSerializedSize()) {
            throw new DataException("The record has too many values for its size.");
        }
        return new SchemaAndValue(root, value(root, message));
    }

    private static long countFields(Object value) {
        long count = 0;
        if (value instanceof Message message) {
            count = message.getDescriptorForType().getFields().size()
                    + countFields(message.getAllFields().values());
        } else if (value instanceof Collection<?> items) {
            for (Object item : items) {
                count += countFields(item);
            }
        }
        return count;
    }

    private Schema withFields(SchemaBuilder struct, Descriptor type) {
        type.getFields().forEach(field -> struct.field(field.getName(), fieldSchema(field)));
        return struct.build();
    }

    private Schema fieldSchema(FieldDescriptor field) {
        if (field.isMapField()) {
            Descriptor entry = field.getMessageType();
            return SchemaBuilder
                    .map(itemSchema(entry.findFieldByNumber(1), false),
                            itemSchema(entry.findFieldByNumber(2), false))
                    .optional().build();
        }
        // Any field can be added to a message, and a sink can add a column only for an optional one.
        return field.isRepeated() ? SchemaBuilder.array(itemSchema(field, false)).optional().build()
                : itemSchema(field, !field.isRequired());
    }

    private Schema itemSchema(FieldDescriptor field, boolean optional) {
        Map<String, String> parameters = ProtobufFiles.parameters(field);
        SchemaBuilder schema = builder(field, parameters);
        StructKey key =
                schema.type() == Schema.Type.STRUCT
                        ? new StructKey(field.getMessageType(), Map.copyOf(parameters)) : null;

        if (schema.name() == null) {
            schema.name(
                    parameters.getOrDefault(ProtobufSchemaWriter.NAME_PARAMETER,
                            key == null ? null : key.type().getFullName()));
        }
        parameters.keySet()
                .removeAll(Set.of(ProtobufSchemaWriter.NAME_PARAMETER, ProtobufSchemaWriter.TYPE_PARAMETER));
        schema.parameters(parameters);

        if (key == null) {
            return (optional ? schema.optional() : schema).build();
        }

        // Until the struct is complete, its builder stands in for it.
        if (structs.putIfAbsent(key, schema.optional()) == null) {
            structs.put(key, withFields(schema, key.type()));
        }
        return structs.get(key);
    }

    private static SchemaBuilder builder(FieldDescriptor field, Map<String, String> parameters) {
        return switch (field.getJavaType()) {
            case INT -> switch (parameters.getOrDefault(ProtobufSchemaWriter.TYPE_PARAMETER, "")) {
                case "int8" -> SchemaBuilder.int8();
                case "int16" -> SchemaBuilder.int16();
                default -> isUnsigned32(field) ? SchemaBuilder.int64() : SchemaBuilder.int32();
            };
            case LONG -> SchemaBuilder.int64();
            case FLOAT -> SchemaBuilder.float32();
            case DOUBLE -> SchemaBuilder.float64();
            case BOOLEAN -> SchemaBuilder.bool();
            case STRING, ENUM -> SchemaBuilder.string();
            case BYTE_STRING -> SchemaBuilder.bytes();
            case MESSAGE -> switch (field.getMessageType().getFullName()) {
                // Connect's decimal needs one scale for all values.
                case DECIMAL -> parameters.containsKey(Decimal.SCALE_FIELD)
                        ? Decimal.builder(Integer.parseInt(parameters.get(Decimal.SCALE_FIELD)))
                        : SchemaBuilder.string().name(ProtobufConverter.DECIMAL_TEXT);
                case DATE -> Date.builder();
                case TIME -> Time.builder();
                case TIMESTAMP -> Timestamp.builder();
                default -> isWrapper(field.getMessageType())
                        ? builder(field.getMessageType().getFields().get(0), parameters)
                        : SchemaBuilder.struct();
            };
        };
    }

    private static Object value(Schema schema, Object value) {
        if (value instanceof Message message) {
            return schema.type() == Schema.Type.STRUCT ? struct(schema, message) : unwrap(schema, message);
        }

        return switch (schema.type()) {
            case INT8 -> BigInteger.valueOf((int) value).byteValueExact();
            case INT16 -> BigInteger.valueOf((int) value).shortValueExact();
            case INT64 -> value instanceof Integer unsigned ? Integer.toUnsignedLong(unsigned) : value;
            case STRING -> value instanceof EnumValueDescriptor constant ? constant.getName() : value;
            case BYTES -> ((ByteString) value).toByteArray();
            case ARRAY -> ((List<?>) value).stream().map(item -> value(schema.valueSchema(), item)).toList();
            case MAP -> {
                Map<Object, Object> map = new LinkedHashMap<>();
                ((List<?>) value).stream().map(Message.class::cast).forEach(entry -> map
                        .put(value(schema.keySchema(), get(entry, "key")),
                                value(schema.valueSchema(), get(entry, "value"))));
                yield map;
            }
            default -> value;
        };
    }

    private static Struct struct(Schema schema, Message message) {
        Struct struct = new Struct(schema);
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            if (!field.hasPresence() || message.hasField(field)
                    || field.hasDefaultValue() && field.getRealContainingOneof() == null) {
                struct.put(field.getName(),
                        value(schema.field(field.getName()).schema(), message.getField(field)));
            }
        }
        return struct;
    }

    private static Object unwrap(Schema schema, Message message) {
        return switch (message.getDescriptorForType().getFullName()) {
            case DECIMAL -> decimal(schema, get(message, "value"), get(message, "scale"));
            case DATE -> Date.toLogical(schema,
                    Math.toIntExact(LocalDate
                            .of(get(message, "year"), (int) get(message, "month"), (int) get(message, "day"))
                            .toEpochDay()));
            case TIME -> Time.toLogical(schema, Math.toIntExact(Duration.ofHours((int) get(message, "hours"))
                    .plusMinutes((int) get(message, "minutes")).plusSeconds((int) get(message, "seconds"))
                    .plusNanos((int) get(message, "nanos")).toMillis()));
            case TIMESTAMP -> java.util.Date
                    .from(Instant.ofEpochSecond(get(message, "seconds"), (int) get(message, "nanos")));
            default -> value(schema, get(message, "value"));
        };
    }

    private static Object decimal(Schema schema, ByteString unscaled, int scale) {
        BigDecimal decimal = new BigDecimal(
                unscaled.isEmpty() ? BigInteger.ZERO : new BigInteger(unscaled.toByteArray()), scale);
        if (schema.type() == Schema.Type.STRING) {
            return decimal.toString();
        }

        int declaredScale = Integer.parseInt(schema.parameters().get(Decimal.SCALE_FIELD));
        if (Math.abs((long) declaredScale - scale) > MAX_SCALE) {
            throw new DataException(
                    "A decimal has the scale " + scale + ", but its field declares " + declaredScale + ".");
        }
        return decimal.setScale(declaredScale);
    }
}
