package io.riparium.connect.converters;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;

/**
 * Maps Connect values to messages, matching fields by name. A value that does not fit its field throws
 * DataException.
 */
final class ProtobufValueWriter {
    private ProtobufValueWriter() {}

    static Message message(Descriptor type, Object value) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        members(type, value).forEach((name, member) -> {
            FieldDescriptor field = Optional.ofNullable(type.findFieldByName(name.toString()))
                    .orElseGet(() -> type.findFieldByName(ProtobufSchemaWriter.identifier(name.toString())));

            try {
                if (field != null && member != null) {
                    message.setField(field,
                            field.isRepeated() ? items(member).map(item -> single(field, item)).toList()
                                    : single(field, member));
                }
            } catch (ClassCastException | ArithmeticException | IllegalArgumentException e) {
                throw new DataException(
                        "A value of type " + member.getClass().getSimpleName() + " does not fit the field "
                                + field + ".");
            }
        });

        return message.build();
    }

    private static Map<?, ?> members(Descriptor type, Object value) {
        if (ProtobufReader.isWrapper(type)) {
            return Map.of("value", value);
        } else if (value instanceof Struct struct) {
            Map<String, Object> members = new HashMap<>();
            for (Field field : struct.schema().fields()) {
                members.put(field.name(),
                        field.schema().isOptional() ? struct.getWithoutDefault(field.name())
                                : struct.get(field));
            }
            return members;
        } else if (value instanceof Map<?, ?> map) {
            return map;
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return Map.of("key", nonNull(entry.getKey(), type), "value", nonNull(entry.getValue(), type));
        }

        return logicalMembers(type, value);
    }

    private static Map<String, Object> logicalMembers(Descriptor type, Object value) {
        if (type.getFullName().equals(ProtobufReader.DECIMAL)) {
            BigDecimal decimal = new BigDecimal(value.toString());
            return Map.of("value", decimal.unscaledValue().toByteArray(), "precision", decimal.precision(),
                    "scale",
                    decimal.scale());
        }

        if (value instanceof java.util.Date date) {
            OffsetDateTime time = Instant.ofEpochMilli(date.getTime()).atOffset(ZoneOffset.UTC);
            switch (type.getFullName()) {
                case ProtobufReader.TIMESTAMP :
                    return Map.of("seconds", time.toEpochSecond(), "nanos", time.getNano());
                case ProtobufReader.DATE :
                    return Map.of("year", time.getYear(), "month", time.getMonthValue(), "day",
                            time.getDayOfMonth());
                case ProtobufReader.TIME :
                    return Map.of("hours", date.getTime() / TimeUnit.HOURS.toMillis(1), "minutes",
                            time.getMinute(),
                            "seconds", time.getSecond(), "nanos", time.getNano());
                default :
            }
        }

        throw new DataException(
                "A value of type " + value.getClass().getSimpleName() + " does not fit the message "
                        + type.getFullName() + ".");
    }

    private static Stream<?> items(Object value) {
        return value instanceof Map<?, ?> map ? map.entrySet().stream() : ((Collection<?>) value).stream();
    }

    private static Object single(FieldDescriptor field, Object value) {
        nonNull(value, field);
        return switch (field.getJavaType()) {
            case INT ->
                ProtobufReader.isUnsigned32(field) ? Integer.parseUnsignedInt(value.toString())
                        : Math.toIntExact(integer(value));
            case LONG -> integer(value);
            case FLOAT -> ((Number) value).floatValue();
            case DOUBLE -> ((Number) value).doubleValue();
            case BOOLEAN -> (Boolean) value;
            case STRING -> (String) value;
            case BYTE_STRING -> ByteString
                    .copyFrom(value instanceof ByteBuffer buffer ? Utils.toArray(buffer) : (byte[]) value);
            case ENUM -> Optional.ofNullable(field.getEnumType().findValueByName((String) value))
                    .orElseThrow(() -> new DataException(
                            "The value of " + field + " is not a constant of its enum."));
            case MESSAGE -> message(field.getMessageType(), value);
        };
    }

    private static long integer(Object value) {
        return value instanceof Long || value instanceof Integer ? ((Number) value).longValue()
                : new BigDecimal(value.toString()).longValueExact();
    }

    private static Object nonNull(Object value, GenericDescriptor place) {
        if (value == null) {
            throw new DataException(
                    "Protobuf cannot store null in the array or map " + place.getFullName()
                            + ". Use Avro or JSON Schema.");
        }
        return value;
    }
}
