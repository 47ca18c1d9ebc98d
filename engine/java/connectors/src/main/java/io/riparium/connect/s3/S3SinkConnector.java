package io.riparium.connect.s3;

import io.riparium.connect.common.BaseSinkConnector;
import io.riparium.connect.common.Options;

/** Writes topics to S3 as JSON, Avro, Parquet or raw bytes. */
public final class S3SinkConnector extends BaseSinkConnector {
    static final Options OPTIONS = new Options()
            .with(S3Options::define)
            .with(RecordEncoder::define)
            .with(Rotation::define)
            .with(Partitioner::define)
            .with(S3ObjectStore::define)
            .millis("retry.backoff.ms", 5000, 1, "Retry backoff", "The first delay after S3 was unavailable.")
            .millis("s3.retry.backoff.ms", 100, 1, "Request backoff",
                    "The first delay before the AWS SDK repeats a request.")
            .flag("report.null.values.to.dlq", false, "Report tombstones",
                    "Send ignored ones to the dead letter queue.");

    public S3SinkConnector() {
        super(OPTIONS, S3SinkTask.class);
    }
}
