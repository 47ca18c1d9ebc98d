package io.riparium.connect.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.riparium.connect.common.Fixtures;
import io.riparium.connect.common.Settings;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.errors.RetriableException;
import org.junit.jupiter.api.Test;

class PartitionWriterTest implements ObjectStore {
    private static final String BY = " partitioner.class=io.confluent.connect.storage.partitioner.";

    private final Map<String, List<String>> objects = new TreeMap<>();
    private final Map<String, Map<String, String>> metadata = new HashMap<>();
    private Random faults;

    @Override
    public void put(Upload upload, Predicate<Map<String, String>> keepsStored) throws IOException {
        if (keepsStored.test(metadata(upload.key()))) return;
        maybeFail();
        objects.put(upload.key(),
                new String(upload.content().input().readAllBytes(), UTF_8).lines().toList());
        metadata.put(upload.key(), upload.metadata());
        maybeFail();
    }

    @Override
    public Map<String, String> metadata(String key) {
        maybeFail();
        return metadata.getOrDefault(key, Map.of());
    }

    private void maybeFail() {
        if (faults != null && faults.nextInt(12) == 0) throw new RetriableException("unavailable");
    }

    private PartitionWriter writer(String config) {
        Settings settings = S3SinkConnector.OPTIONS.parse(Fixtures.config("s3.bucket.name=b " + config));
        return new PartitionWriter(new RecordEncoder(settings), new Rotation(settings), this, () -> {});
    }

    /** Writes the values with timestamps one second apart, and returns the keys of the objects. */
    private List<String> write(String config, String start, Object... values) throws IOException {
        objects.clear();
        metadata.clear();

        try (PartitionWriter writer = writer(config)) {
            for (int i = 0; i < values.length; i++) {
                writer.append(
                        Fixtures.sinkRecord(i, Instant.parse(start).toEpochMilli() + 1000L * i, values[i]),
                        0);
            }
            writer.uploadIfDue(0);
        }

        return List.copyOf(objects.keySet());
    }

    @Test
    void crashesAndTimersNeitherLoseNorRepeatRecords() throws IOException {
        for (int seed = 0; seed < 60; seed++) {
            objects.clear();
            metadata.clear();
            faults = new Random(seed);

            for (long committed = 0; committed < 100;) committed = runUntilCrash(committed, 100);

            assertEquals(IntStream.range(0, 100).filter(n -> n % 7 != 0).boxed().toList(),
                    objects.values().stream()
                            .flatMap(List::stream).map(line -> Integer.valueOf(line.replaceAll("\\D", "")))
                            .sorted().toList(),
                    "seed " + seed);
        }
    }

    /**
     * Acts as Connect does, whose position advances only after a whole poll. Returns the committed offset.
     */
    private long runUntilCrash(long committed, long end) throws IOException {
        try (PartitionWriter writer =
                writer("flush.size=9 rotate.schedule.interval.ms=50 partition.field.name=f "
                        + "behavior.on.null.values=ignore" + BY + "FieldPartitioner")) {
            for (long consumed = committed, next = committed, nowMs = 0; faults.nextInt(15) > 0;) {
                nowMs += faults.nextInt(40);
                try {
                    for (; next < Math.min(consumed + 4, end); next++) {
                        Object value =
                                next % 7 == 0 ? null : Map.of("n", next, "f", "x".repeat((int) next % 3));
                        writer.append(Fixtures.sinkRecord(next, next, value), nowMs);
                    }
                    writer.uploadIfDue(nowMs);
                    consumed = next;
                } catch (RetriableException e) {
                    nowMs += 5;
                }

                if (faults.nextInt(4) == 0) committed = Math.max(committed, writer.checkpoint(consumed));
            }
        }

        return committed;
    }

    @Test
    void aRecreatedTopicDoesNotOverwriteTheOldRecords() throws IOException {
        try (PartitionWriter running = writer("flush.size=2");
                PartitionWriter restarted = writer("flush.size=1")) {
            for (int offset = 0; offset < 3; offset++)
                running.append(Fixtures.sinkRecord(offset, 1000L, offset), 0);
            assertThrows(ConnectException.class, () -> running.append(Fixtures.sinkRecord(0, 2000L, 9), 0));
            assertThrows(ConnectException.class, () -> restarted.append(Fixtures.sinkRecord(0, 2000L, 9), 0));
        }
        assertEquals("[[0, 1], [2]]", objects.values().toString());
    }

    @Test
    void theTopicIdTellsRecordsWithTheSameOffsetAndTimestampApart() throws IOException {
        try (PartitionWriter writer = writer("flush.size=2")) {
            writer.setTopicId("old");
            writer.append(Fixtures.sinkRecord(0, 1000L, 1), 0);
            writer.setTopicId("new");
            assertThrows(ConnectException.class, () -> writer.append(Fixtures.sinkRecord(0, 1000L, 2), 0));
        }
        assertEquals("[[1]]", objects.values().toString());
    }

