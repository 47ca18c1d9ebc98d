package io.riparium.sql.runtime.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.riparium.sql.runtime.common.Json;
import io.riparium.sql.runtime.common.ServerException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * A record of the command topic. It has all that a server needs to plan the statement without asking the
 * cluster.
 *
 * @param validatedAt the offset up to which its writer had read the topic, which is also the number of a new
 * query
 * @param facts what the planner learned about topics and schemas
 * @param startOffsets where a new query begins to read, with the leader epochs (KIP-320)
 */
public record Command(int planVersion, long validatedAt, String statement, Map<String, String> properties,
        Map<String, String> facts, Map<TopicPartition, OffsetAndMetadata> startOffsets) {
    private static final String VERSION = "ripariumPlanVersion";

    static CommandLog.Owner writerOf(JsonNode json) {
        return json.has(VERSION) ? CommandLog.Owner.RIPARIUM : CommandLog.Owner.KSQLDB;
    }

    /** Returns 0 if the JSON has no version. A newer command may lack every other member. */
    static int versionOf(JsonNode json) {
        return json.path(VERSION).intValue();
    }

    /** Throws ServerException if the JSON is not a command. */
    static Command decode(JsonNode json) {
        if (!json.path(VERSION).isInt() || !json.path("validatedAt").isIntegralNumber()) {
            throw ServerException.badRequest("The record is not a command of Riparium.");
        }

        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        json.path("startOffsets")
                .forEachEntry((topic, partitions) -> partitions.forEachEntry((partition, offset) -> {
                    JsonNode stored = json.path("startEpochs").path(topic).path(partition);
                    Optional<Integer> epoch = stored.isInt() ? Optional.of(stored.asInt()) : Optional.empty();
                    offsets.put(new TopicPartition(topic, Integer.parseInt(partition)),
                            new OffsetAndMetadata(offset.asLong(), epoch, ""));
                }));

        return new Command(json.get(VERSION).asInt(), json.get("validatedAt").asLong(),
                Json.text(json, "statement"),
                Json.textMap(json, "properties"), Json.textMap(json, "facts"), offsets);
    }

    public byte[] encode() {
        ObjectNode json = Json.object().put(VERSION, planVersion).put("validatedAt", validatedAt)
                .put("statement", statement);
        json.set("properties", Json.tree(properties));
        json.set("facts", Json.tree(facts));

        ObjectNode offsets = json.putObject("startOffsets");
        ObjectNode epochs = json.putObject("startEpochs");
        startOffsets.forEach((partition, start) -> {
            String index = String.valueOf(partition.partition());
            offsets.withObjectProperty(partition.topic()).put(index, start.offset());
            start.leaderEpoch()
                    .ifPresent(epoch -> epochs.withObjectProperty(partition.topic()).put(index, epoch));
        });

        return json.toString().getBytes(StandardCharsets.UTF_8);
    }
}
