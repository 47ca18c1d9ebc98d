package io.riparium.connect.converters;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;

/**
 * Maps JSON to the values of a schema from {@link JsonSchemaReader}. A mismatch throws DataException instead
 * of being coerced.
 */
final class JsonValueReader {
    /** Limits the cost of rescaling a number such as 1e999999999. */
    private static final int MAX_RESCALE_DIGITS = 1_000;

    private JsonValueReader() {}

    static Object read(Schema schema, JsonNode json) {
        if (json.isNull() || json.isMissingNode()) {
            require(schema.isOptional() || schema.defaultValue() != null, schema, json);
            return json.isNull() && schema.isOptional() ? null : schema.defaultValue();
        }
        try {
            return switch (String.valueOf(schema.name())) {
                case JsonSchemaReader.JSON_TEXT -> json.toString();
                case Decimal.LOGICAL_NAME ->
                    json.isNumber() ? decimal(schema, json)
                            : Decimal.toLogical(schema, (byte[]) plain(schema, json));
                case Date.LOGICAL_NAME -> Date.toLogical(schema, number(schema, json).intValueExact());
                case Time.LOGICAL_NAME -> Time.toLogical(schema, number(schema, json).intValueExact());
                case Timestamp.LOGICAL_NAME ->
                    Timestamp.toLogical(schema, number(schema, json).longValueExact());
                default -> plain(schema, json);
            };
        } catch (ArithmeticException | IllegalArgumentException e) {
            throw new DataException("The value does not fit the type " + schema.type().getName() + " ("
                    + e.getMessage() + ").");
        }
    }

    private static Object plain(Schema schema, JsonNode json) {
        return switch (schema.type()) {
            case BOOLEAN -> require(json.isBoolean(), schema, json).booleanValue();
            case STRING -> require(json.isTextual(), schema, json).textValue();
            case BYTES -> Base64.getDecoder().decode(require(json.isTextual(), schema, json).textValue());
            case INT8 -> number(schema, json).byteValueExact();
            case INT16 -> number(schema, json).shortValueExact();
            case INT32 -> number(schema, json).intValueExact();
            case INT64 -> number(schema, json).longValueExact();
            case FLOAT32 -> (float) floatingPoint(schema, json);
            case FLOAT64 -> floatingPoint(schema, json);
            case ARRAY ->
                require(json.isArray(), schema, json).valueStream()
                        .map(item -> read(schema.valueSchema(), item)).toList();
            case MAP -> map(schema, require(json.isContainerNode(), schema, json));
            case STRUCT -> struct(schema, require(json.isObject(), schema, json));
        };
    }

    private static Map<Object, Object> map(Schema schema, JsonNode json) {
        Map<Object, Object> map = new LinkedHashMap<>();
        if (json.isObject()) {
            json.forEachEntry((key, value) -> map.put(key, read(schema.valueSchema(), value)));
        } else {
            json.forEach(entry -> map.put(read(schema.keySchema(), entry.path("key")),
                    read(schema.valueSchema(), entry.path("value"))));
        }
        return map;
    }

    private static Struct struct(Schema schema, JsonNode json) {
        Struct struct = new Struct(schema);
        for (Field field : schema.fields()) {
            try {
                struct.put(field, read(field.schema(), json.path(field.name())));
            } catch (DataException e) {
                throw new DataException("Field " + field.name() + ": " + e.getMessage());
            }
        }
        return struct;
    }

    private static BigDecimal decimal(Schema schema, JsonNode json) {
        int scale = Integer.parseInt(schema.parameters().get(Decimal.SCALE_FIELD));
        return require(Math.abs((long) scale - json.decimalValue().scale()) <= MAX_RESCALE_DIGITS, schema,
                json).decimalValue()
                .setScale(scale);
    }

    /** JSON has no numbers for these three values, so they are written as strings. */
    private static double floatingPoint(Schema schema, JsonNode json) {
        return require(json.isNumber() || json.asText().matches("NaN|-?Infinity"), schema, json).asDouble();
    }

    private static BigDecimal number(Schema schema, JsonNode json) {
        return require(json.isNumber(), schema, json).decimalValue();
    }

    private static JsonNode require(boolean fits, Schema schema, JsonNode json) {
        if (!fits) {
            throw new DataException(
                    "Expected " + schema.type().getName() + ", but the JSON value is " + json.getNodeType()
                            + ".");
        }
        return json;
    }
}
