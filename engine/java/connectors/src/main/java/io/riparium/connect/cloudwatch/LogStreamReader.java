package io.riparium.connect.cloudwatch;

import io.riparium.connect.common.Offsets;
import io.riparium.connect.common.Settings;
import io.riparium.connect.common.SourceReader;
import io.riparium.connect.common.Topics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
 * Follows one log stream. GetLogEvents sorts by timestamp, and PutLogEvents accepts timestamps from 14 days
 * ago to two hours ahead, so a new event can appear almost anywhere. The reader therefore follows the time of
 * ingestion, with two scans. Each event belongs to exactly one of them:
 *
 * <ul>
 * <li>The narrow scan takes the events that existed at the start, and those whose timestamp is close to their
 * ingestion. It reads only the end of the stream again.
 * <li>The wide scan takes the others. It reads 14 days again, so it pauses in proportion to their size.
 * </ul>
 */
final class LogStreamReader implements SourceReader {
    private static final String START = "start_ms";
    private static final long NARROW_MS = Duration.ofMinutes(1).toMillis();
    private static final long MAX_AGE_MS = Duration.ofDays(14).toMillis() + NARROW_MS;
    private static final long MAX_AHEAD_MS = Duration.ofHours(2).toMillis() + NARROW_MS;
    /** The time for all events with the same ingestion time to become readable. */
    private static final long SETTLE_MS = 5000;
    /** In poll intervals: the longest pause of the narrow scan, and that of the wide one for each page. */
    private static final int MAX_NARROW_PAUSE = 10;
    private static final int WIDE_PAUSE = 5;
    private static final int WIDE_PAGES_IN_TURN = 10;

    private final CloudWatchLogsClient client;
    private final String group;
    private final String stream;
    private final String topic;
    private final long idleMs;
    private final Map<String, String> partition;
    private final LogScan narrow;
    private final LogScan wide;
    /** The cut-off of the first pass, or 0. */
    private long startMs;
    /** The service's clock at its last response. The worker's clock may be ahead of it. */
    private long nowMs;
    private long wideDueMs;
    private int narrowPages;
    private int widePages;
    private boolean isBetweenPasses;

    LogStreamReader(CloudWatchLogsClient client, Settings settings, String stream,
            OffsetStorageReader offsets) {
        this.client = client;
        this.stream = stream;
        group = settings.getString("aws.cloudwatch.log.group");
        topic = Topics.legalName(
                settings.getString("kafka.topic.format").replace("${log-group}", group)
                        .replace("${log-stream}", stream));
        idleMs = settings.getLong("aws.poll.interval.ms");

        partition = Map.of("stream", group + ":" + stream);
        Map<String, Object> offset = offsets.offset(partition);
        startMs = Offsets.number(offset, START, 0);
        narrow = new LogScan("", NARROW_MS, offset);
        wide = new LogScan("late.", MAX_AGE_MS, offset);
    }

    @Override
    public Page read() {
        // The wide scan gets a few pages between two narrow passes, so a long one hardly delays others.
        boolean isWide = isBetweenPasses && nowMs >= wideDueMs;
        isBetweenPasses = false;
        LogScan scan = isWide ? wide : narrow;

        long queryStartMs = scan.prepareRequest();
        try {
            return convert(scan, client.getLogEvents(request -> request.logGroupName(group)
                    .logStreamName(stream).startFromHead(true).startTime(queryStartMs)
                    .nextToken(scan.token)));
        } catch (InvalidParameterException | ResourceNotFoundException e) {
            if (scan.token == null && e instanceof InvalidParameterException) throw e;
            // The token has expired, or the stream was deleted and the next discovery removes it.
            scan.token = null;
            return new Page(List.of(), idleMs);
        }
    }

    private Page convert(LogScan scan, GetLogEventsResponse page) {
        nowMs = page.sdkHttpResponse().firstMatchingHeader("Date")
                .map(date -> DateUtils.parseRfc1123Date(date).toEpochMilli())
                .orElseGet(System::currentTimeMillis);
        long cutOffMs = scan.cutOff(nowMs - SETTLE_MS);
        if (startMs == 0) {
            startMs = cutOffMs;
            wide.startAfter(startMs);
        }

        // A busy stream has no last page, so a pass also ends after the last timestamp that it could take.
        long endMs = cutOffMs + (scan == wide || scan.isFirstPass() ? MAX_AHEAD_MS : NARROW_MS);
        boolean isFinished = Objects.equals(page.nextForwardToken(), scan.token);
        List<SourceRecord> records = new ArrayList<>();
        for (OutputLogEvent event : page.events()) {
            isFinished |= event.timestamp() > endMs;
            if (scanOf(event) == scan && scan.take(event)) records.add(toRecord(event));
        }

        scan.token = page.nextForwardToken();
        if (isFinished) scan.finishPass();
        return new Page(records, scan == wide ? paceWide(isFinished) : paceNarrow(isFinished));
    }

    private LogScan scanOf(OutputLogEvent event) {
        boolean isPunctual = Math.abs(event.ingestionTime() - event.timestamp()) <= NARROW_MS;
        return isPunctual || event.ingestionTime() <= startMs ? narrow : wide;
    }

    private long paceNarrow(boolean isFinished) {
        narrowPages++;
        if (!isFinished) return 0;

        long pauseMs = idleMs * Math.min(narrowPages, MAX_NARROW_PAUSE);
        narrowPages = 0;
        isBetweenPasses = true;
        return pauseMs;
    }

    private long paceWide(boolean isFinished) {
        widePages++;
        isBetweenPasses = !isFinished && widePages % WIDE_PAGES_IN_TURN != 0;
        if (isFinished) {
            wideDueMs = nowMs + idleMs * WIDE_PAUSE * widePages;
            widePages = 0;
        }
        return 0;
    }

    private SourceRecord toRecord(OutputLogEvent event) {
        Map<String, Object> offset = new HashMap<>(Map.of(START, startMs));
        narrow.addTo(offset);
        wide.addTo(offset);
        return new SourceRecord(partition, offset, topic, null, Schema.STRING_SCHEMA, stream,
                Schema.STRING_SCHEMA, event.message(), event.timestamp());
    }
}
