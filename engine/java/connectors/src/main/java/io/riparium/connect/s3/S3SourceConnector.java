package io.riparium.connect.s3;

import io.riparium.connect.common.BaseSourceConnector;
import io.riparium.connect.common.Options;
import java.util.List;
import java.util.Map;

/** Copies the records in S3 objects to topics. */
public final class S3SourceConnector extends BaseSourceConnector {
    static final Options OPTIONS = new Options()
            .with(S3Options::define)
            .group("Objects")
            .choice("format.class", "Format",
                    "JSON and strings have one record per line, and can be in .gz files.",
                    S3Options.JSON, S3Options.AVRO, S3Options.PARQUET, S3Options.BYTES,
                    "io.confluent.connect.s3.format.string.StringFormat")
            .choice("mode", "Mode",
                    "RESTORE_BACKUP takes the topic from the S3 sink's folders. GENERIC uses patterns.",
                    "RESTORE_BACKUP", "GENERIC")
            .text("topic.regex.list", "", "Topic patterns",
                    "For GENERIC: topics with regular expressions for object keys, such as "
                            + "orders:.*\\.json,rest:.*",
                    BucketReader::parseRoutes)
            .millis("s3.poll.interval.ms", 60_000, 1, "Poll interval",
                    "The delay between listings of the bucket.")
            .advanced()
            .integer("record.batch.max.size", 200, 1, "Batch size",
                    "The maximum number of records in one poll.")
            .choice("behavior.on.error", "Unreadable objects", "ignore and log skip the rest of the object.",
                    "fail", "ignore", "log")
            .millis("file.discovery.starting.timestamp", 0, 0, "Starting time", "Older objects are skipped.")
            .with(S3Options::defineSeparator)
            .millis("s3.retry.backoff.ms", 5000, 1, "Retry backoff", "The delay after S3 was unavailable.")
            .rejectIf("topic.regex.list", s -> s.is("mode", "GENERIC") != s.has("topic.regex.list"),
                    "Set both mode=GENERIC and topic.regex.list, such as orders:.*, or neither.");

    public S3SourceConnector() {
        super(OPTIONS, S3SourceTask.class);
    }

    /** One task reads all objects, which keeps their order. */
    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        return super.taskConfigs(1);
    }
}
