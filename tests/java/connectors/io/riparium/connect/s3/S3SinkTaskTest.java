package io.riparium.connect.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.riparium.connect.common.Fixtures;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each test starts with one buffered record in each of two partitions. */
class S3SinkTaskTest implements ObjectStore {
    private static final List<TopicPartition> PARTITIONS =
            List.of(new TopicPartition("t", 0), new TopicPartition("t", 1));
    private static final Set<String> BOTH =
            Set.of("topics/t/partition=0/t+0+0000000007.json", "topics/t/partition=1/t+1+0000000007.json");

    private final S3SinkTask task = new S3SinkTask(settings -> this);
    private final Set<String> keys = new HashSet<>();
    private boolean isTopicDeleted;
    private boolean hasUnnoticedDeletion;
    private boolean isUnavailable;
    private String refusedKey;
    private Map<String, String> storedMetadata = Map.of();

    @Override
    public void put(Upload upload, Predicate<Map<String, String>> keepsStored) {
        if (isUnavailable) throw new RetriableException("unavailable");
        if (upload.key().equals(refusedKey)) throw new ConnectException("refused");
        keys.add(upload.key());
    }

    @Override
    public Map<String, String> metadata(String key) {
        return storedMetadata;
    }

    @BeforeEach
    void bufferRecords() {
        task.initialize(Fixtures.fake(SinkTaskContext.class, Map.of()));
        task.trackTopics(topic -> "id", (topic, id) -> isTopicDeleted, () -> {
            isTopicDeleted |= hasUnnoticedDeletion;
            return true;
        });

        task.start(Fixtures.config("name=sink s3.bucket.name=b flush.size=9 retry.backoff.ms=1"));
        task.put(PARTITIONS.stream()
                .map(each -> new SinkRecord("t", each.partition(), null, null, null, "value", 7))
                .collect(Collectors.toList()));
    }

    @AfterEach
    void stop() {
        task.stop();
    }

    @Test
    void revokedPartitionsAreLeftToTheirNextOwner() {
        task.close(PARTITIONS);
        task.put(List.of());
        assertEquals(Set.of(), keys);
    }

    @Test
    void theRecordsOfADeletedTopicAreUploadedWithoutARebalanceOrANewRecord() {
        isTopicDeleted = true;
        task.put(List.of());
        assertEquals(BOTH, keys);
    }

    @Test
    void theRecordsOfADeletedTopicOutlastAnOutageOfTheBucket() {
        isTopicDeleted = isUnavailable = true;
        task.close(PARTITIONS);
        assertThrows(RetriableException.class, () -> task.put(List.of()));
        isUnavailable = false;
        task.put(List.of());
        assertEquals(BOTH, keys);
    }

    @Test
    void aRefusedObjectDoesNotHoldUpTheOtherPartitionsOfADeletedTopic() {
        isTopicDeleted = true;
        refusedKey = "topics/t/partition=0/t+0+0000000007.json";
        task.close(PARTITIONS);
        assertEquals(Set.of("topics/t/partition=1/t+1+0000000007.json"), keys);
        assertThrows(ConnectException.class, () -> task.put(List.of()));
    }

    @Test
    void aTopicThatIsMissingForAMomentDoesNotDivideAReplayedBatch() {
        task.close(PARTITIONS);
        storedMetadata = Map.of(PartitionWriter.LAST_OFFSET, "8", "batch-first-timestamp", "1");
        isTopicDeleted = true;
        task.put(List.of(Fixtures.sinkRecord(7, 1L, "value")));
        isTopicDeleted = false;
        task.put(List.of(Fixtures.sinkRecord(8, 1L, "value")));
        assertEquals(Set.of("topics/t/partition=0/t+0+0000000007.json"), keys);
    }

    @Test
    void theBrokersAreAskedBeforeABufferIsDiscarded() {
        hasUnnoticedDeletion = true;
        task.close(PARTITIONS);
        assertEquals(BOTH, keys);
    }

    @Test
    void aStoppingTaskUploadsTheRecordsOfADeletedTopic() {
        isTopicDeleted = isUnavailable = true;
        task.close(PARTITIONS);
        isUnavailable = false;
        task.stop();
        assertEquals(BOTH, keys);
    }
}
