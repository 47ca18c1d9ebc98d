package io.riparium.sql.format;

import io.riparium.connect.converters.JsonSchemaConverter;
import io.riparium.connect.converters.ProtobufConverter;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.Decimals;
import io.riparium.sql.types.SqlType;
import io.riparium.sql.types.SqlType.Primitive;
import io.riparium.sql.types.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;

/** Maps between SQL types and Kafka Connect schemas. An instance maps one Connect schema. */
final class ConnectSchemas {
    private static final String PRECISION = "connect.decimal.precision";
    /** The precision that the Avro converter assumes, and therefore omits. */
    private static final int DEFAULT_PRECISION = 64;
    /** Named types can make the expanded schema exponentially large. */
    private static final int MAX_TYPES = Types.MAX_PARTS;
    private static final int MAX_DEPTH = 30;

    private final List<Schema> ancestors = new ArrayList<>();
    private final boolean keepsCase;
    private int types;

    private ConnectSchemas(boolean keepsCase) {
        this.keepsCase = keepsCase;
    }

    static SqlType sqlType(Schema schema) {
        return new ConnectSchemas(false).type(schema);
    }

    static List<Column> columns(Schema schema, FormatSpec spec, boolean key) {
        SqlType type = new ConnectSchemas(spec.schemaId() != null).type(schema);
        return type instanceof SqlType.Struct struct && spec.wraps(1, key) ? struct.fields()
                : List.of(new Column(key ? "ROWKEY" : "ROWVAL", type));
    }

    /** The name is for a struct. Nested structs extend it, because Avro needs a different name for each. */
    static SchemaBuilder schema(SqlType type, String name) {
        if (type instanceof SqlType.Struct struct) {
            SchemaBuilder builder = SchemaBuilder.struct().name(name);
            for (Column field : struct.fields()) {
                builder.field(field.name(),
                        optional(field.type(), name + "_" + field.name().replace("_", "__")));
            }
            return builder;
        } else if (type instanceof SqlType.ArrayOf array) {
            return SchemaBuilder.array(optional(array.element(), name));
        } else if (type instanceof SqlType.MapOf map) {
            return SchemaBuilder.map(Schema.STRING_SCHEMA, optional(map.value(), name));
        } else if (type instanceof SqlType.Decimal decimal) {
            return Decimal.builder(decimal.scale()).parameter(PRECISION,
                    Integer.toString(decimal.precision()));
        }

        return switch ((Primitive) type) {
            case BOOLEAN -> SchemaBuilder.bool();
            case INTEGER -> SchemaBuilder.int32();
            case BIGINT -> SchemaBuilder.int64();
            case DOUBLE -> SchemaBuilder.float64();
            case STRING, NULL -> SchemaBuilder.string();
            case BYTES -> SchemaBuilder.bytes();
            case DATE -> Date.builder();
            case TIME -> Time.builder();
            case TIMESTAMP -> Timestamp.builder();
        };
    }

    /** Tells whether the schema has a place for each part of the type. */
    static boolean holds(Schema schema, SqlType type) {
        if (isJsonText(schema)) {
            return true;
        } else if (type instanceof SqlType.Struct struct) {
            return schema.type() == Schema.Type.STRUCT && struct.fields().stream().allMatch(column -> {
                Field field = field(schema, column.name());
                return field != null && holds(field.schema(), column.type());
            });
        } else if (type instanceof SqlType.ArrayOf array) {
            return schema.type() == Schema.Type.ARRAY && holds(schema.valueSchema(), array.element());
        } else if (type instanceof SqlType.MapOf map) {
            return schema.type() == Schema.Type.MAP && holds(schema.valueSchema(), map.value());
        } else if (!schema.type().isPrimitive()) {
            return false;
        }

        SqlType stored = scalarType(schema);
        return stored.equals(type) || stored == Primitive.BIGINT && type == Primitive.INTEGER;
    }

