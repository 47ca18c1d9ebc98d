package io.riparium.sql.plan;

import io.riparium.sql.catalog.Topic;
import io.riparium.sql.format.FormatSpec;
import io.riparium.sql.types.Column;
import java.util.List;

/** What planning needs to know about the cluster and its schema registry. Calls may block. */
public interface ClusterFacts {
    /** Returns null if the topic does not exist. */
    Topic topic(String name);

    /**
     * Returns the columns of the format's schema ID, or else of the topic's latest schema, or else an empty
     * list.
     */
    List<Column> registeredColumns(String topic, boolean key, FormatSpec format);
}
