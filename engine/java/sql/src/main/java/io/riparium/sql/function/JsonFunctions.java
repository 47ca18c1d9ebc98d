package io.riparium.sql.function;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.riparium.sql.types.Casts;
import io.riparium.sql.types.RowBudget;
import io.riparium.sql.types.SqlType.ArrayOf;
import io.riparium.sql.types.SqlType.MapOf;
import io.riparium.sql.types.SqlType.Primitive;
import io.riparium.sql.types.SqlType.Struct;
import io.riparium.sql.types.SqlType;
import java.io.IOException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Functions on strings that contain JSON. */
final class JsonFunctions {
    /** Loads Jackson on first use. */
    private static final class Parser {
        static final StreamReadConstraints LIMITS =
                StreamReadConstraints.builder().maxNestingDepth(200).maxTokenCount(500_000).build();
        static final ObjectMapper MAPPER =
                JsonMapper.builder(JsonFactory.builder().streamReadConstraints(LIMITS).build())
                        .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
                                DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                        .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                        .build();
        static final ObjectReader WHOLE_TEXT = MAPPER.readerFor(JsonNode.class);
        static final ObjectReader FIRST_VALUE =
                WHOLE_TEXT.without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    }

    private JsonFunctions() {}

    static void declare(Declarations functions) {
        functions.scalar("EXTRACTJSONFIELD(json STRING, path JSONPATH) -> STRING",
                "Returns the value at a path as a string, or NULL if there is none. Ignores text after "
                        + "the document.",
                call -> text(call.get(1, JsonPath.class).find(parse(call.get(0), Parser.FIRST_VALUE))));
        functions.scalar("IS_JSON_STRING(text STRING) -> BOOLEAN",
                "Tests whether the text is valid JSON. NULL gives false.",
                call -> tryParse(call.get(0)) != null).nullableFrom(0);

        functions.scalar("JSON_ARRAY_CONTAINS(json STRING, value SCALAR) -> BOOLEAN",
                "Tests whether a JSON array has the value, which may be NULL. Anything but an array "
                        + "gives false.",
                JsonFunctions::contains).nullableFrom(0);
        functions.scalar("JSON_ARRAY_LENGTH(json STRING) -> INT",
                "Returns the length of a JSON array, or NULL for other JSON.",
                call -> parse(call.get(0)) instanceof ArrayNode array ? array.size() : null);
        functions.scalar("JSON_ITEMS(json STRING) -> ARRAY<STRING>",
                "Returns the elements of a JSON array, each as JSON.",
                call -> parse(call.get(0)) instanceof ArrayNode array
                        ? array.valueStream().map(JsonNode::toString).toList() : null);
        functions.scalar("JSON_KEYS(json STRING) -> ARRAY<STRING>",
                "Returns the keys of a JSON object, or NULL for other JSON.",
                call -> parse(call.get(0)) instanceof ObjectNode object
                        ? object.propertyStream().map(Map.Entry::getKey).toList() : null);
        functions.scalar("JSON_RECORDS(json STRING) -> MAP<STRING, STRING>",
                "Returns the fields of a JSON object: strings without quotes, and other values as JSON.",
                call -> parse(call.get(0)) instanceof ObjectNode object ? records(object) : null);

        functions.scalar("JSON_CONCAT(json STRING...) -> STRING",
                "Merges JSON objects; later keys override earlier ones. Any other values are joined into "
                        + "one array.",
                JsonFunctions::concat);
        functions.scalar("TO_JSON_STRING(value T) -> STRING", "Writes any value as JSON. NULL gives 'null'.",
                JsonFunctions::toText).nullableFrom(0);
    }

    private static String toText(Call call) {
        // The names of fields can be most of the text. The estimate is generous for small numbers, hence the
        // margin.
        Limits.checkSize(
                RowBudget.sizeOf(call.binding().type(0), call.get(0), 4L * Limits.MAX_RESULT_SIZE) / 4 + 1);
        return toJson(call.get(0), call.binding().type(0)).toString();
    }

    private static JsonNode parse(Object json) {
        return parse(json, Parser.WHOLE_TEXT);
    }

    private static JsonNode parse(Object json, ObjectReader reader) {
        try {
            return reader.readValue((String) json);
        } catch (StreamConstraintsException e) {
            throw new IllegalArgumentException("The JSON text exceeds a limit: " + e.getOriginalMessage(), e);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "The text is not valid JSON: " + e.getMessage().lines().findFirst().orElse(""), e);
        }
    }

    private static JsonNode tryParse(Object json) {
        try {
            return json == null ? null : parse(json);
        } catch (IllegalArgumentException e) {
            if (e.getCause() instanceof StreamConstraintsException) {
                throw e; // The text may be valid.
            }
            return null;
        }
    }

    private static String text(JsonNode node) {
        if (node.isMissingNode() || node.isNull()) {
            return null;
        }
        return node.isContainerNode() ? node.toString() : node.asText();
    }

    private static boolean contains(Call call) {
        JsonNode wanted = toJson(call.get(1), call.binding().type(1));
        Predicate<JsonNode> matches = element -> element.isNumber() && wanted.isNumber()
                ? element.decimalValue().compareTo(wanted.decimalValue()) == 0 : element.equals(wanted);
        return tryParse(call.get(0)) instanceof ArrayNode array && array.valueStream().anyMatch(matches);
    }

    private static Map<String, String> records(ObjectNode object) {
        Map<String, String> records = new LinkedHashMap<>();
        object.forEachEntry(
                (key, value) -> records.put(key, value.isTextual() ? value.asText() : value.toString()));
        return records;
    }

    private static String concat(Call call) {
        Limits.checkSize(RowBudget.sizeOf(call.from(0)));
        List<JsonNode> documents = call.from(0).stream().map(JsonFunctions::parse).toList();

        if (documents.stream().allMatch(JsonNode::isObject)) {
            ObjectNode merged = Parser.MAPPER.createObjectNode();
            documents.forEach(document -> merged.setAll((ObjectNode) document));
            return merged.toString();
        }

        ArrayNode joined = Parser.MAPPER.createArrayNode();
        for (JsonNode document : documents) {
            if (document instanceof ArrayNode array) {
                joined.addAll(array);
            } else {
                joined.add(document);
            }
        }
        return joined.toString();
    }

    private static JsonNode toJson(Object value, SqlType type) {
        if (value == null || value instanceof Number || value instanceof Boolean) {
            return Parser.MAPPER.valueToTree(value);
        }

        if (type instanceof Primitive) {
            // Unlike CAST, a TIME leaves out seconds that are 0.
            boolean shortTime = type == Primitive.TIME;
            return JsonNodeFactory.instance.textNode(shortTime ? value.toString() : toText(value, type));
        }

        if (type instanceof ArrayOf arrayType) {
            ArrayNode array = Parser.MAPPER.createArrayNode();
            ((List<?>) value).forEach(element -> array.add(toJson(element, arrayType.element())));
            return array;
        }

        ObjectNode object = Parser.MAPPER.createObjectNode();
        if (type instanceof MapOf map) {
            ((Map<?, ?>) value).forEach(
                    (key, element) -> object.set(toText(key, map.key()), toJson(element, map.value())));
        } else {
            Iterator<?> values = ((List<?>) value).iterator();
            ((Struct) type).fields()
                    .forEach(field -> object.set(field.name(), toJson(values.next(), field.type())));
        }
        return object;
    }

    private static String toText(Object value, SqlType type) {
        return (String) Casts.converter(type, Primitive.STRING).apply(value);
    }
}
