package io.riparium.sql.runtime.query;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.riparium.sql.catalog.Source;
import io.riparium.sql.runtime.cluster.KafkaCluster;
import io.riparium.sql.runtime.cluster.Topics;
import io.riparium.sql.runtime.command.QueryDefinition;
import io.riparium.sql.runtime.common.Json;
import io.riparium.sql.runtime.config.PropertyPolicy;
import io.riparium.sql.topology.QueryDiagnostics;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.state.HostInfo;

/**
 * Explains what a query has read and dropped, in the JSON of GET /riparium/queries/ID. Any thread that may
 * block.
 */
public final class DiagnosticsReport {
    private DiagnosticsReport() {}

    /** The counters of this server alone. */
    public static ObjectNode counters(RunningQuery query) {
        QueryDiagnostics diagnostics = query.application().diagnostics();
        ObjectNode counters = Json.object().put("state", query.state().name())
                .put("error", query.failure().map(RunningQuery.Failure::message).orElse(""))
                .put("rowsIn", diagnostics.rowsIn()).put("rowsOut", diagnostics.rowsOut());
        counters.set("drops", Json.tree(diagnostics.drops()));
        return counters.set("tasks", Json.tree(diagnostics.tasks()));
    }

    /** Sums the counters of all servers that respond, and adds the offsets. */
    public static ObjectNode collect(RunningQuery query, KafkaCluster cluster) {
        QueryDefinition definition = query.definition();
        ObjectNode report = counters(query);
        for (HostInfo peer : query.application().peers()) {
            Peers.call(peer, Peers.COUNTERS_PATH, Json.object().put("queryId", definition.id()))
                    .ifPresent(counters -> merge(report, counters));
        }

        boolean onlyTables = definition.plan().sources().stream().allMatch(Source::table);
        report.put("offsetReset",
                onlyTables ? "earliest" : definition.properties().get(PropertyPolicy.OFFSET_RESET));
        return report.put("emitFinal", definition.plan().emitFinal()).set("inputs", inputs(query, cluster));
    }

    static void merge(ObjectNode total, JsonNode part) {
        add(total, part, "rowsIn");
        add(total, part, "rowsOut");
        if (!part.path("error").asText().isEmpty()) {
            total.put("state", part.path("state").asText()).put("error", part.path("error").asText());
        }

        mergeList(total, part, "drops", "reason",
                (first, second) -> add((ObjectNode) first, second, "count"));
        // A task that has moved is known to two servers, and its present owner has the later time.
        mergeList(total, part, "tasks", "partition",
                BinaryOperator.maxBy(Comparator.comparingLong(task -> task.path("streamTimeMs").asLong())));
    }

    private static ObjectNode add(ObjectNode total, JsonNode part, String member) {
        return total.put(member, total.path(member).asLong() + part.path(member).asLong());
    }

    private static void mergeList(ObjectNode total, JsonNode part, String list, String key,
            BinaryOperator<JsonNode> combine) {
        Map<JsonNode, JsonNode> entries = new TreeMap<>(Comparator.<JsonNode>comparingInt(JsonNode::intValue)
                .thenComparing(node -> node.asText()));
        Stream.concat(total.path(list).valueStream(), part.path(list).valueStream())
                .forEach(entry -> entries.merge(entry.path(key), entry, combine));
        total.putArray(list).addAll(entries.values());
    }

    private static ArrayNode inputs(RunningQuery query, KafkaCluster cluster) {
        Topics topics = cluster.topics();
        List<TopicPartition> partitions = topics.describe(query.definition().sourceTopics()).keySet().stream()
                .flatMap(topic -> topics.partitions(topic).stream()).toList();

        Map<TopicPartition, OffsetAndMetadata> committed =
                cluster.groups().committed(query.application().id());
        Map<TopicPartition, Long> logStarts = topics.offsets(partitions, OffsetSpec.earliest());
        Map<TopicPartition, Long> ends = topics.offsets(partitions, OffsetSpec.latest());

        ArrayNode inputs = Json.array();
        for (TopicPartition partition : partitions) {
            long start = query.definition().startOffsets().getOrDefault(partition, new OffsetAndMetadata(0))
                    .offset();
            long position = committed.containsKey(partition) ? committed.get(partition).offset() : start;
            inputs.addObject().put("topic", partition.topic()).put("partition", partition.partition())
                    .put("startOffset", start).put("position", position)
                    .put("logStartOffset", logStarts.get(partition)).put("endOffset", ends.get(partition));
        }
        return inputs;
    }
}
