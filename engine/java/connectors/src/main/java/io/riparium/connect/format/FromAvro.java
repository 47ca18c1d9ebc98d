package io.riparium.connect.format;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema.Type;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericFixed;
import org.apache.avro.generic.GenericRecord;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;

/** Maps one Avro schema and its generic data to Connect's data. A recursive schema gives a DataException. */
final class FromAvro {
    /** Named types can be reused, so a short schema can expand exponentially. */
    private static final int MAX_TYPES = 100_000;

    private final org.apache.avro.Schema avroRoot;
    private final Schema root;
    private int types;

    FromAvro(org.apache.avro.Schema avro) {
        avroRoot = avro;
        root = schema(avro, 0).build();
    }

    SchemaAndValue convert(Object datum) {
        return new SchemaAndValue(root, value(avroRoot, root, datum));
    }

    private SchemaBuilder schema(org.apache.avro.Schema avro, int depth) {
        if (depth > 2 * ToAvro.MAX_DEPTH || ++types > MAX_TYPES) {
            throw new DataException("The schema is recursive or too large");
        }

        var logical = avro.getLogicalType();
        if (logical instanceof LogicalTypes.Decimal decimal) {
            return Decimal.builder(decimal.getScale()).parameter(ToAvro.PRECISION,
                    "" + decimal.getPrecision());
        }
        if (logical instanceof LogicalTypes.Date) return Date.builder();
        if (logical instanceof LogicalTypes.TimeMillis) return Time.builder();
        if (logical instanceof LogicalTypes.TimestampMillis) return Timestamp.builder();

        String name = avro.getProp("connect.name");
        return switch (avro.getType()) {
            case NULL -> SchemaBuilder.string().optional();
            case BOOLEAN -> SchemaBuilder.bool().name(name);
            case INT -> SchemaBuilder.int32().name(name);
            case LONG -> SchemaBuilder.int64().name(name);
            case FLOAT -> SchemaBuilder.float32().name(name);
            case DOUBLE -> SchemaBuilder.float64().name(name);
            case STRING, ENUM -> SchemaBuilder.string().name(name);
            case BYTES, FIXED -> SchemaBuilder.bytes().name(name);
            case ARRAY -> SchemaBuilder.array(schema(avro.getElementType(), depth + 1).build());
            case MAP ->
                SchemaBuilder.map(Schema.STRING_SCHEMA, schema(avro.getValueType(), depth + 1).build());
            case UNION -> avro.isNullable() ? union(avro, depth).optional() : union(avro, depth);
            case RECORD -> {
                SchemaBuilder struct = SchemaBuilder.struct().name(avro.getFullName());
                avro.getFields()
                        .forEach(each -> struct.field(each.name(), schema(each.schema(), depth + 1).build()));
                yield struct;
            }
        };
    }

    /** A union of several types becomes a struct with an optional field for each. */
    private SchemaBuilder union(org.apache.avro.Schema avro, int depth) {
        var branches = avro.getTypes().stream().filter(each -> each.getType() != Type.NULL).toList();
        if (branches.size() == 1) return schema(branches.get(0), depth + 1);
        SchemaBuilder struct = SchemaBuilder.struct();
        branches.forEach(each -> struct.field(each.getName(), schema(each, depth + 1).optional().build()));
        return struct;
    }

    private static Object value(org.apache.avro.Schema avro, Schema schema, Object datum) {
        if (datum == null) return null;
        return switch (avro.getType()) {
            case UNION -> {
                var branch = avro.getTypes().get(GenericData.get().resolveUnion(avro, datum));
                if (avro.getTypes().size() == (avro.isNullable() ? 2 : 1)) yield value(branch, schema, datum);
                Field field = schema.field(branch.getName());
                yield new Struct(schema).put(field, value(branch, field.schema(), datum));
            }
            case RECORD -> {
                Struct struct = new Struct(schema);
                schema.fields().forEach(field -> struct.put(field, value(avro.getField(field.name()).schema(),
                        field.schema(), ((GenericRecord) datum).get(field.index()))));
                yield struct;
            }
            case MAP -> {
                Map<String, Object> map = new LinkedHashMap<>();
                ((Map<?, ?>) datum).forEach(
                        (key, each) -> map.put(key.toString(),
                                value(avro.getValueType(), schema.valueSchema(), each)));
                yield map;
            }
            case ARRAY -> ((Collection<?>) datum).stream()
                    .map(each -> value(avro.getElementType(), schema.valueSchema(), each)).toList();
            case STRING, ENUM -> datum.toString();
            case FIXED -> logical(schema, ((GenericFixed) datum).bytes());
            case BYTES -> {
                byte[] bytes = new byte[((ByteBuffer) datum).remaining()];
                ((ByteBuffer) datum).duplicate().get(bytes);
                yield logical(schema, bytes);
            }
            default -> logical(schema, datum);
        };
    }

    private static Object logical(Schema schema, Object datum) {
        return switch (Objects.toString(schema.name())) {
            case Decimal.LOGICAL_NAME -> Decimal.toLogical(schema, (byte[]) datum);
            case Date.LOGICAL_NAME -> Date.toLogical(schema, (Integer) datum);
            case Time.LOGICAL_NAME -> Time.toLogical(schema, (Integer) datum);
            case Timestamp.LOGICAL_NAME -> Timestamp.toLogical(schema, (Long) datum);
            default -> datum;
        };
    }
}
