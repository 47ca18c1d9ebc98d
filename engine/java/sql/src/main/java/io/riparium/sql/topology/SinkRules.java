package io.riparium.sql.topology;

import java.time.Instant;
import java.util.Map;
import org.apache.kafka.common.config.TopicConfig;

/**
 * What the broker requires of the records of a sink's topic. A refused record fails its whole batch or
 * transaction, again after every restart, so rows are checked before they are sent. Any thread.
 */
final class SinkRules {
    private final boolean compacted;
    private final int maxSize;
    private final boolean checksTime;
    private final long maxBeforeMs;
    private final long maxAfterMs;

    /** A key that the topic's configuration lacks sets no limit. */
    SinkRules(Map<String, String> config, int maxRequestSize) {
        compacted = config.getOrDefault(TopicConfig.CLEANUP_POLICY_CONFIG, "")
                .contains(TopicConfig.CLEANUP_POLICY_COMPACT);
        maxSize =
                BuildContext.recordLimit(maxRequestSize, limit(config, TopicConfig.MAX_MESSAGE_BYTES_CONFIG));
        checksTime = !"LogAppendTime".equals(config.get(TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG));
        maxBeforeMs = limit(config, TopicConfig.MESSAGE_TIMESTAMP_BEFORE_MAX_MS_CONFIG);
        maxAfterMs = limit(config, TopicConfig.MESSAGE_TIMESTAMP_AFTER_MAX_MS_CONFIG);
    }

    /** Throws IllegalArgumentException or RowTooLargeException if the broker would refuse the record. */
    void check(byte[] key, long size, long time) {
        if (compacted && key == null) {
            throw new IllegalArgumentException(
                    "The key is NULL, which a compacted topic refuses. Set a key with PARTITION BY.");
        }
        if (size > maxSize) {
            throw new RowTooLargeException(size, maxSize, "the topic's max.message.bytes");
        }

        long ahead = time - System.currentTimeMillis();
        if (checksTime && (ahead > maxAfterMs || -ahead > maxBeforeMs)) {
            String setting = ahead > 0 ? TopicConfig.MESSAGE_TIMESTAMP_AFTER_MAX_MS_CONFIG
                    : TopicConfig.MESSAGE_TIMESTAMP_BEFORE_MAX_MS_CONFIG;
            throw new IllegalArgumentException(
                    "The topic refuses the time " + Instant.ofEpochMilli(time) + ". Increase its " + setting
                            + ".");
        }
    }

    private static long limit(Map<String, String> config, String name) {
        return config.containsKey(name) ? Long.parseLong(config.get(name)) : Long.MAX_VALUE;
    }
}
