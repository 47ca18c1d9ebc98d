package io.riparium.sql.runtime.common;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/** JSON trees for requests, responses and commands. Any thread. */
public final class Json {
    private static final ObjectMapper MAPPER = new ObjectMapper()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS,
                    DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private Json() {}

    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    public static ArrayNode array() {
        return MAPPER.createArrayNode();
    }

    /** Converts collections, maps and records. */
    public static JsonNode tree(Object value) {
        return MAPPER.valueToTree(value);
    }

    /** No bytes give a missing node. */
    public static JsonNode parse(byte[] bytes) throws IOException {
        return MAPPER.readTree(bytes);
    }

    /** Throws ServerException unless the bytes are one JSON object. */
    public static ObjectNode parseObject(byte[] bytes) {
        try {
            if (parse(bytes) instanceof ObjectNode object) {
                return object;
            }
            throw ServerException.badRequest("Expected a JSON object.");
        } catch (IOException e) {
            String cause = e instanceof JsonProcessingException syntax ? syntax.getOriginalMessage()
                    : e.getMessage();
            throw ServerException.badRequest("Invalid JSON: " + cause);
        }
    }

    /** Returns a required member. */
    public static String text(JsonNode object, String member) {
        if (!object.path(member).isTextual()) {
            throw ServerException.badRequest("The JSON object needs the string \"" + member + "\".");
        }
        return object.get(member).asText();
    }

    /** Returns an optional member that is an object of scalars, without its nulls. */
    public static Map<String, String> textMap(JsonNode object, String member) {
        JsonNode map = object.path(member);
        if (object.hasNonNull(member)
                && (!map.isObject() || map.valueStream().anyMatch(JsonNode::isContainerNode))) {
            throw ServerException
                    .badRequest("\"" + member + "\" must be an object of strings, numbers or booleans.");
        }

        Map<String, String> texts = new TreeMap<>();
        map.forEachEntry((name, value) -> {
            if (!value.isNull()) {
                texts.put(name, value.asText());
            }
        });
        return texts;
    }
}
