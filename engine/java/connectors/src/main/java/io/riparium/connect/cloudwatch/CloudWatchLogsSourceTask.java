package io.riparium.connect.cloudwatch;

import io.riparium.connect.common.BaseSourceTask;
import io.riparium.connect.common.SourceReader;
import java.util.List;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.cloudwatchlogs.CloudWatchLogsClient;

/** Reads the assigned log streams. */
public final class CloudWatchLogsSourceTask extends BaseSourceTask {
    private static final Intervals INTERVALS = new Intervals(10_000, 5000);

    private CloudWatchLogsClient client;
    private String group;
    private boolean hasStreams;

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
        List<String> streams =
                client.describeLogStreamsPaginator(request -> request.logGroupName(group)).logStreams()
                        .stream().map(stream -> stream.logStreamName())
                        .filter(name -> wanted.isEmpty() || wanted.contains(name))
                        .toList();
        hasStreams = !streams.isEmpty();
        return streams;
    }

    @Override
    protected SourceReader open(String stream) {
        return new LogStreamReader(client, settings, stream, context.offsetStorageReader());
    }

    @Override
    protected String status() {
        return hasStreams ? null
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
