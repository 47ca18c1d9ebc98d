package io.riparium.connect.kinesis;

import io.riparium.connect.common.Settings;
import io.riparium.connect.common.ShardReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import software.amazon.awssdk.services.kinesis.KinesisClient;
import software.amazon.awssdk.services.kinesis.model.ListShardsResponse;
import software.amazon.awssdk.services.kinesis.model.Record;
import software.amazon.awssdk.services.kinesis.model.ShardIteratorType;

/** The shards of a Kinesis stream. A record's key is its partition key, and its value is its bytes. */
final class KinesisShards implements ShardReader.Api {
    private static final String START = "start_ms";

    private final KinesisClient client;
    private final Settings settings;
    private final String stream;
    /** LATEST becomes a time that the offsets keep. Otherwise, a new or quiet shard would lose records. */
    private final long startMs;

    KinesisShards(KinesisClient client, Settings settings, OffsetStorageReader offsets) {
        this.client = client;
        this.settings = settings;
        stream = settings.getString("kinesis.stream");

        long configuredMs = switch (settings.choice("kinesis.position")) {
            case "latest" -> System.currentTimeMillis();
            case "at_timestamp" -> settings.getLong("kinesis.shard.timestamp.ms");
            default -> 0;
        };
        var partitions =
                Stream.concat(Stream.of(partition()), shards().stream().map(shard -> partition(shard.id())));
        startMs = offsets.offsets(partitions.toList()).values().stream()
                .filter(offset -> offset != null && offset.get(START) instanceof Number)
                .mapToLong(offset -> ((Number) offset.get(START)).longValue()).min().orElse(configuredMs);
    }

    @Override
    public String label() {
        return "the stream " + stream;
    }

    @Override
    public Map<String, String> partition() {
        return Map.of("stream", stream);
    }

    @Override
    public Map<String, ?> offsetMembers() {
        return Map.of(START, startMs);
    }

    @Override
    public Duration retention() {
        return Duration.ofHours(client.describeStreamSummary(request -> request.streamName(stream))
                .streamDescriptionSummary().retentionPeriodHours());
    }

    @Override
    public List<ShardReader.Shard> shards() {
        List<ShardReader.Shard> shards = new ArrayList<>();
        ListShardsResponse page = client.listShards(request -> request.streamName(stream));
        while (true) {
            page.shards().stream()
                    .filter(shard -> shard.shardId().matches(settings.getString("kinesis.shard.id")))
                    .forEach(shard -> shards.add(new ShardReader.Shard(
                            shard.shardId(),
                            Arrays.asList(shard.parentShardId(), shard.adjacentParentShardId()))));

            String token = page.nextToken();
            if (token == null) return shards;
            page = client.listShards(request -> request.nextToken(token));
        }
    }

    @Override
    public Map<String, String> partition(String shard) {
        return Map.of("shard", stream + "/" + shard);
    }

    @Override
    public String iterator(String shard, String afterSequence) {
        return client.getShardIterator(request -> {
            request.streamName(stream).shardId(shard).startingSequenceNumber(afterSequence);
            if (afterSequence != null) {
                request.shardIteratorType(ShardIteratorType.AFTER_SEQUENCE_NUMBER);
            } else if (startMs > 0) {
                request.shardIteratorType(ShardIteratorType.AT_TIMESTAMP)
                        .timestamp(Instant.ofEpochMilli(startMs));
            } else {
                request.shardIteratorType(ShardIteratorType.TRIM_HORIZON);
            }
        }).shardIterator();
    }

    @Override
    public ShardReader.Batch records(String shard, String iterator) {
        int limit = settings.getInt("kinesis.record.limit");
        var page = client.getRecords(request -> request.shardIterator(iterator).limit(limit));
        List<SourceRecord> records = page.records().stream().map(record -> convert(shard, record)).toList();
        return new ShardReader.Batch(records, page.nextShardIterator(),
                Objects.requireNonNullElse(page.millisBehindLatest(), 0L) > 0,
                records.stream().mapToLong(SourceRecord::timestamp).summaryStatistics());
    }

    private SourceRecord convert(String shard, Record record) {
        SourceRecord result = new SourceRecord(partition(shard),
                Map.of(ShardReader.SEQUENCE, record.sequenceNumber()),
                settings.getString("kafka.topic"),
                null, Schema.OPTIONAL_STRING_SCHEMA, record.partitionKey(), Schema.BYTES_SCHEMA,
                record.data().asByteArray(), record.approximateArrivalTimestamp().toEpochMilli());
        result.headers().addString("kinesis.shard", shard).addString("kinesis.sequence",
                record.sequenceNumber());
        return result;
    }
}
