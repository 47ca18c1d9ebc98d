package io.riparium.sql.catalog;

import java.util.regex.Pattern;

/** A Kafka topic. A replication factor of -1 and a null retention stand for the cluster's defaults. */
public record Topic(String name, int partitions, int replicas, Long retentionMs) {
    /**
     * The topics of Kafka, SQL servers, schema registries and Connect. Writing Connect's configuration would
     * run code.
     */
    private static final Pattern SYSTEM_TOPIC =
            Pattern.compile("__.*|_confluent.*|_schemas|(.*[-_])?connect[-_](configs?|offsets?|status(es)?)");

    /** Whether statements may only read the topic. */
    public static boolean isSystemTopic(String name) {
        return SYSTEM_TOPIC.matcher(name).matches();
    }
}
