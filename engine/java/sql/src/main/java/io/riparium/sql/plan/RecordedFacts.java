package io.riparium.sql.plan;

import io.riparium.sql.catalog.Topic;
import io.riparium.sql.format.FormatSpec;
import io.riparium.sql.syntax.Parser;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.SqlType;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Keeps the facts that a statement was planned with, so that replaying it gives the same plan. Not
 * thread-safe.
 */
public final class RecordedFacts implements ClusterFacts {
    private final ClusterFacts live;
    private final Map<String, String> facts;

    private RecordedFacts(ClusterFacts live, Map<String, String> facts) {
        this.live = live;
        this.facts = new TreeMap<>(facts);
    }

    public static RecordedFacts recording(ClusterFacts live) {
        return new RecordedFacts(live, Map.of());
    }

    /** Answers from the result of {@link #toMap}. A missing or damaged fact causes a RuntimeException. */
    public static RecordedFacts replaying(Map<String, String> facts) {
        return new RecordedFacts(null, facts);
    }

    public Map<String, String> toMap() {
        return Collections.unmodifiableMap(facts);
    }

    @Override
    public Topic topic(String name) {
        String fact = fact("topic:" + name, () -> {
            Topic topic = live.topic(name);
            return topic == null ? ""
                    : topic.partitions() + "," + topic.replicas() + "," + topic.retentionMs();
        });
        if (fact.isEmpty()) {
            return null;
        }

        String[] parts = fact.split(",");
        Long retention = parts[2].equals("null") ? null : Long.valueOf(parts[2]);
        return new Topic(name, Integer.parseInt(parts[0]), Integer.parseInt(parts[1]), retention);
    }

    @Override
    public List<Column> registeredColumns(String topic, boolean key, FormatSpec format) {
        String fact = fact((key ? "key:" : "value:") + topic, () -> {
            List<Column> columns = live.registeredColumns(topic, key, format);
            return columns.isEmpty() ? "" : new SqlType.Struct(columns).toString();
        });
        return fact.isEmpty() ? List.of() : ((SqlType.Struct) Parser.type(fact)).fields();
    }

    private String fact(String name, Supplier<String> lookup) {
        if (live == null && facts.get(name) == null) {
            throw new IllegalStateException("The stored command has no entry for " + name + ".");
        }
        return facts.computeIfAbsent(name, missing -> lookup.get());
    }
}
