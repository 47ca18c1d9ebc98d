package io.riparium.connect.s3;

import java.io.Closeable;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Divides one Kafka partition into batches of consecutive records, and uploads each batch as one object per
 * folder.
 *
 * <p>Offsets are committed only between batches. After a crash, batches that were uploaded but not committed
 * are replayed. The first object of each has the batch's last offset in its metadata, so the replay ends at
 * the same record and replaces the same objects, even if a timer ended the batch. One thread.
 */
final class PartitionWriter implements Closeable {
    static final String LAST_OFFSET = "batch-last-offset";
    /**
     * These two distinguish the objects of an earlier topic with the same name. Old brokers have no topic
     * IDs.
     */
    private static final String TOPIC_ID = "topic-id";
    private static final String FIRST_TIMESTAMP = "batch-first-timestamp";

    private static final class Batch {
        long firstOffset;
        long lastOffset;
        String firstTimestamp;
        long timeMs;
        String timeFolder;
        long deadlineMs;
        int records;
        Long replayEnd; // The last offset, if the batch was uploaded before.
        boolean isSealed; // Its upload has begun, so it must not grow.
        // Its topic was deleted, so it may have fewer records than an earlier upload of it.
        boolean isCutShort;
    }

    private final RecordEncoder encoder;
    private final Rotation rotation;
    private final ObjectStore store;
    private final Runnable onUpload;
    private final Spool spool = new Spool();
    private String topicId = "";
    private Batch batch;
    private long position; // The offset after the last record that was consumed.

    PartitionWriter(RecordEncoder encoder, Rotation rotation, ObjectStore store, Runnable onUpload) {
        this.encoder = encoder;
        this.rotation = rotation;
        this.store = store;
        this.onUpload = onUpload;
    }

    /** Sets the ID for the next records. The open batch has the only copy of a deleted topic's records. */
    void setTopicId(String id) throws IOException {
        if (!id.equals(topicId)) flush();
        topicId = id;
    }

    String topicId() {
        return topicId;
    }

    /** Uploads the open batch of a deleted topic, if there is one. */
    void flush() throws IOException {
        if (batch == null) return;
        batch.isCutShort = true;
        upload();
    }

    /** If this throws, the record was not added. */
    void append(SinkRecord record, long nowMs) throws IOException {
        long offset = record.originalKafkaOffset();
        // Without topic IDs, this is the only sign of a re-created topic.
        if (batch != null && offset <= batch.lastOffset) flush();
        position = offset;
        uploadIfDue(nowMs);

        RecordEncoder.Encoded encoded = encoder.encode(record, nowMs, spool::schema);
        if (encoded == null) return;
        if (batch != null && startsNewBatch(encoded)) {
            upload();
            // A replay cannot see the previous batch's schema.
            encoded = encoder.encode(record, nowMs, spool::schema);
        }

        for (RecordEncoder.Entry entry : encoded.entries()) {
            if (spool.startsObject(entry))
                checkReplaceable(entry.objectKey(), String.valueOf(record.timestamp()));
        }

        if (batch == null) batch = startBatch(record, encoded, nowMs);
        for (RecordEncoder.Entry entry : encoded.entries()) spool.append(entry, offset, record.timestamp());

        batch.records++;
        batch.lastOffset = offset;
        position = offset + 1;
    }

    void uploadIfDue(long nowMs) throws IOException {
        if (batch == null) return;
        boolean isDue = isReplaying() ? position > batch.replayEnd
                : batch.records >= rotation.flushSize() || nowMs >= batch.deadlineMs;
        if (isDue || batch.isSealed || spool.isFull()) upload();
    }

    /**
     * Takes the consumed offset, which includes filtered records. Returns the offset to commit, or -1 for
     * none.
     */
    long checkpoint(long consumed) {
        // During a retry, Connect's position lags and can lie inside a batch that is already uploaded.
        if (consumed < position)
            return batch != null && batch.firstOffset <= consumed ? batch.firstOffset : -1;
        position = consumed;
        return batch == null ? consumed : batch.firstOffset;
    }

    /** Whether the open batch was uploaded before, at least in part. */
    boolean isReplaying() {
        return batch != null && batch.replayEnd != null;
    }

    int buffered() {
        return batch == null ? 0 : batch.records;
    }

    /** Discards the open batch. The partition's next owner reads it again. */
    @Override
    public void close() throws IOException {
        spool.close();
    }

    private boolean startsNewBatch(RecordEncoder.Encoded encoded) {
        if (encoded.entries().stream().anyMatch(spool::changesSchema)) return true;
        if (isReplaying() || rotation.intervalMs() <= 0) return false;
        return encoded.timeMs() - batch.timeMs >= rotation.intervalMs()
                || (encoded.timeFolder() != null && !encoded.timeFolder().equals(batch.timeFolder));
    }

    /**
     * The key has the first record's offset, so an object with another ID or first timestamp is another
     * topic's.
     */
    private void checkReplaceable(String key, String timestamp) {
        Map<String, String> earlier = store.metadata(key);
        String storedTimestamp = earlier.getOrDefault(Spool.OBJECT_TIMESTAMP, timestamp);
        if (!storedTimestamp.equals(timestamp) || hasOtherTopicId(earlier)) throw collision(key);
    }

    /** Checks the object again, because another task can have written it since this batch began. */
    private boolean keepsStoredObject(String key, Map<String, String> stored) {
        if (hasOtherTopicId(stored)) throw collision(key);
        // The records of a longer object may be committed. Only a replay that continues writes them again.
        return (batch.isCutShort || !isReplaying()) && lastOffset(stored) > batch.lastOffset;
    }

    private boolean hasOtherTopicId(Map<String, String> metadata) {
        return !metadata.getOrDefault(TOPIC_ID, topicId).equals(topicId);
    }

    private static ConnectException collision(String key) {
        return new ConnectException("The object " + key
                + " has the records of another topic with this name, and would be "
                + "overwritten. Move the topic's whole folder or set another topics.dir, and "
                + "restart the task.");
    }

    private Batch startBatch(SinkRecord record, RecordEncoder.Encoded encoded, long nowMs) {
        Batch next = new Batch();
        next.firstOffset = record.originalKafkaOffset();
        next.firstTimestamp = String.valueOf(record.timestamp());
        next.timeMs = encoded.timeMs();
        next.timeFolder = encoded.timeFolder();
        next.deadlineMs = rotation.deadline(nowMs);

        Map<String, String> earlier = store.metadata(encoded.entries().get(0).objectKey());
        if (next.firstTimestamp.equals(earlier.get(FIRST_TIMESTAMP)) && lastOffset(earlier) >= 0) {
            next.replayEnd = lastOffset(earlier);
        }
        return next;
    }

    /** Returns -1 for an object that is missing or has no such metadata. */
    private static long lastOffset(Map<String, String> metadata) {
        String text = metadata.getOrDefault(LAST_OFFSET, "");
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : -1;
    }

    private void upload() throws IOException {
        batch.isSealed = true;
        Map<String, String> metadata = new HashMap<>(
                Map.of(LAST_OFFSET, Long.toString(batch.lastOffset), FIRST_TIMESTAMP, batch.firstTimestamp));
        if (!topicId.isEmpty()) metadata.put(TOPIC_ID, topicId);
        spool.upload(store, metadata, this::keepsStoredObject);
        batch = null;
        onUpload.run();
    }
}
