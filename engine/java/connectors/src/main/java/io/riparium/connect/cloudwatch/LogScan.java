package io.riparium.connect.cloudwatch;

import io.riparium.connect.common.Offsets;
import java.time.Duration;
import java.util.Map;
import software.amazon.awssdk.services.cloudwatchlogs.model.OutputLogEvent;

/**
 * The position of repeated passes over a log stream. A pass takes the events that were ingested after the
 * previous pass and until its own cut-off. That set no longer changes, so a timestamp and the number of
 * events taken with it are an exact position. Page tokens would expire after a day.
 */
final class LogScan {
    /** An event that appears this late is still taken, unless a later one was. */
    private static final long MAX_APPEARANCE_MS = Duration.ofMinutes(15).toMillis();

    private final String prefix;
    private final long lookBackMs;
    private long afterMs;
    /** The cut-off, or 0 between passes. */
    private long untilMs;
    private long latestIngestionMs;
    private long timestamp;
    private long count;
    private long queryStartMs;
    private long toSkip;
    /** Null before the first page of a query. */
    String token;

    /** An event's timestamp precedes its ingestion by at most {@code lookBackMs}. The offset may be null. */
    LogScan(String prefix, long lookBackMs, Map<String, Object> offset) {
        this.prefix = prefix;
        this.lookBackMs = lookBackMs;
        afterMs = Offsets.number(offset, prefix + "ingested_after", 0);
        untilMs = Offsets.number(offset, prefix + "ingested_until", 0);
        latestIngestionMs = Offsets.number(offset, prefix + "latest_ingestion", 0);
        timestamp = Offsets.number(offset, prefix + "timestamp", 0);
        count = Offsets.number(offset, prefix + "count", 0);
    }

    void addTo(Map<String, Object> offset) {
        offset.put(prefix + "ingested_after", afterMs);
        offset.put(prefix + "ingested_until", untilMs);
        offset.put(prefix + "latest_ingestion", latestIngestionMs);
        offset.put(prefix + "timestamp", timestamp);
        offset.put(prefix + "count", count);
    }

    boolean isFirstPass() {
        return afterMs == 0;
    }

    /** Returns the start time of the next request. */
    long prepareRequest() {
        if (token == null) {
            queryStartMs = timestamp;
            toSkip = count;
        }
        return queryStartMs;
    }

    /** Returns the cut-off. A new pass gets the proposed one. */
    long cutOff(long proposedMs) {
        if (untilMs == 0) untilMs = Math.max(afterMs, proposedMs);
        return untilMs;
    }

    /** Returns whether the event belongs to this pass and is new. Events must come in the stream's order. */
    boolean take(OutputLogEvent event) {
        if (event.ingestionTime() <= afterMs || event.ingestionTime() > untilMs) return false;
        if (event.timestamp() == queryStartMs && toSkip-- > 0) return false;

        count = event.timestamp() == timestamp ? count + 1 : 1;
        timestamp = event.timestamp();
        latestIngestionMs = Math.max(latestIngestionMs, event.ingestionTime());
        return true;
    }

    void finishPass() {
        startAfter(Math.max(afterMs, Math.max(latestIngestionMs, untilMs - MAX_APPEARANCE_MS)));
    }

    void startAfter(long ingestionMs) {
        afterMs = ingestionMs;
        untilMs = 0;
        timestamp = Math.max(0, afterMs - lookBackMs);
        count = 0;
        token = null;
    }
}
