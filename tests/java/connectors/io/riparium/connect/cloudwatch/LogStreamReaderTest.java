package io.riparium.connect.cloudwatch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.riparium.connect.common.Fixtures;
import io.riparium.connect.common.SourceReader;
import io.riparium.connect.common.StoredOffsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.services.cloudwatchlogs.CloudWatchLogsClient;
import software.amazon.awssdk.services.cloudwatchlogs.model.GetLogEventsRequest;
import software.amazon.awssdk.services.cloudwatchlogs.model.GetLogEventsResponse;
import software.amazon.awssdk.services.cloudwatchlogs.model.OutputLogEvent;
import software.amazon.awssdk.utils.DateUtils;

class LogStreamReaderTest {
    private static final long DAY_MS = Duration.ofDays(1).toMillis();
    private static final long LOOK_BACK_MS = Duration.ofMinutes(15).toMillis();

    /** One log stream with pages of three events, which it sorts by timestamp and then by arrival. */
    private final class Logs implements CloudWatchLogsClient {
        @Override
        public GetLogEventsResponse getLogEvents(GetLogEventsRequest request) {
            String after = request.nextToken() == null ? "" : request.nextToken();
            List<OutputLogEvent> page = events.stream()
                    .filter(event -> event.timestamp() >= request.startTime()
                            && (request.endTime() == null || event.timestamp() < request.endTime())
                            && key(event).compareTo(after) > 0)
                    .sorted(Comparator.comparing(this::key)).limit(3).toList();
            transferred += page.size();

            var response = GetLogEventsResponse.builder().events(page)
                    .nextForwardToken(page.isEmpty() ? after : key(page.get(page.size() - 1)));
            response.sdkHttpResponse(SdkHttpResponse.builder()
                    .putHeader("Date", DateUtils.formatRfc1123Date(Instant.ofEpochMilli(nowMs))).build());
            return response.build();
        }

        private String key(OutputLogEvent event) {
            return event.timestamp() + "/" + (1000 + Integer.parseInt(event.message()));
        }

        @Override
        public String serviceName() {
            return SERVICE_NAME;
        }

        @Override
        public void close() {}
    }

    private final List<OutputLogEvent> events = new ArrayList<>();
    private final List<Integer> received = new ArrayList<>();
    private StoredOffsets offsets = new StoredOffsets();
    private int transferred;
    /** The stream's lastIngestionTime, which AWS updates late. */
    private long reportedIngestionMs;
    private long nowMs = Instant.parse("2026-05-04T00:00:00Z").toEpochMilli();

    /** An event's message is its number. */
    private void put(long ageMs) {
        events.add(OutputLogEvent.builder().timestamp(nowMs - ageMs).ingestionTime(nowMs)
                .message(String.valueOf(events.size())).build());
    }

    private LogStreamReader start() {
        var settings =
                CloudWatchLogsSourceConnector.OPTIONS.parse(Fixtures.config("aws.cloudwatch.log.group=g"));
        return new LogStreamReader(new Logs(), settings, "s", () -> reportedIngestionMs, offsets);
    }

    private void readPage(LogStreamReader reader, int maxRecords) {
        SourceReader.Page page = reader.read();
        for (SourceRecord record : page.records().stream().limit(maxRecords).toList()) {
            received.add(Integer.valueOf((String) record.value()));
            offsets.commit(record);
        }
        nowMs += page.delayMs() + 10;
    }

    private void readFor(LogStreamReader reader, Duration time) {
        for (long endMs = nowMs + time.toMillis(); nowMs < endMs;) {
            readPage(reader, Integer.MAX_VALUE);
        }
    }

    @Test
    void lateEventsArriveOnceAlsoAfterAStop() {
        LogStreamReader reader = start();
        put(0);
        readFor(reader, Duration.ofSeconds(10));
        put(20_000);
        reportedIngestionMs = nowMs;
        readFor(reader, Duration.ofSeconds(20));
        assertEquals(List.of(0, 1), received);

        put(LOOK_BACK_MS);
        long ingestionMs = nowMs;
        readFor(reader, Duration.ofMinutes(1));
        reportedIngestionMs = ingestionMs;
        readFor(reader, Duration.ofSeconds(5));
        assertEquals(List.of(0, 1, 2), received);

        put(LOOK_BACK_MS);
        reportedIngestionMs = nowMs;
        nowMs += 30 * DAY_MS;
        readFor(start(), Duration.ofSeconds(30));
        assertEquals(List.of(0, 1, 2, 3), received);
    }

    @Test
    void anIdleStreamTransfersNothing() {
        List.of(DAY_MS, 0L, 0L).forEach(this::put);
        reportedIngestionMs = nowMs;
        LogStreamReader reader = start();
        readFor(reader, Duration.ofMinutes(1));

        transferred = 0;
        readFor(reader, Duration.ofHours(1));
        assertEquals(0, transferred);
    }

    @Test
    void aBacklogInOrderArrivesAtOnce() {
        LongStream.range(0, 300).forEach(index -> put(2 * DAY_MS - index));
        LogStreamReader reader = start();
        readFor(reader, Duration.ofSeconds(30));

        List.of(DAY_MS, DAY_MS / 2, -7_200_000L).forEach(this::put);
        readFor(reader, Duration.ofSeconds(10));
        assertEquals(303, received.size());
    }

    @Test
    void aBusyStreamIsTransferredAtMostFourTimes() {
        LogStreamReader reader = start();
        for (long dueMs = nowMs; events.size() < 3000; readPage(reader, Integer.MAX_VALUE)) {
            for (; dueMs <= nowMs; dueMs += 2000) {
                put(nowMs - dueMs);
            }
        }

        assertTrue(received.size() > 2990, "received " + received.size());
        assertTrue(transferred <= 4 * events.size(), "transferred " + transferred);
    }

    @Test
    void anOffsetOfTheFirstReleaseContinuesWithinItsMillisecond() {
        List.of(DAY_MS, 0L, 0L, 0L).forEach(this::put);
        offsets.put(Map.of("stream", "g:s"), Map.of("timestamp", nowMs, "count", 2));
        nowMs += DAY_MS;
        readFor(start(), Duration.ofMinutes(1));
        assertEquals(List.of(3), received);
    }

    @Test
    void everyEventArrivesOnceWhereverTheTaskCrashes() {
        long[] agesMs = {0, 0, 0, 900, 60_000, LOOK_BACK_MS, -900, -60_000, -7_200_000};
        for (int seed = 0; seed < 30; seed++) {
            events.clear();
            received.clear();
            offsets = new StoredOffsets();
            Random random = new Random(seed);
            LogStreamReader reader = start();

            for (int step = 0; step < 300; step++) {
                while (random.nextInt(6) == 0) {
                    put(agesMs[random.nextInt(agesMs.length)]);
                    reportedIngestionMs = nowMs;
                }
                boolean crashes = random.nextInt(25) == 0;
                readPage(reader, crashes ? random.nextInt(3) : Integer.MAX_VALUE);
                if (crashes) reader = start();
            }
            readFor(reader, Duration.ofMinutes(20));

            assertEquals(events.stream().map(event -> Integer.valueOf(event.message())).toList(),
                    received.stream().sorted().toList(), "seed " + seed);
        }
    }
}
