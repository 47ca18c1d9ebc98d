package io.riparium.connect.converters;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;

/**
 * Maps Connect schemas to JSON Schema (draft 7), and Connect values to JSON. The connect.* keywords keep
 * Connect's types.
 */
record JsonWriter(boolean numericDecimals, boolean openObjects) {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    ObjectNode schema(Schema schema) {
        ObjectNode json = NODES.objectNode();
        if (schema == null) {
            return json;
        }

        Optional.ofNullable(schema.name()).ifPresent(name -> json.put("title", name));
        Optional.ofNullable(schema.doc()).ifPresent(doc -> json.put("description", doc));
        Optional.ofNullable(schema.version()).ifPresent(version -> json.put("connect.version", version));
        Optional.ofNullable(schema.parameters())
                .ifPresent(parameters -> json.putPOJO("connect.parameters", new TreeMap<>(parameters)));
        Optional.ofNullable(schema.defaultValue())
                .ifPresent(value -> json.set("default", value(schema, value)));

        String type = schema.type().getName();
        return switch (schema.type()) {
            case BOOLEAN, STRING -> json.put("type", type);
            case INT8, INT16, INT32, INT64 -> json.put("type", "integer").put("connect.type", type);
            case FLOAT32, FLOAT64 -> json.put("type", "number").put("connect.type", type);
            case BYTES -> json
                    .put("type",
                            numericDecimals && Decimal.LOGICAL_NAME.equals(schema.name()) ? "number"
                                    : "string")
                    .put("connect.type", type);
            case ARRAY -> json.put("type", "array").set("items", member(schema.valueSchema()));
            case MAP -> map(schema, json.put("connect.type", type));
            case STRUCT -> {
                ObjectNode properties = json.put("type", "object").putObject("properties");
                schema.fields().forEach(
                        field -> properties.set(field.name(),
                                member(field.schema()).put("connect.index", field.index())));
                yield openObjects ? json : json.put("additionalProperties", false);
            }
        };
    }

    private ObjectNode map(Schema schema, ObjectNode json) {
        if (hasStringKeys(schema)) {
            return json.put("type", "object").set("additionalProperties", member(schema.valueSchema()));
        }
        Schema entry =
                SchemaBuilder.struct().field("key", schema.keySchema()).field("value", schema.valueSchema());
        return json.put("type", "array").set("items", schema(entry));
    }

    private ObjectNode member(Schema schema) {
        return !schema.isOptional() ? schema(schema)
                : NODES.objectNode().set("oneOf",
                        NODES.arrayNode().add(NODES.objectNode().put("type", "null")).add(schema(schema)));
    }

    private static boolean hasStringKeys(Schema map) {
        return map == null || map.keySchema().type() == Schema.Type.STRING && !map.keySchema().isOptional();
    }

    /** The schema is null for schemaless data. */
    JsonNode value(Schema schema, Object value) {
        if (value == null) {
            return schema == null || schema.isOptional() || schema.defaultValue() == null ? NODES.nullNode()
                    : value(schema, schema.defaultValue());
        } else if (value instanceof Struct struct) {
            ObjectNode object = NODES.objectNode();
            struct.schema().fields()
                    .forEach(field -> object.set(field.name(),
                            value(field.schema(), struct.getWithoutDefault(field.name()))));
            return object;
        } else if (value instanceof Map<?, ?> map) {
            return mapValue(schema, map);
        } else if (value instanceof Collection<?> items) {
            return NODES.arrayNode()
                    .addAll(items.stream()
                            .map(item -> value(schema == null ? null : schema.valueSchema(), item)).toList());
        } else if (value instanceof java.util.Date date) {
            return NODES.numberNode(
                    schema != null && Date.LOGICAL_NAME.equals(schema.name()) ? Date.fromLogical(schema, date)
                            : date.getTime());
        } else if (value instanceof BigDecimal decimal && schema != null && !numericDecimals) {
            return NODES.binaryNode(Decimal.fromLogical(schema, decimal));
        }

        return NODES.pojoNode(value);
    }

    private JsonNode mapValue(Schema schema, Map<?, ?> map) {
        if (hasStringKeys(schema)) {
            ObjectNode object = NODES.objectNode();
            map.forEach((key, item) -> object.set(key.toString(),
                    value(schema == null ? null : schema.valueSchema(), item)));
            return object;
        }

        ArrayNode entries = NODES.arrayNode();
        map.forEach((key, item) -> entries.addObject().<ObjectNode>set("key", value(schema.keySchema(), key))
                .set("value", value(schema.valueSchema(), item)));
        return entries;
    }
}
