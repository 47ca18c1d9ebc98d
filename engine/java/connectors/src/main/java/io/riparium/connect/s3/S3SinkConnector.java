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
            .unsupported("Use retry.backoff.ms.", "s3.retry.backoff.ms=200")
            .unsupported("", "s3.schema.partition.affix.type=NONE", "rotate.file.on.partition.change=true",
                    "partitioner.max.open.files=-1", "enable.conditional.writes=false", "allow.optional.map.keys=false",
                    "s3.object.behavior.on.tagging.error=fail", "s3.send.digest=false", "report.null.values.to.dlq=false");

    public S3SinkConnector() {
        super(OPTIONS, S3SinkTask.class);
    }
}
