package io.riparium.connect.cloudwatch;

import io.riparium.connect.common.Settings;
import io.riparium.connect.common.SourceReader;
import io.riparium.connect.common.Topics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import software.amazon.awssdk.services.cloudwatchlogs.CloudWatchLogsClient;
import software.amazon.awssdk.services.cloudwatchlogs.model.GetLogEventsResponse;
import software.amazon.awssdk.services.cloudwatchlogs.model.InvalidParameterException;
import software.amazon.awssdk.services.cloudwatchlogs.model.OutputLogEvent;
import software.amazon.awssdk.services.cloudwatchlogs.model.ResourceNotFoundException;
import software.amazon.awssdk.utils.DateUtils;

/**
 * Follows one log stream. GetLogEvents sorts by timestamp, so a new event can appear before those that were
 * read. Such events are found by a look-back, which runs only after the stream has received something.
 */
final class LogStreamReader implements SourceReader {
    /** The time for all events with the same ingestion time to become readable. */
    private static final long SETTLE_MS = 5000;
    /** The resolution of the header Date. */
    private static final long SECOND_MS = 1000;
    /** After a look-back, the next one waits this long for each event read, up to the time that it covers. */
    private static final long PAUSE_PER_EVENT_MS = 5000;

    private final CloudWatchLogsClient client;
    private final String group;
    private final String stream;
    private final String topic;
    private final long idleMs;
    private final Map<String, String> partition;
    private final LogScan scan;
    /** The stream's lastIngestionTime. AWS can take an hour to update it, so forward passes ignore it. */
    private final LongSupplier lastIngestionMs;
    /** The cut-off of the last look-back. Like the next member, it is a time of the service's clock. */
    private long lookedBackUntilMs;
    private long lookBackDueMs;
    private long lookBackEvents;

    LogStreamReader(CloudWatchLogsClient client, Settings settings, String stream,
            LongSupplier lastIngestionMs, OffsetStorageReader offsets) {
        this.lastIngestionMs = lastIngestionMs;
        this.client = client;
        this.stream = stream;
        group = settings.getString("aws.cloudwatch.log.group");
        topic = Topics.legalName(
                settings.getString("kafka.topic.format").replace("${log-group}", group)
                        .replace("${log-stream}", stream));
        idleMs = settings.getLong("aws.poll.interval.ms");

        partition = Map.of("stream", group + ":" + stream);
        scan = new LogScan(offsets.offset(partition));
    }

    @Override
    public Page read() {
        long queryStartMs = scan.prepareRequest();
        try {
            return convert(client.getLogEvents(request -> request.logGroupName(group).logStreamName(stream)
                    .startFromHead(true).startTime(queryStartMs).endTime(scan.endTime())
                    .nextToken(scan.token)));
        } catch (InvalidParameterException | ResourceNotFoundException e) {
            if (scan.token == null && e instanceof InvalidParameterException) throw e;
            // The token has expired, or the stream was deleted and the next discovery removes it.
            scan.token = null;
            return new Page(List.of(), idleMs);
        }
    }

    private Page convert(GetLogEventsResponse page) {
        // The worker's clock may be ahead of the service's.
        long nowMs = page.sdkHttpResponse().firstMatchingHeader("Date")
                .map(date -> DateUtils.parseRfc1123Date(date).toEpochMilli())
                .orElseGet(System::currentTimeMillis);
        long cutOffMs = scan.cutOff(nowMs - SETTLE_MS);
        if (scan.isLookBack()) lookBackEvents += page.events().size();

        List<SourceRecord> records = new ArrayList<>();
        for (OutputLogEvent event : page.events()) {
            if (scan.endsBefore(event))
                return new Page(records,
                        finishPass(nowMs, cutOffMs, Math.max(idleMs, SETTLE_MS + SECOND_MS)));
            if (scan.take(event)) records.add(toRecord(event));
        }

        boolean isFinished = Objects.equals(page.nextForwardToken(), scan.token);
        scan.token = page.nextForwardToken();
        return new Page(records, isFinished ? finishPass(nowMs, cutOffMs, idleMs) : 0);
    }

    /** Chooses the next pass, and returns its delay. {@code pauseMs} is the one after a forward pass. */
    private long finishPass(long nowMs, long cutOffMs, long pauseMs) {
        boolean wasLookBack = scan.isLookBack();
        scan.finishPass();
        if (wasLookBack) {
            lookedBackUntilMs = cutOffMs;
            lookBackDueMs = nowMs + Math.min(lookBackEvents * PAUSE_PER_EVENT_MS, LogScan.LOOK_BACK_MS);
            lookBackEvents = 0;
            return 0;
        }

        long ingestionMs = lastIngestionMs.getAsLong();
        if (nowMs >= lookBackDueMs && scan.mayHaveMissed(ingestionMs > lookedBackUntilMs ? ingestionMs : 0))
            scan.startLookBack();
        return pauseMs;
    }

    private SourceRecord toRecord(OutputLogEvent event) {
        return new SourceRecord(partition, scan.offset(), topic, null, Schema.STRING_SCHEMA, stream,
                Schema.STRING_SCHEMA, event.message(), event.timestamp());
    }
}
