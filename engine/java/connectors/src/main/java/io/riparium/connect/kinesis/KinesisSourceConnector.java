package io.riparium.connect.kinesis;

import io.riparium.connect.common.Aws;
import io.riparium.connect.common.BaseSourceConnector;
import io.riparium.connect.common.Options;
import io.riparium.connect.common.Topics;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Copies a Kinesis data stream to a topic. */
public final class KinesisSourceConnector extends BaseSourceConnector {
    static final Aws AWS = new Aws("kinesis.region", "kinesis.base.url", "aws.secret.key.id");
    static final Options OPTIONS = new Options()
            .group("Kinesis")
            .text("kinesis.stream", Options.REQUIRED, "Stream", "The name of the data stream.")
            .text("kafka.topic", Options.REQUIRED, "Topic", "The topic to write to.", Topics::check)
            .choice("kinesis.position", "Starting position", "Applies while the connector has no offsets.",
                    "TRIM_HORIZON", "LATEST", "AT_TIMESTAMP")
            .advanced()
            .millis("kinesis.shard.timestamp.ms", 0, 0, "Starting time",
                    "For AT_TIMESTAMP: the time since 1970.")
            .text("kinesis.shard.id", ".*", "Shards", "A regular expression for the shard IDs to read.",
                    Pattern::compile)
            .integer("kinesis.record.limit", 500, 1, "Records per request",
                    "The limit of GetRecords, up to 10,000.")
            .millis("kinesis.empty.records.backoff.ms", 1000, 0, "Poll interval",
                    "The delay when no shard has records.")
            .millis("kinesis.throughput.exceeded.backoff.ms", 10_000, 1, "Retry backoff",
                    "The delay after an error.")
            .with(AWS::define)
            .rejectIf("kinesis.record.limit", s -> s.getInt("kinesis.record.limit") > 10_000,
                    "Use at most 10000.");

    public KinesisSourceConnector() {
        super(OPTIONS, KinesisSourceTask.class);
    }

    /** One task reads all shards, because it must know when their parents have ended. */
    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        return super.taskConfigs(1);
    }
}
