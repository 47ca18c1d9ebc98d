package io.riparium.connect.converters;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericFixed;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.errors.DataException;

/**
 * Fits data to a hand-written schema, for use.latest.version and use.schema.id. Unlike Avro's schema
 * resolution, it ignores record names and turns strings into enums, because Connect data rarely has either. A
 * mismatch throws DataException.
 */
final class AvroProjection {
    /** Each type can be promoted to those after it. */
    private static final List<Schema.Type> NUMBERS =
            List.of(Schema.Type.INT, Schema.Type.LONG, Schema.Type.FLOAT, Schema.Type.DOUBLE);

    private AvroProjection() {}

    static Object project(Object value, Schema from, Schema to) {
        if (from.equals(to)) {
            return value;
        }

        Schema source =
                from.isUnion() ? from.getTypes().get(GenericData.get().resolveUnion(from, value)) : from;
        Schema target = (to.isUnion() ? to.getTypes().stream() : Stream.of(to))
                .filter(branch -> fits(source, branch))
                .min(Comparator.comparing(branch -> !branch.getFullName().equals(source.getFullName())))
                .orElseThrow(
                        () -> new DataException("A value of type " + source
                                + " does not fit the registered type " + to + "."));

        return switch (target.getType()) {
            case RECORD -> record((GenericRecord) value, target);
            case ARRAY -> ((Collection<?>) value).stream()
                    .map(item -> project(item, source.getElementType(), target.getElementType())).toList();
            case MAP -> {
                Map<Object, Object> map = new LinkedHashMap<>((Map<?, ?>) value);
                map.replaceAll((key, item) -> project(item, source.getValueType(), target.getValueType()));
                yield map;
            }
            case ENUM -> new GenericData.EnumSymbol(target, value.toString());
            case STRING -> value.toString();
            case FIXED ->
                fixed(value instanceof GenericFixed fixed ? fixed.bytes() : Utils.toArray((ByteBuffer) value),
                        target);
            case LONG -> Long.valueOf(((Number) value).longValue());
            case FLOAT -> Float.valueOf(((Number) value).floatValue());
            case DOUBLE -> Double.valueOf(((Number) value).doubleValue());
            default -> value;
        };
    }

    private static boolean fits(Schema source, Schema target) {
        if (source.getProp("logicalType") != null && target.getProp("logicalType") != null
                && !unit(source).equals(unit(target))) {
            return false;
        }

        Schema.Type from = source.getType(), to = target.getType();
        return from == to || switch (from) {
            case INT, LONG, FLOAT -> NUMBERS.indexOf(from) < NUMBERS.indexOf(to);
            case STRING -> to == Schema.Type.ENUM;
            case ENUM -> to == Schema.Type.STRING;
            case BYTES -> to == Schema.Type.FIXED;
            default -> false;
        };
    }

    /** The same bits mean another value under another logical type or scale. */
    private static String unit(Schema schema) {
        return schema.getProp("logicalType") + schema.getObjectProp("scale", 0);
    }

    private static GenericFixed fixed(byte[] bytes, Schema target) {
        if (bytes.length != target.getFixedSize()) {
            throw new DataException(bytes.length + " bytes do not fit the registered type " + target + ".");
        }
        return new GenericData.Fixed(target, bytes);
    }

    private static GenericRecord record(GenericRecord value, Schema target) {
        GenericRecordBuilder record = new GenericRecordBuilder(target);
        for (Schema.Field field : target.getFields()) {
            Stream.concat(Stream.of(field.name()), field.aliases().stream()).map(value.getSchema()::getField)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .ifPresent(source -> record.set(field,
                            project(value.get(source.pos()), source.schema(), field.schema())));
        }
        return record.build();
    }
}
