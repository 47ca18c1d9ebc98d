package io.riparium.connect.dynamodb;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Builds the records of one table. Items have no common schema, so keys and images are JSON text. */
record ChangeEvents(String table, String topic, List<String> keyNames) {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final Schema ENVELOPE =
            SchemaBuilder.struct().name("io.riparium.connect.dynamodb.Envelope")
                    .field("op", Schema.STRING_SCHEMA).field("before", Schema.OPTIONAL_STRING_SCHEMA)
                    .field("after", Schema.OPTIONAL_STRING_SCHEMA).field("table", Schema.STRING_SCHEMA)
                    .field("ts_ms", Schema.INT64_SCHEMA).build();

    /** {@code op} is r, c, u or d, as in Debezium. A missing image is empty. */
    record Change(String op, Map<String, AttributeValue> keys, Map<String, AttributeValue> before,
            Map<String, AttributeValue> after, long timeMs) {}

    SourceRecord toRecord(Map<String, String> partition, Map<String, ?> offset, Change change) {
        ObjectNode key = JSON.objectNode();
        keyNames.forEach(name -> key.set(name, json(change.keys.get(name))));
        Struct value = new Struct(ENVELOPE).put("op", change.op).put("before", image(change.before))
                .put("after", image(change.after)).put("table", table).put("ts_ms", change.timeMs);
        return new SourceRecord(partition, offset, topic, Schema.STRING_SCHEMA, key.toString(), ENVELOPE,
                value);
    }

    private static String image(Map<String, AttributeValue> item) {
        return item.isEmpty() ? null : json(AttributeValue.fromM(item)).toString();
    }

    private static JsonNode json(AttributeValue value) {
        return switch (value.type()) {
            case S -> JSON.textNode(value.s());
            case N -> JSON.numberNode(new BigDecimal(value.n()));
            case B -> JSON.binaryNode(value.b().asByteArray());
            case BOOL -> JSON.booleanNode(value.bool());
            case L -> array(value.l().stream());
            case SS -> array(value.ss().stream().map(AttributeValue::fromS));
            case NS -> array(value.ns().stream().map(AttributeValue::fromN));
            case BS -> array(value.bs().stream().map(AttributeValue::fromB));
            case M -> {
                ObjectNode object = JSON.objectNode();
                new TreeMap<>(value.m()).forEach((name, member) -> object.set(name, json(member)));
                yield object;
            }
            default -> JSON.nullNode();
        };
    }

    private static JsonNode array(Stream<AttributeValue> values) {
        return JSON.arrayNode().addAll(values.map(ChangeEvents::json).toList());
    }
}
