package io.riparium.connect.converters;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.errors.DataException;

/**
 * Maps a JSON Schema to a Connect schema. A part without one fixed type, such as a union, a free-form object
 * or a recursive reference, becomes a string of JSON text. An instance maps one schema.
 */
final class JsonSchemaReader {
    /** The name of a string schema whose values are JSON text. */
    static final String JSON_TEXT = "io.riparium.connect.Json";
    /** References can make the expanded schema exponentially large. */
    private static final int MAX_TYPES = 100_000;

    private final Map<String, JsonNode> references;
    private final Set<JsonNode> ancestors = Collections.newSetFromMap(new IdentityHashMap<>());
    private int types;

    JsonSchemaReader(Map<String, JsonNode> references) {
        this.references = references;
    }

    /** Maps a subschema of the document. */
    SchemaBuilder read(JsonNode json, JsonNode document) {
        if (++types > MAX_TYPES) {
            throw new DataException("The schema expands to more than " + MAX_TYPES + " types.");
        }
        if (!ancestors.add(json)) {
            return jsonText();
        }

        SchemaBuilder schema = json.has("$ref") ? reference(json.get("$ref").asText(), document)
                : combination(json, document);
        ancestors.remove(json);
        return schema;
    }

    private SchemaBuilder reference(String uri, JsonNode document) {
        String[] parts = uri.split("#", 2);
        JsonNode target = parts[0].isEmpty() ? document : references.get(parts[0]);
        String pointer = parts.length == 2 ? parts[1] : "";
        return target == null || !pointer.isEmpty() && !pointer.startsWith("/") ? jsonText()
                : read(target.at(pointer), target);
    }

    private SchemaBuilder combination(JsonNode json, JsonNode document) {
        List<JsonNode> branches =
                Stream.of("oneOf", "anyOf", "allOf").flatMap(keyword -> json.path(keyword).valueStream())
                        .toList();
        if (branches.isEmpty()) {
            return annotated(json, document);
        }

        List<JsonNode> nonNull =
                branches.stream().filter(branch -> !branch.path("type").asText().equals("null")).toList();
        if (nonNull.size() != 1 || json.has("properties")) {
            return jsonText();
        }

        SchemaBuilder schema = read(nonNull.get(0), document);
        return branches.size() > 1 ? schema.optional() : schema;
    }

    private SchemaBuilder annotated(JsonNode json, JsonNode document) {
        Set<String> names = typeNames(json);
        boolean nullable = names.remove("null");
        SchemaBuilder schema =
                names.size() == 1
                        ? typed(connectType(json, names.iterator().next()), json, document)
                        : jsonText();

        if (schema.name() == null) {
            schema.name(json.path("title").textValue());
        }
        schema.doc(json.path("description").textValue());
        if (json.has("connect.version")) {
            schema.version(json.get("connect.version").asInt());
        }
        json.path("connect.parameters").forEachEntry((key, value) -> schema.parameter(key, value.asText()));

        if (json.hasNonNull("default") && schema.type().isPrimitive()) {
            try {
                schema.defaultValue(JsonValueReader.read(schema, json.get("default")));
            } catch (DataException e) {
                // JSON Schema does not require a default to be valid.
            }
        }

        return nullable ? schema.optional() : schema;
    }

    /** An annotation cannot make a number of a string. */
    private static String connectType(JsonNode json, String jsonType) {
        String annotated = json.path("connect.type").asText(jsonType);
        return jsonType.equals("string") && !annotated.equals("bytes") ? jsonType : annotated;
    }

    private static Set<String> typeNames(JsonNode json) {
        JsonNode type = json.path("type");
        Stream<String> names;
        if (!type.isMissingNode()) {
            names = (type.isArray() ? type.valueStream() : Stream.of(type)).map(JsonNode::asText);
        } else if (json.has("properties")) {
            names = Stream.of("object");
        } else {
            names = (json.has("const") ? Stream.of(json.get("const")) : json.path("enum").valueStream())
                    .map(value -> value.isIntegralNumber() ? "integer"
                            : value.getNodeType().name().toLowerCase(Locale.ROOT));
        }

        return names.collect(Collectors.toCollection(HashSet::new));
    }

    private SchemaBuilder typed(String type, JsonNode json, JsonNode document) {
        return switch (type) {
            case "boolean", "string", "bytes", "int8", "int16", "int32", "int64", "float32", "float64" ->
                SchemaBuilder.type(Schema.Type.valueOf(type.toUpperCase(Locale.ROOT)));
            case "integer" -> SchemaBuilder.int64();
            case "number" -> SchemaBuilder.float64();
            case "array" ->
                json.has("prefixItems") ? jsonText()
                        : SchemaBuilder.array(read(json.path("items"), document).build());
            case "object", "map" -> json.has("properties") ? struct(json, document) : map(json, document);
            default -> jsonText();
        };
    }

    private SchemaBuilder map(JsonNode json, JsonNode document) {
        if (json.has("items")) {
            JsonNode entry = json.at("/items/properties");
            return SchemaBuilder.map(read(entry.path("key"), document).build(),
                    read(entry.path("value"), document).build());
        }
        JsonNode values = json.path("additionalProperties");
        return values.isEmpty() ? jsonText()
                : SchemaBuilder.map(Schema.STRING_SCHEMA, read(values, document).build());
    }

    private SchemaBuilder struct(JsonNode json, JsonNode document) {
        SchemaBuilder struct = SchemaBuilder.struct();
        Set<String> required =
                json.path("required").valueStream().map(JsonNode::asText).collect(Collectors.toSet());

        json.get("properties").propertyStream()
                .sorted(Comparator.comparingInt(
                        property -> property.getValue().path("connect.index").asInt(Integer.MAX_VALUE)))
                .forEach(property -> {
                    SchemaBuilder field = read(property.getValue(), document);
                    // A converter writes every field, and marks the optional ones as nullable.
                    boolean alwaysPresent =
                            required.contains(property.getKey()) || property.getValue().has("connect.index");
                    struct.field(property.getKey(), (alwaysPresent ? field : field.optional()).build());
                });

        return struct;
    }

    private static SchemaBuilder jsonText() {
        return SchemaBuilder.string().name(JSON_TEXT).optional();
    }
}
