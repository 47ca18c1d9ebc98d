package io.riparium.connect.kinesis;

import io.riparium.connect.common.BaseSourceTask;
import io.riparium.connect.common.ShardReader;
import io.riparium.connect.common.SourceReader;
import java.time.InstantSource;
import java.util.List;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.kinesis.KinesisClient;

/** Reads all shards of the stream. */
public final class KinesisSourceTask extends BaseSourceTask {
    private KinesisClient client;

    public KinesisSourceTask() {
        super(KinesisSourceConnector.OPTIONS);
    }

    @Override
    protected Intervals configure() {
        // AWS accepts JSON and CBOR, but the emulator only JSON. The SDK has no such setting for a single
        // client.
        System.getProperties().putIfAbsent("aws.cborEnabled", "false");
        client = KinesisSourceConnector.AWS.client(KinesisClient.builder(), settings);
        return new Intervals(Integer.MAX_VALUE, settings.getLong("kinesis.throughput.exceeded.backoff.ms"));
    }

    @Override
    protected List<String> discover() {
        return List.of(settings.getString("kinesis.stream"));
    }

    @Override
    protected SourceReader open(String stream) {
        OffsetStorageReader offsets = context.offsetStorageReader();
        return new ShardReader(new KinesisShards(client, settings, offsets), offsets,
                settings.getLong("kinesis.empty.records.backoff.ms"), System.currentTimeMillis(),
                InstantSource.system(), this::warn);
    }

    @Override
    protected RuntimeException explain(RuntimeException error) {
        String action = "read the stream " + settings.getString("kinesis.stream");
        return error instanceof SdkException aws ? KinesisSourceConnector.AWS.explain(action, aws) : error;
    }

    @Override
    protected void release() {
        if (client != null) client.close();
    }
}
