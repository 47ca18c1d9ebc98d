package io.riparium.connect.s3;

import io.riparium.connect.common.BaseSourceTask;
import io.riparium.connect.common.SourceReader;
import java.util.List;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;

/** Reads the bucket. */
public final class S3SourceTask extends BaseSourceTask {
    private S3Client client;

    public S3SourceTask() {
        super(S3SourceConnector.OPTIONS);
    }

    @Override
    protected Intervals configure() {
        client = S3Options.client(settings);
        return new Intervals(Integer.MAX_VALUE, settings.getLong("s3.retry.backoff.ms"));
    }

    @Override
    protected List<String> discover() {
        return List.of(settings.getString("s3.bucket.name"));
    }

    @Override
    protected SourceReader open(String bucket) {
        return new BucketReader(client, settings, context.offsetStorageReader());
    }

    @Override
    protected RuntimeException explain(RuntimeException error) {
        String action = "read the bucket " + settings.getString("s3.bucket.name");
        return error instanceof SdkException aws ? S3Options.AWS.explain(action, aws) : error;
    }

    @Override
    protected void release() {
        if (client != null) client.close();
    }
}
