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
import org.apache.kafka.common.utils.Utils;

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
                    : "partitions=" + topic.partitions() + ",replicas=" + topic.replicas() + ",retentionMs="
                            + topic.retentionMs();
        });
        if (fact.isEmpty()) {
            return null;
        }

        // Plan version 3 stored the three numbers without their names.
        String named = fact.replaceFirst("^(\\d+),(-?\\d+),", "partitions=$1,replicas=$2,retentionMs=");
        Map<String, String> members = Utils.parseMap(named, "=", ",");
        String retention = members.get("retentionMs");
        return new Topic(name, Integer.parseInt(members.get("partitions")),
                Integer.parseInt(members.get("replicas")),
                retention.equals("null") ? null : Long.valueOf(retention));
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