    @Test
    void anEvictedTaskDoesNotOverwriteTheRecordsOfTheNextTopic() throws IOException {
        try (PartitionWriter evicted = writer("flush.size=9");
                PartitionWriter next = writer("flush.size=1")) {
            evicted.setTopicId("old");
            evicted.append(Fixtures.sinkRecord(0, 1000L, 1), 0);

            next.setTopicId("new");
            next.append(Fixtures.sinkRecord(0, 1000L, 2), 0);
            next.uploadIfDue(0);

            assertThrows(ConnectException.class, evicted::flush);
        }
        assertEquals("[[2]]", objects.values().toString());
    }

    @Test
    void anEvictedTaskDoesNotShortenTheObjectOfItsSuccessor() throws IOException {
        try (PartitionWriter evicted = writer("flush.size=3 rotate.schedule.interval.ms=50")) {
            evicted.append(Fixtures.sinkRecord(0, 0L, 0), 0);
            write("flush.size=3", "1970-01-01T00:00:00Z", 0, 1, 2);
            evicted.uploadIfDue(100);
        }
        assertEquals("[[0, 1, 2]]", objects.values().toString());
    }

    @Test
    void aDeletionDuringAReplayDoesNotShortenTheUploadedObject() throws IOException {
        write("flush.size=3", "1970-01-01T00:00:00Z", 0, 1, 2);
        try (PartitionWriter replaying = writer("flush.size=3")) {
            replaying.append(Fixtures.sinkRecord(0, 0L, 0), 0);
            replaying.flush();
        }
        assertEquals("[[0, 1, 2]]", objects.values().toString());
    }

    @Test
    void aRecreatedTopicDoesNotOverwriteTheLaterObjectsOfABatch() throws IOException {
        String config = "flush.size=2 partition.field.name=f" + BY + "FieldPartitioner";
        write(config, "2020-01-01T00:00:00Z", Map.of("f", "a"), Map.of("f", "b"));
        try (PartitionWriter recreated = writer(config)) {
            recreated.append(Fixtures.sinkRecord(0, 2000L, Map.of("f", "c")), 0);
            assertThrows(ConnectException.class,
                    () -> recreated.append(Fixtures.sinkRecord(1, 2000L, Map.of("f", "b")), 0));
        }
    }

    @Test
    void timeFoldersFollowJodaPatternsAndTheTimeZone() throws IOException {
        String common = "flush.size=1 timestamp.extractor=Record timezone=Asia/Kolkata" + BY;
        assertEquals(List.of("topics/t/year=2024/month=12/day=31/hour=00/t+0+0000000000.json"),
                write(common + "HourlyPartitioner", "2024-12-30T18:31:00Z", 1));
        assertEquals(List.of("topics/t/2024-12-31T00/t+0+0000000000.json"),
                write(common
                        + "TimeBasedPartitioner path.format=YYYY-MM-dd'T'HH partition.duration.ms=86400000",
                        "2024-12-31T10:00:00Z", 1));
    }

    @Test
    void recordTimeRotates() throws IOException {
        write("rotate.interval.ms=2000 timestamp.extractor=Record", "2020-01-01T00:00:00Z", 1, 2, 3, 4, 5);
        assertEquals("[[1, 2], [3, 4]]", objects.values().toString());
    }

    @Test
    void aFieldCannotAddFoldersAndTombstonesKeepTheirKeys() throws IOException {
        assertEquals(
                List.of("topics/t/a.b=..%2Fx/t+0+0000000000.json",
                        "topics/t/a.b=..%2Fx/t+0+0000000000.keys.json",
                        "topics/t/tombstone/t+0+0000000001.keys.json"),
                write("flush.size=2 behavior.on.null.values=write store.kafka.keys=true keys.format.class="
                        + S3Options.JSON
                        + " partition.field.name=a.b" + BY + "FieldPartitioner", "2020-01-01T00:00:00Z",
                        Map.of("a", Map.of("b", "../x")), null));
        assertThrows(DataException.class, () -> write("", "2020-01-01T00:00:00Z", 1, null));
    }

    @Test
    void aSchemaChangeRotatesOrProjects() throws IOException {
        Struct older = new Struct(SchemaBuilder.struct().version(1).build());
        Struct newer =
                new Struct(SchemaBuilder.struct().version(2).field("a", Schema.OPTIONAL_INT32_SCHEMA).build())
                        .put("a", 1);
        write("flush.size=2", "2020-01-01T00:00:00Z", older, newer, older);
        assertEquals("[[{}], [{\"a\":1}]]", objects.values().toString());
        write("flush.size=2 schema.compatibility=BACKWARD", "2021-01-01T00:00:00Z", older, newer, older);
        assertEquals("[[{}], [{\"a\":1}, {\"a\":null}]]", objects.values().toString());
    }

    @Test
    void tooManyFoldersEndABatchEarly() throws IOException {
        assertEquals(1000, write("flush.size=9999 partition.field.name=f" + BY + "FieldPartitioner",
                "2020-01-01T00:00:00Z", IntStream.range(0, 1005).mapToObj(n -> Map.of("f", n)).toArray())
                .size());
    }
}
