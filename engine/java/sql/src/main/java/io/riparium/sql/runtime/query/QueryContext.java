package io.riparium.sql.runtime.query;

import io.riparium.sql.catalog.Source;
import io.riparium.sql.format.SerdeFactory;
import io.riparium.sql.plan.ClusterFacts;
import io.riparium.sql.plan.QueryPlan;
import io.riparium.sql.runtime.cluster.KafkaCluster;
import io.riparium.sql.runtime.cluster.LiveFacts;
import io.riparium.sql.runtime.cluster.Topics;
import io.riparium.sql.runtime.config.PropertyPolicy;
import io.riparium.sql.runtime.config.ServerConfig;
import io.riparium.sql.runtime.config.StreamsProperties;
import io.riparium.sql.topology.QueryDiagnostics;
import io.riparium.sql.topology.QueryTopology;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;

/** What all queries of a server share. Thread-safe. */
public record QueryContext(KafkaCluster cluster, SerdeFactory serdes, StreamsProperties streams,
        QueryCleaner cleaner,
        ProcessingLog log) {
    public ServerConfig config() {
        return streams.config();
    }

    public ClusterFacts facts() {
        return new LiveFacts(cluster.topics(), serdes);
    }

    /** Builds a topology without running it. */
    public String describeTopology(QueryPlan plan, Map<String, String> properties, int stateVersion,
            boolean push) {
        String id = "explain";
        QueryDiagnostics diagnostics = new QueryDiagnostics(id);
        LiveSourceTopics topics = LiveSourceTopics.inMemory(cluster);
        Topology topology = push
                ? QueryTopology.push(plan, serdes, diagnostics,
                        new StreamsConfig(streams.push(id, properties)), topics, row -> {})
                : QueryTopology.persistent(plan, serdes, diagnostics,
                        new StreamsConfig(streams.persistent(id, properties)),
                        topics, stateVersion, Map.of());
        return topology.describe().toString();
    }

    /**
     * Returns the present configuration of the topic that a query writes, if there is one and the server may
     * read it.
     */
    Map<String, String> sinkConfig(QueryPlan plan) {
        try {
            return plan.sink() == null ? Map.of() : cluster.topics().config(plan.sink().topic().name());
        } catch (TopicAuthorizationException e) {
            return Map.of();
        }
    }

    /**
     * Fixes the meaning of "latest" now, since a consumer would miss the rows that arrive while it joins its
     * group.
     */
    public Map<TopicPartition, OffsetAndMetadata> startOffsets(QueryPlan plan,
            Map<String, String> properties) {
        boolean earliest = "earliest".equalsIgnoreCase(properties.get(PropertyPolicy.OFFSET_RESET));
        Topics topics = cluster.topics();
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (Source source : plan.sources()) {
            OffsetSpec start = earliest || source.table() ? OffsetSpec.earliest() : OffsetSpec.latest();
            offsets.putAll(topics.positions(topics.partitions(source.topic().name()), start));
        }
        return offsets;
    }
}