    /** Returns the field with this name, or else one that differs only in case, or else null. */
    static Field field(Schema struct, String name) {
        Field exact = struct.field(name);
        if (exact == null) {
            for (Field field : struct.fields()) {
                if (field.name().equalsIgnoreCase(name)) {
                    return field;
                }
            }
        }

        return exact;
    }

    static boolean isJsonText(Schema schema) {
        return schema != null && JsonSchemaConverter.JSON_TEXT.equals(schema.name());
    }

    /** Returns STRING for a schema that is not primitive. */
    static SqlType scalarType(Schema schema) {
        return switch (String.valueOf(schema.name())) {
            case Decimal.LOGICAL_NAME -> decimal(Objects.requireNonNullElse(schema.parameters(), Map.of()));
            case Date.LOGICAL_NAME -> Primitive.DATE;
            case Time.LOGICAL_NAME -> Primitive.TIME;
            case Timestamp.LOGICAL_NAME -> Primitive.TIMESTAMP;
            default -> switch (schema.type()) {
                case BOOLEAN -> Primitive.BOOLEAN;
                case INT8, INT16, INT32 -> Primitive.INTEGER;
                case INT64 -> Primitive.BIGINT;
                case FLOAT32, FLOAT64 -> Primitive.DOUBLE;
                case BYTES -> Primitive.BYTES;
                default -> Primitive.STRING;
            };
        };
    }

    private static SqlType decimal(Map<String, String> parameters) {
        String declared = parameters.getOrDefault(PRECISION, parameters.get("precision"));
        int precision =
                declared == null ? DEFAULT_PRECISION : (Integer) Scalars.parse(Primitive.INTEGER, declared);
        int scale =
                (Integer) Scalars.parse(Primitive.INTEGER, parameters.getOrDefault(Decimal.SCALE_FIELD, "0"));
        boolean valid =
                0 <= scale && scale <= precision && 0 < precision && precision <= Decimals.MAX_PRECISION;
        return valid ? new SqlType.Decimal(precision, scale) : Primitive.STRING;
    }

    private static Schema optional(SqlType type, String name) {
        return schema(type, name).optional().build();
    }

    /** A struct within itself becomes a STRING of JSON. */
    private SqlType type(Schema schema) {
        if (++types > MAX_TYPES) {
            throw new FormatException(
                    "The schema has more than " + MAX_TYPES + " fields. Declare the columns that you need.");
        }
        if (ancestors.size() == MAX_DEPTH
                || ancestors.stream().anyMatch(ancestor -> isSameStruct(ancestor, schema))) {
            return Primitive.STRING;
        }

        ancestors.add(schema);
        SqlType type = switch (schema.type()) {
            case ARRAY -> new SqlType.ArrayOf(type(schema.valueSchema()));
            case MAP -> new SqlType.MapOf(Primitive.STRING, type(schema.valueSchema()));
            case STRUCT -> {
                List<Column> fields =
                        schema.fields().stream().map(field -> new Column(field.name(), type(field.schema())))
                                .toList();
                yield new SqlType.Struct(keepsCase ? fields : FieldIndex.foldNames(fields));
            }
            default -> inferredScalar(schema);
        };
        ancestors.remove(ancestors.size() - 1);

        return type;
    }

    /** As a STRING, a number would be compared and sorted as text. */
    private static SqlType inferredScalar(Schema schema) {
        SqlType type = scalarType(schema);
        boolean isDecimal = Decimal.LOGICAL_NAME.equals(schema.name())
                || ProtobufConverter.DECIMAL_TEXT.equals(schema.name());
        if (isDecimal && type == Primitive.STRING) {
            throw new FormatException("The schema has a decimal without a usable precision and scale. "
                    + "Declare the columns, with DECIMAL(precision, scale) for that field.");
        }
        return type;
    }

    /** Schema.equals does not end on a cyclic schema. */
    private static boolean isSameStruct(Schema a, Schema b) {
        return a.type() == Schema.Type.STRUCT && b.type() == a.type() && a.name() != null
                && a.name().equals(b.name())
                && a.fields().stream().allMatch(field -> b.field(field.name()) != null);
    }
}
