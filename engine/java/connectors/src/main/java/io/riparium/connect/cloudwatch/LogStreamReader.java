package io.riparium.connect.cloudwatch;

import io.riparium.connect.common.Offsets;
import io.riparium.connect.common.Settings;
import io.riparium.connect.common.SourceReader;
import io.riparium.connect.common.Topics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import software.amazon.awssdk.services.cloudwatchlogs.CloudWatchLogsClient;
import software.amazon.awssdk.services.cloudwatchlogs.model.GetLogEventsResponse;
import software.amazon.awssdk.services.cloudwatchlogs.model.InvalidParameterException;
import software.amazon.awssdk.services.cloudwatchlogs.model.ResourceNotFoundException;

/**
 * Follows one log stream. Page tokens expire after a day, so an offset is a timestamp and the number of
 * events that were read with that timestamp.
 */
final class LogStreamReader implements SourceReader {
    private final CloudWatchLogsClient client;
    private final String group;
    private final String stream;
    private final String topic;
    private final long idleMs;
    private final Map<String, String> partition;
    private long timestamp;
    private long count;
    private long queryStartMs;
    private long toSkip;
    private String token;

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
        timestamp = Offsets.number(offset, "timestamp", 0);
        count = Offsets.number(offset, "count", 0);
    }

    @Override
    public Page read() {
        if (token == null) {
            queryStartMs = timestamp;
            toSkip = count;
        }
        try {
            return convert(client.getLogEvents(request -> request.logGroupName(group).logStreamName(stream)
                    .startFromHead(true).startTime(queryStartMs).nextToken(token)));
        } catch (InvalidParameterException | ResourceNotFoundException e) {
            if (token == null && e instanceof InvalidParameterException) throw e;
            // The token has expired, or the stream was deleted and the next discovery removes it.
            token = null;
            return new Page(List.of(), idleMs);
        }
    }

    private Page convert(GetLogEventsResponse page) {
        List<SourceRecord> records = new ArrayList<>();
        for (var event : page.events()) {
            if (event.timestamp() == queryStartMs && toSkip-- > 0) continue;

            if (event.timestamp() > timestamp) {
                timestamp = event.timestamp();
                count = 0;
            }
            if (event.timestamp() == timestamp) count++;

            records.add(new SourceRecord(partition, Map.of("timestamp", timestamp, "count", count), topic,
                    null,
                    Schema.STRING_SCHEMA, stream, Schema.STRING_SCHEMA, event.message(), event.timestamp()));
        }

        token = page.nextForwardToken();
        return new Page(records, page.events().isEmpty() ? idleMs : 0);
    }
}
