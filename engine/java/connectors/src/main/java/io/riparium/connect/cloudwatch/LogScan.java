package io.riparium.connect.cloudwatch;

import io.riparium.connect.common.Offsets;
import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.kafka.connect.errors.ConnectException;
import software.amazon.awssdk.services.cloudwatchlogs.model.OutputLogEvent;

/**
 * The position of repeated passes over a log stream. A forward pass reads after the last timestamp that was
 * sent, and a look-back reads up to it. A pass takes the unsent events that were ingested until its cut-off.
 * That set no longer changes, so a timestamp and the number of events taken with it are an exact position.
 * Page tokens would expire after a day.
 */
final class LogScan {
    /** How far an event may be dated before the events that were sent when it was ingested. */
    static final long LOOK_BACK_MS = Duration.ofMinutes(15).toMillis();

    private static final Pattern RANGE = Pattern.compile("(\\d{1,18})=(\\d{1,18})");

    /**
     * The result of the finished passes. A key ends a range of timestamps, and its value is the ingestion
     * time until which that range was sent. A forward pass adds a range, and a look-back merges them all.
     */
    private final NavigableMap<Long, Long> sent = new TreeMap<>();
    private String sentText;
    /** The cut-off, or 0 between passes. */
    private long untilMs;
    private long latestIngestionMs;
    private long timestamp;
    private long count;
    private long queryStartMs;
    private long toSkip;
    /** Null before the first page of a query. */
    String token;

    /** The offset may be null. */
    LogScan(Map<String, Object> offset) {
        untilMs = Offsets.number(offset, "ingested_until", 0);
        latestIngestionMs = Offsets.number(offset, "latest_ingestion", 0);
        timestamp = Offsets.number(offset, "timestamp", 0);
        count = Offsets.number(offset, "count", 0);

        sentText = Objects.toString(offset == null ? null : offset.get("sent"), "{}");
        RANGE.matcher(sentText).results()
                .forEach(range -> sent.put(Long.valueOf(range.group(1)), Long.valueOf(range.group(2))));
        if (!sentText.equals(sent.toString()))
            throw new ConnectException("The offset's sent is invalid. Remove it, or reset the offsets.");
    }

    Map<String, Object> offset() {
        return Map.of("sent", sentText, "ingested_until", untilMs, "latest_ingestion", latestIngestionMs,
                "timestamp", timestamp, "count", count);
    }

    boolean isLookBack() {
        return sent.ceilingKey(timestamp) != null;
    }

    /** Returns whether anything was ingested after the oldest range was sent, given the last ingestion. */
    boolean mayHaveMissed(long ingestionMs) {
        return sent.size() > 1 || sent.size() == 1 && ingestionMs > sent.firstEntry().getValue();
    }

    /** Makes the next pass a look-back. It also covers the events behind one that was dated ahead. */
    void startLookBack() {
        timestamp = Math.max(0, Math.min(sent.firstKey(), sent.firstEntry().getValue()) - LOOK_BACK_MS);
    }

    /** Returns the start time of the next request. */
    long prepareRequest() {
        if (token == null) {
            queryStartMs = timestamp;
            toSkip = count;
        }
        return queryStartMs;
    }

    /** Returns the exclusive end time of the next request, or null. */
    Long endTime() {
        return isLookBack() ? sent.lastKey() + 1 : null;
    }

    /** Returns the cut-off. A new pass gets the proposed one. */
    long cutOff(long proposedMs) {
        if (untilMs == 0) untilMs = Math.max(latestIngestionMs, proposedMs);
        return untilMs;
    }

    /** Returns whether the pass must end before this event, so that the next forward pass takes it. */
    boolean endsBefore(OutputLogEvent event) {
        return !isLookBack() && event.ingestionTime() > untilMs
                && (count == 0 || event.timestamp() > timestamp);
    }

    /** Returns whether the event belongs to this pass and is new. Events must come in the stream's order. */
    boolean take(OutputLogEvent event) {
        Map.Entry<Long, Long> range = sent.ceilingEntry(event.timestamp());
        if (event.ingestionTime() > untilMs || range != null && event.ingestionTime() <= range.getValue())
            return false;

        latestIngestionMs = Math.max(latestIngestionMs, event.ingestionTime());
        if (event.timestamp() == queryStartMs && toSkip-- > 0) return false;

        count = event.timestamp() == timestamp ? count + 1 : 1;
        timestamp = event.timestamp();
        return true;
    }

    void finishPass() {
        if (isLookBack()) {
            timestamp = sent.lastKey();
            sent.clear();
            addRange();
        } else if (count > 0) {
            addRange();
        }
        untilMs = 0;
        token = null;
    }

    /** Unlike the cut-off, the latest ingestion leaves room for an event that becomes readable slowly. */
    private void addRange() {
        sent.put(timestamp, latestIngestionMs);
        sentText = sent.toString();
        timestamp++;
        count = 0;
    }
}
