package io.riparium.sql.topology;

import io.riparium.sql.plan.QueryPlan;
import io.riparium.sql.plan.Step;
import io.riparium.sql.plan.WindowSpec;
import io.riparium.sql.syntax.Query;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.TopicConfig;

/**
 * A store that expires its entries by stream time, without tombstones.
 *
 * @param namePattern a regular expression for its name
 * @param retentionMs at least the stream time for which it keeps an entry
 */
public record WindowStore(String namePattern, boolean session, long retentionMs) {
    /**
     * Brokers would compare the rows' times with their clock, and delete open windows over old events
     * (decision 0096).
     */
    public static final Map<String, String> CHANGELOG_CONFIG =
            Map.of(TopicConfig.RETENTION_MS_CONFIG, "-1", TopicConfig.RETENTION_BYTES_CONFIG, "-1");
    private static final Duration MAX_DEFAULT_JOIN_GRACE = Duration.ofDays(1);

    public static List<WindowStore> of(QueryPlan plan) {
        List<WindowStore> stores = new ArrayList<>();
        for (Step step : plan.root().chain()) {
            if (step instanceof Step.Aggregate aggregate && aggregate.window() != null) {
                WindowSpec window = aggregate.window();
                stores.add(new WindowStore(AggregateBuilder.STORE, window.session(), retentionMs(window)));
            } else if (step instanceof Step.Join join && join.kind() == Step.JoinKind.STREAM_STREAM) {
                Query.Within within = join.within();
                Duration grace = within.grace() == null ? MAX_DEFAULT_JOIN_GRACE : within.grace();
                stores.add(
                        new WindowStore("join" + join.number() + "-(outer-)?(this|other)-join-store", false,
                                within.before().plus(within.after()).plus(grace).toMillis()));
            }
        }

        return stores;
    }

    static long retentionMs(WindowSpec window) {
        return window.emitFinal() ? WindowCloser.retention(window) : window.retention();
    }

    /**
     * Returns the time by which the store expires the entry with this changelog key. A session's key ends
     * with its end and its start (SessionKeySchema), and a window's key with its start and a sequence number
     * (WindowKeySchema).
     */
    public long timeOf(byte[] key) {
        return ByteBuffer.wrap(key).getLong(key.length - Long.BYTES - (session ? Long.BYTES : Integer.BYTES));
    }
}
