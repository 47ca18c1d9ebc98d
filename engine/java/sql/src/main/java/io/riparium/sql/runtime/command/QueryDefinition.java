package io.riparium.sql.runtime.command;

import io.riparium.sql.plan.QueryPlan;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * All that is needed to run a query. A partition without a start offset is read from its beginning.
 * Immutable.
 *
 * @param stateVersion the plan version with which the query first ran. It fixes the stores and the internal
 * topics, so CREATE OR REPLACE keeps it.
 */
public record QueryDefinition(String id, String statement, QueryPlan plan, Map<String, String> properties,
        Map<TopicPartition, OffsetAndMetadata> startOffsets, int stateVersion) {
    public List<String> sourceTopics() {
        return plan.sources().stream().map(source -> source.topic().name()).distinct().toList();
    }
}
