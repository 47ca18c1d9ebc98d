package io.riparium.connect.dynamodb;

import io.riparium.connect.common.ShardReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import software.amazon.awssdk.services.dynamodb.model.Record;
import software.amazon.awssdk.services.dynamodb.model.ShardIteratorType;
import software.amazon.awssdk.services.dynamodb.model.StreamStatus;
import software.amazon.awssdk.services.dynamodb.model.TrimmedDataAccessException;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;

/** The shards of a table's stream. Changes before {@code startMs} are skipped. */
record StreamShards(DynamoDbStreamsClient client, String arn, ChangeEvents events, int limit,
        LongSupplier startMs)
        implements
            ShardReader.Api {
    /** The member of an offset that names the stream. A table gets a new one when it is enabled again. */
    static final String ARN = "stream_arn";
    private static final int MAX_LIMIT = 1000;

    @Override
    public String label() {
        return "the stream of the table " + events.table();
    }

    @Override
    public Map<String, String> partition() {
        return Map.of("changes", events.table());
    }

    @Override
    public Map<String, ?> offsetMembers() {
        return Map.of(ARN, arn);
    }

    @Override
    public Duration retention() {
        return ShardReader.MIN_RETENTION;
    }

    @Override
    public List<ShardReader.Shard> shards() {
        List<ShardReader.Shard> shards = new ArrayList<>();
        String last = null;
        do {
            String after = last;
            var page = client.describeStream(request -> request.streamArn(arn).exclusiveStartShardId(after))
                    .streamDescription();
            if (page.streamStatus() == StreamStatus.DISABLED) {
                throw new ConnectException(
                        "The stream of the table " + events.table() + " was disabled. Enable it, "
                                + "and reset the connector's offsets to take a new snapshot.");
            }

            page.shards().forEach(shard -> shards
                    .add(new ShardReader.Shard(shard.shardId(),
                            Collections.singletonList(shard.parentShardId()))));
            last = page.lastEvaluatedShardId();
        } while (last != null);

        return shards;
    }

    @Override
    public Map<String, String> partition(String shard) {
        return Map.of("shard", arn + "/" + shard);
    }

    @Override
    public String iterator(String shard, String afterSequence) {
        var type = afterSequence == null ? ShardIteratorType.TRIM_HORIZON
                : ShardIteratorType.AFTER_SEQUENCE_NUMBER;
        try {
            return client
                    .getShardIterator(request -> request.streamArn(arn).shardId(shard).shardIteratorType(type)
                            .sequenceNumber(afterSequence))
                    .shardIterator();
        } catch (TrimmedDataAccessException e) {
            if (afterSequence == null) throw e;
            return null;
        }
    }

    @Override
    public ShardReader.Batch records(String shard, String iterator) {
        var page = client
                .getRecords(request -> request.shardIterator(iterator).limit(Math.min(limit, MAX_LIMIT)));
        List<Record> changes =
                page.records().stream().filter(record -> timeMs(record) >= startMs.getAsLong()).toList();
        List<SourceRecord> records = changes.stream().map(record -> convert(shard, record)).toList();
        var times = changes.stream().mapToLong(StreamShards::timeMs);
        return new ShardReader.Batch(records, page.nextShardIterator(), !page.records().isEmpty(),
                times.summaryStatistics());
    }

    private static long timeMs(Record record) {
        return record.dynamodb().approximateCreationDateTime().toEpochMilli();
    }

    private SourceRecord convert(String shard, Record record) {
        var change = record.dynamodb();
        String op = switch (record.eventName()) {
            case INSERT -> "c";
            case REMOVE -> "d";
            default -> "u";
        };

        return events.toRecord(partition(shard), Map.of(ShardReader.SEQUENCE, change.sequenceNumber()),
                new ChangeEvents.Change(op, change.keys(), change.oldImage(), change.newImage(),
                        change.approximateCreationDateTime().toEpochMilli()));
    }
}
