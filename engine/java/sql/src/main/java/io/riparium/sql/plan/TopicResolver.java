package io.riparium.sql.plan;

import io.riparium.sql.catalog.KeyWindow;
import io.riparium.sql.catalog.Topic;
import java.util.Objects;
import java.util.regex.Pattern;

/** Finds the topic of a source, or chooses the settings to create it with. */
final class TopicResolver {
    private static final Pattern VALID_NAME = Pattern.compile("(?!\\.{1,2}$)[A-Za-z0-9._-]{1,249}");

    private TopicResolver() {}

    /** Refuses RETENTION_MS for a table whose topic is only compacted, where it would have no effect. */
    static void checkRetention(WithClause with, boolean table, KeyWindow window) {
        if (with.has("RETENTION_MS") && table && window == null) {
            throw with.error("RETENTION_MS",
                    "RETENTION_MS applies only to streams and windowed tables. Remove it.");
        }
    }

    /**
     * A missing topic gets the settings that WITH omits from the template. Without a template it needs
     * PARTITIONS. RETENTION_MS is raised to the minimum, unless it is -1.
     */
    static Topic resolve(PlanContext context, WithClause with, String name, Topic template,
            long minRetentionMs) {
        if (!VALID_NAME.matcher(name).matches()) {
            throw with.error("KAFKA_TOPIC",
                    "'" + name + "' is not a valid topic name. Set KAFKA_TOPIC to at most 249 letters, "
                            + "digits, '.', '_' and '-'.");
        }

        Long partitions = with.number("PARTITIONS", 1, Integer.MAX_VALUE);
        Long replicas = with.number("REPLICAS", 1, Short.MAX_VALUE);
        Long retention = with.number("RETENTION_MS", -1, Long.MAX_VALUE);
        Long declared = retention;
        if (retention != null && retention >= 0) {
            retention = Math.max(retention, minRetentionMs);
        }

        Topic existing = context.facts().topic(name);
        if (Topic.isSystemTopic(name) && (existing == null || template != null)) {
            throw with.error("KAFKA_TOPIC",
                    "The name '" + name + "' is reserved for a system topic. Choose another topic.");
        }

        if (existing != null) {
            requireMatch(with, "PARTITIONS", partitions, existing.partitions());
            requireMatch(with, "REPLICAS", replicas, existing.replicas());
            requireMatch(with, "RETENTION_MS",
                    Objects.equals(declared, existing.retentionMs()) ? declared : retention,
                    existing.retentionMs());
            return existing;
        }

        if (partitions == null && template == null) {
            throw with.error("PARTITIONS",
                    "The topic '" + name + "' does not exist. Check the name, which is case-sensitive, "
                            + "or add PARTITIONS to create it.",
                    "1");
        }
        Topic defaults = template == null ? new Topic(name, 1, -1, null) : template;
        return new Topic(name, partitions == null ? defaults.partitions() : partitions.intValue(),
                replicas == null ? defaults.replicas() : replicas.intValue(),
                retention == null ? defaults.retentionMs() : retention);
    }

    private static void requireMatch(WithClause with, String property, Long declared, Number actual) {
        if (declared != null && actual != null && declared != actual.longValue()) {
            throw with.error(property, "The topic already exists with " + property + " = " + actual
                    + ". Use that value, or remove the property.", actual.toString());
        }
    }
}
