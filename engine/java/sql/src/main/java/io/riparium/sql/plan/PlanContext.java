package io.riparium.sql.plan;

import io.riparium.sql.catalog.Catalog;
import io.riparium.sql.catalog.Source;
import io.riparium.sql.catalog.Topic;
import io.riparium.sql.function.FunctionConfig;
import io.riparium.sql.syntax.Position;
import io.riparium.sql.syntax.SqlException;
import java.util.Map;
import java.util.Objects;

/** The inputs of planning one statement. The position is that of the whole statement. */
record PlanContext(Catalog catalog, Map<String, ?> properties, Position position, ClusterFacts facts,
        int version) {
    String property(String name, String defaultValue) {
        String value = Objects.toString(properties.get(name), "");
        return value.isEmpty() ? defaultValue : value;
    }

    FunctionConfig functionConfig() {
        return new FunctionConfig(
                limit(FunctionConfig.COLLECT_LIST_LIMIT, FunctionConfig.DEFAULT.collectListLimit()),
                limit(FunctionConfig.COLLECT_SET_LIMIT, FunctionConfig.DEFAULT.collectSetLimit()),
                version == Planner.OLDEST_VERSION);
    }

    private int limit(String name, int defaultValue) {
        return Integer.parseInt(property(name, String.valueOf(defaultValue)).strip());
    }

    /**
     * Returns the source's topic as it is now. It may have gained partitions since the source was declared.
     */
    Topic topicOf(Source source) {
        Topic topic = facts.topic(source.topic().name());
        if (topic == null) {
            throw new SqlException(position, "The topic '" + source.topic().name() + "' of " + source.name()
                    + " no longer exists. Create the topic again.");
        }
        return topic;
    }
}
