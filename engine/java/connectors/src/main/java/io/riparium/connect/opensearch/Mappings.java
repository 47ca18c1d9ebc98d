package io.riparium.connect.opensearch;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;

/**
 * Derives an index mapping from a Connect schema. Source: "Supported field types" in OpenSearch's
 * documentation.
 */
final class Mappings {
    /** A dynamic mapping has the same limit. */
    private static final int MAX_KEYWORD_LENGTH = 256;

    private Mappings() {}

    /** Returns an empty object where the server must infer the mapping. */
    static ObjectNode of(Schema schema) {
        ObjectNode mapping = JsonNodeFactory.instance.objectNode();
        if (Decimal.LOGICAL_NAME.equals(schema.name())) return mapping.put("type", "double");
        // A Date stays an integer: it counts days, which the server would take for milliseconds.
        if (Timestamp.LOGICAL_NAME.equals(schema.name()) || Time.LOGICAL_NAME.equals(schema.name())) {
            return mapping.put("type", "date");
        }

        return switch (schema.type()) {
            case BOOLEAN -> mapping.put("type", "boolean");
            case INT8 -> mapping.put("type", "byte");
            case INT16 -> mapping.put("type", "short");
            case INT32 -> mapping.put("type", "integer");
            case INT64 -> mapping.put("type", "long");
            case FLOAT32 -> mapping.put("type", "float");
            case FLOAT64 -> mapping.put("type", "double");
            case BYTES -> mapping.put("type", "binary");
            case STRING -> {
                mapping.putObject("fields").putObject("keyword").put("type", "keyword").put("ignore_above",
                        MAX_KEYWORD_LENGTH);
                yield mapping.put("type", "text");
            }
            case ARRAY -> of(schema.valueSchema());
            case MAP -> mapping;
            case STRUCT -> {
                ObjectNode properties = mapping.putObject("properties");
                schema.fields().forEach(field -> properties.set(field.name(), of(field.schema())));
                properties.properties().removeIf(property -> property.getValue().isEmpty());
                yield mapping;
            }
        };
    }
}
