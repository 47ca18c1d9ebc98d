package io.riparium.connect.format;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema.Type;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericRecord;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;

/**
 * Maps one Connect schema and its values to Avro's generic data. What Avro cannot hold gives a DataException.
 */
final class ToAvro {
    static final String PRECISION = "connect.decimal.precision";
    static final int MAX_DEPTH = 64;
    /** The highest precision that Athena and Spark read. */
    private static final int DEFAULT_PRECISION = 38;

    private record Mapping(org.apache.avro.Schema schema, UnaryOperator<Object> convert) {}

    private final Map<String, org.apache.avro.Schema> records = new HashMap<>();
    private final Mapping root;

    ToAvro(Schema schema) {
        root = required(schema, 0);
    }

    org.apache.avro.Schema schema() {
        return root.schema;
    }

    Object convert(Object value) {
        return root.convert.apply(value);
    }

    private Mapping nested(Schema schema, int parentDepth) {
        if (parentDepth == MAX_DEPTH) {
            throw new DataException("The schema is recursive or nested too deeply. Use JsonFormat.");
        }

        Mapping inner = required(schema, parentDepth + 1);
        if (!schema.isOptional()) {
            return new Mapping(inner.schema, value -> {
                Object actual = value == null ? schema.defaultValue() : value;
                if (actual == null) throw new DataException("A required field is null.");
                return inner.convert.apply(actual);
            });
        }

        return new Mapping(org.apache.avro.Schema.createUnion(primitive(Type.NULL), inner.schema),
                value -> value == null ? null : inner.convert.apply(value));
    }

    private Mapping required(Schema schema, int depth) {
        return switch (Objects.toString(schema.name())) {
            case Decimal.LOGICAL_NAME -> decimal(schema);
            case Date.LOGICAL_NAME -> new Mapping(LogicalTypes.date().addToSchema(primitive(Type.INT)),
                    value -> Date.fromLogical(schema, (java.util.Date) value));
            case Time.LOGICAL_NAME -> new Mapping(LogicalTypes.timeMillis().addToSchema(primitive(Type.INT)),
                    value -> Time.fromLogical(schema, (java.util.Date) value));
            case Timestamp.LOGICAL_NAME ->
                new Mapping(LogicalTypes.timestampMillis().addToSchema(primitive(Type.LONG)),
                        value -> ((java.util.Date) value).getTime());
            default -> physical(schema, depth);
        };
    }

    private Mapping physical(Schema schema, int depth) {
        return switch (schema.type()) {
            case INT8, INT16, INT32 -> scalar(schema, Type.INT, value -> ((Number) value).intValue());
            case INT64 -> scalar(schema, Type.LONG, value -> value);
            case FLOAT32 -> scalar(schema, Type.FLOAT, value -> value);
            case FLOAT64 -> scalar(schema, Type.DOUBLE, value -> value);
            case BOOLEAN -> scalar(schema, Type.BOOLEAN, value -> value);
            case STRING -> scalar(schema, Type.STRING, value -> value);
            case BYTES ->
                scalar(schema, Type.BYTES, value -> value instanceof byte[] b ? ByteBuffer.wrap(b) : value);
            case ARRAY -> array(nested(schema.valueSchema(), depth));
            case MAP -> map(schema, depth);
            case STRUCT -> struct(schema, depth);
        };
    }

    private static Mapping scalar(Schema schema, Type type, UnaryOperator<Object> convert) {
        var avro = primitive(type);
        if (schema.name() != null) avro.addProp("connect.name", schema.name());
        return new Mapping(avro, convert);
    }

    private static Mapping decimal(Schema schema) {
        int scale = Math.max(0, Integer.parseInt(schema.parameters().get(Decimal.SCALE_FIELD)));
        String declared = schema.parameters().get(PRECISION);
        int precision = Math.max(scale, declared == null ? DEFAULT_PRECISION : Integer.parseInt(declared));

        return new Mapping(LogicalTypes.decimal(precision, scale).addToSchema(primitive(Type.BYTES)),
                value -> {
                    BigDecimal number = ((BigDecimal) value).stripTrailingZeros();
                    long integerDigits =
                            number.signum() == 0 ? 0 : (long) number.precision() - number.scale();
                    if (number.scale() > scale || integerDigits > precision - scale) {
                        throw new DataException("A number does not fit decimal(" + precision + ", " + scale
                                + "). Correct the scale or " + PRECISION + " in its schema.");
                    }

                    return ByteBuffer.wrap(number.setScale(scale).unscaledValue().toByteArray());
                });
    }

    private static Mapping array(Mapping item) {
        return new Mapping(org.apache.avro.Schema.createArray(item.schema),
                value -> ((Collection<?>) value).stream().map(item.convert).toList());
    }

    /** Avro's maps have string keys, so any other map becomes an array of entries. */
    private Mapping map(Schema schema, int depth) {
        if (schema.keySchema().type() != Schema.Type.STRING || schema.keySchema().isOptional()) {
            Schema entry = SchemaBuilder.struct().name("MapEntry").field("key", schema.keySchema())
                    .field("value", schema.valueSchema()).build();
            Mapping entries = array(nested(entry, depth));
            return new Mapping(entries.schema, value -> entries.convert.apply(((Map<?, ?>) value).entrySet()
                    .stream()
                    .map(each -> new Struct(entry).put("key", each.getKey()).put("value", each.getValue()))
                    .toList()));
        }

        Mapping item = nested(schema.valueSchema(), depth);
        return new Mapping(org.apache.avro.Schema.createMap(item.schema), value -> {
            Map<Object, Object> result = new LinkedHashMap<>();
            ((Map<?, ?>) value).forEach((key, each) -> result.put(key, item.convert.apply(each)));
            return result;
        });
    }

    private Mapping struct(Schema schema, int depth) {
        List<Mapping> members = schema.fields().stream().map(field -> nested(field.schema(), depth)).toList();
        var avro = recordSchema(schema, members);

        return new Mapping(avro, value -> {
            GenericRecord result = new GenericData.Record(avro);
            for (Field field : schema.fields()) {
                Object member = ((Struct) value).getWithoutDefault(field.name());
                result.put(field.index(), members.get(field.index()).convert.apply(member));
            }
            return result;
        });
    }

    /** Avro defines a name once, so different structs with the same name get numbers. */
    private org.apache.avro.Schema recordSchema(Schema schema, List<Mapping> members) {
        String name = Stream.of(Objects.toString(schema.name(), "ConnectDefault").split("\\.", -1))
                .map(ToAvro::identifier).collect(Collectors.joining("."));
        for (int number = 1;; number++) {
            var fields = schema.fields().stream().map(field -> new org.apache.avro.Schema.Field(
                    identifier(field.name()), members.get(field.index()).schema, field.schema().doc(),
                    field.schema().isOptional() ? org.apache.avro.Schema.Field.NULL_DEFAULT_VALUE : null))
                    .toList();
            String unique = number == 1 ? name : name + number;
            var avro = org.apache.avro.Schema.createRecord(unique, schema.doc(), null, false, fields);

            var defined = records.computeIfAbsent(unique, key -> avro);
            if (defined.equals(avro)) return defined;
        }
    }

    private static String identifier(String name) {
        return name.replaceAll("\\W", "_").replaceFirst("^(?=\\d|$)", "_");
    }

    private static org.apache.avro.Schema primitive(Type type) {
        return org.apache.avro.Schema.create(type);
    }
}
