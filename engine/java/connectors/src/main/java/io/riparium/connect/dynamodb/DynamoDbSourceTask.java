package io.riparium.connect.dynamodb;

import io.riparium.connect.common.BaseSourceTask;
import io.riparium.connect.common.ShardReader;
import io.riparium.connect.common.SourceReader;
import io.riparium.connect.common.Topics;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;

/** Reads the snapshot and then the stream of each assigned table. */
public final class DynamoDbSourceTask extends BaseSourceTask {
    private static final String MODE = "dynamodb.table.sync.mode";
    private static final long RETRY_MS = 5000;

    private DynamoDbClient tables;
    private DynamoDbStreamsClient streams;

    public DynamoDbSourceTask() {
        super(DynamoDbSourceConnector.OPTIONS);
    }

    @Override
    protected Intervals configure() {
        tables = DynamoDbSourceConnector.AWS.client(DynamoDbClient.builder(), settings);
        streams = DynamoDbSourceConnector.AWS.client(DynamoDbStreamsClient.builder(), settings);
        return new Intervals(Integer.MAX_VALUE, RETRY_MS);
    }

    @Override
    protected List<String> discover() {
        return settings.getList("dynamodb.table.includelist");
    }

    @Override
    protected SourceReader open(String name) {
        var table = tables.describeTable(request -> request.tableName(name)).table();
        var events = new ChangeEvents(name, Topics.legalName(settings.getString("topic.prefix") + name),
                table.keySchema().stream().map(key -> key.attributeName()).toList());

        OffsetStorageReader offsets = context.offsetStorageReader();
        var snapshot =
                new SnapshotReader(tables, events, limit("dynamodb.snapshot.max.poll.records"),
                        table.latestStreamArn(), offsets);
        if (settings.is(MODE, "SNAPSHOT")) return snapshot;

        if (table.streamSpecification() == null || !table.streamSpecification().streamEnabled()) {
            throw new ConnectException("The table " + name + " has no stream. Enable DynamoDB Streams with "
                    + "NEW_AND_OLD_IMAGES and restart the task, or set " + MODE + "=SNAPSHOT.");
        }

        boolean hasSnapshot = !settings.is(MODE, "CDC");
        var shards = new StreamShards(streams, table.latestStreamArn(), events,
                limit("dynamodb.cdc.max.poll.records"),
                () -> hasSnapshot ? snapshot.coveredUntilMs() : 0);
        if (hasSnapshot) requireSameStream(shards, offsets.offset(snapshot.partition()));
        Map<String, Object> offset = offsets.offset(shards.partition());
        requireSameStream(shards, offset);

        var partitions = shards.shards().stream().map(shard -> shards.partition(shard.id())).toList();
        boolean isResumed =
                offset != null || offsets.offsets(partitions).values().stream().anyMatch(Objects::nonNull);
        if (isResumed) snapshot.onStreamResumed();

        long startMs = hasSnapshot && !isResumed ? snapshot.startMs() : System.currentTimeMillis();
        var changes = new ShardReader(shards, offsets, settings.getLong("poll.linger.ms"), startMs,
                InstantSource.system(), this::warn);
        return () -> hasSnapshot && !snapshot.isDone() ? snapshot.read() : changes.read();
    }

    @Override
    protected RuntimeException explain(RuntimeException error) {
        String action = "read the table " + String.join(" or ", discover());
        return error instanceof SdkException aws ? DynamoDbSourceConnector.AWS.explain(action, aws) : error;
    }

    @Override
    protected void release() {
        if (tables != null) tables.close();
        if (streams != null) streams.close();
    }

    private static void requireSameStream(StreamShards shards, Map<String, Object> offset) {
        if (offset != null && !shards.arn().equals(offset.getOrDefault(StreamShards.ARN, shards.arn()))) {
            throw new ConnectException(
                    "Records of " + shards.label() + " may be lost: the table or its stream "
                            + "was created again. Reset the connector's offsets to start again.");
        }
    }

    private int limit(String key) {
        return Math.min(settings.getInt(key), settings.getInt("max.batch.size"));
    }
}
