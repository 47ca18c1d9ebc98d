package io.riparium.sql.runtime.cluster;

import io.riparium.sql.catalog.Topic;
import io.riparium.sql.format.FormatSpec;
import io.riparium.sql.format.SerdeFactory;
import io.riparium.sql.plan.ClusterFacts;
import io.riparium.sql.types.Column;
import java.util.List;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.TopicAuthorizationException;

/** Answers the planner's questions from the cluster and the schema registry. */
public record LiveFacts(Topics topics, SerdeFactory serdes) implements ClusterFacts {
    @Override
    public Topic topic(String name) {
        return topics.find(name)
                .map(topic -> new Topic(name, topic.partitions().size(),
                        topic.partitions().get(0).replicas().size(),
                        retentionMs(name)))
                .orElse(null);
    }

    @Override
    public List<Column> registeredColumns(String topic, boolean key, FormatSpec format) {
        return serdes.registeredColumns(topic, key, format);
    }

    private Long retentionMs(String name) {
        try {
            return topics.config(name, TopicConfig.RETENTION_MS_CONFIG).map(Long::valueOf).orElse(null);
        } catch (TopicAuthorizationException e) {
            return null; // The permission to read a topic does not include DescribeConfigs.
        }
    }
}
