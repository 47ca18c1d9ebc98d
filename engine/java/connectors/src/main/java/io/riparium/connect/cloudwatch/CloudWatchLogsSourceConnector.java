package io.riparium.connect.cloudwatch;

import io.riparium.connect.common.Aws;
import io.riparium.connect.common.BaseSourceConnector;
import io.riparium.connect.common.Options;

/** Copies the events of a CloudWatch Logs log group to topics. */
public final class CloudWatchLogsSourceConnector extends BaseSourceConnector {
    static final Aws AWS = new Aws("aws.region", "aws.cloudwatch.logs.url");
    static final Options OPTIONS = new Options()
            .group("CloudWatch Logs")
            .text("aws.cloudwatch.log.group", Options.REQUIRED, "Log group", "The name of the log group.")
            .list("aws.cloudwatch.log.streams", "", "Log streams",
                    "If empty, all streams are read, including new ones.")
            .text("kafka.topic.format", "${log-group}.${log-stream}", "Topic",
                    "It can contain ${log-group} and ${log-stream}. Illegal characters become underscores.")
            .advanced()
            .millis("aws.poll.interval.ms", 1000, 1, "Poll interval",
                    "The delay when a log stream has no new events.")
            .with(AWS::define)
            .rejectIf("kafka.topic.format", s -> !s.has("kafka.topic.format"), "Set kafka.topic.format.");

    public CloudWatchLogsSourceConnector() {
        super(OPTIONS, CloudWatchLogsSourceTask.class);
    }
}
