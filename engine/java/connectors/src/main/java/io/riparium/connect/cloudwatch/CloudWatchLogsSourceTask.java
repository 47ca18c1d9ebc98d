package io.riparium.connect.cloudwatch;

import io.riparium.connect.common.BaseSourceTask;
import io.riparium.connect.common.SourceReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.cloudwatchlogs.CloudWatchLogsClient;

/** Reads the assigned log streams. */
public final class CloudWatchLogsSourceTask extends BaseSourceTask {
    private static final Intervals INTERVALS = new Intervals(10_000, 5000);

    private CloudWatchLogsClient client;
    private String group;
    /** The lastIngestionTime of each matching stream, as of the last discovery. */
    private Map<String, Long> ingestionTimes = Map.of();

    public CloudWatchLogsSourceTask() {
        super(CloudWatchLogsSourceConnector.OPTIONS);
    }

    @Override
    protected Intervals configure() {
        client = CloudWatchLogsSourceConnector.AWS.client(CloudWatchLogsClient.builder(), settings);
        group = settings.getString("aws.cloudwatch.log.group");
        return INTERVALS;
    }

    @Override
    protected List<String> discover() {
        List<String> wanted = settings.getList("aws.cloudwatch.log.streams");
        Map<String, Long> found = new HashMap<>();
        client.describeLogStreamsPaginator(request -> request.logGroupName(group)).logStreams().stream()
                .filter(stream -> wanted.isEmpty() || wanted.contains(stream.logStreamName()))
                .forEach(stream -> found.put(stream.logStreamName(),
                        Objects.requireNonNullElse(stream.lastIngestionTime(), 0L)));
        ingestionTimes = found;
        return List.copyOf(found.keySet());
    }

    @Override
    protected SourceReader open(String stream) {
        return new LogStreamReader(client, settings, stream, () -> ingestionTimes.getOrDefault(stream, 0L),
                context.offsetStorageReader());
    }

    @Override
    protected String status() {
        return !ingestionTimes.isEmpty() ? null
                : group + " has no matching log stream yet. Check aws.cloudwatch.log.streams.";
    }

    @Override
    protected RuntimeException explain(RuntimeException error) {
        String action = "read the log group " + group;
        return error instanceof SdkException aws ? CloudWatchLogsSourceConnector.AWS.explain(action, aws)
                : error;
    }

    @Override
    protected void release() {
        if (client != null) client.close();
    }
}
