package io.riparium.connect.s3;

import io.riparium.connect.common.BaseSinkTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.io.IOUtils;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.LoggerFactory;

/** Passes records to a writer for each partition, and commits only what is in S3. */
public final class S3SinkTask extends BaseSinkTask {
    private final Map<TopicPartition, PartitionWriter> writers = new HashMap<>();
    private S3ObjectStore store;
    private RecordEncoder encoder;
    private Rotation rotation;

    public S3SinkTask() {
        super(S3SinkConnector.OPTIONS);
    }

    @Override
    protected void configure() {
        encoder = new RecordEncoder(settings);
        rotation = new Rotation(settings);
        store = new S3ObjectStore(S3Options.client(settings), settings);
        store.checkBucket();
    }

    @Override
    protected RetryPolicy retryPolicy() {
        return new RetryPolicy(-1, settings.getLong("retry.backoff.ms"));
    }

    @Override
    protected void write(List<SinkRecord> records) {
        long nowMs = System.currentTimeMillis();
        try {
            for (SinkRecord record : records) append(record, nowMs);
            for (PartitionWriter writer : writers.values()) writer.uploadIfDue(nowMs);
        } catch (IOException | UncheckedIOException e) {
            throw new ConnectException("Cannot buffer records: " + e + ". Free space in "
                + System.getProperty("java.io.tmpdir") + " or lower flush.size, and restart the task.");
        }
        // The timeout makes Connect call put() at the deadline even if no record arrives.
        if (buffered() > 0) context.timeout(Math.max(1, rotation.deadline(nowMs) - System.currentTimeMillis()));
    }

    @Override
    protected String status() {
        return buffered() == 0 ? null : rotation.describe(buffered(), System.currentTimeMillis());
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> preCommit(Map<TopicPartition, OffsetAndMetadata> consumed) {
        Map<TopicPartition, OffsetAndMetadata> safe = new HashMap<>();
        consumed.forEach((partition, position) -> {
            long offset = writer(partition).checkpoint(position.offset());
            if (offset >= 0) safe.put(partition, new OffsetAndMetadata(offset));
        });
        return safe;
    }

    @Override
    public void close(Collection<TopicPartition> partitions) {
        for (TopicPartition partition : partitions) {
            PartitionWriter writer = writers.remove(partition);
            if (writer != null && isDeleted(partition.topic(), writer.topicId())) uploadLastBatch(partition, writer);
            IOUtils.closeQuietly(writer);
        }
    }

    @Override
    public void stop() {
        close(List.copyOf(writers.keySet()));
        if (store != null) store.client().close();
        super.stop();
    }

    /** The open batch has the only copy of a deleted topic's records. Connect does not retry close(). */
    private void uploadLastBatch(TopicPartition partition, PartitionWriter writer) {
        try {
            writer.flush();
        } catch (IOException | RuntimeException e) {
            LoggerFactory.getLogger(getClass()).error("Up to {} buffered records of {} are lost, because the topic was "
                + "deleted and their upload failed.", writer.buffered(), partition, e);
        }
    }

    private void append(SinkRecord record, long nowMs) throws IOException {
        try {
            PartitionWriter writer = writer(new TopicPartition(record.originalTopic(), record.originalKafkaPartition()));
            writer.setTopicId(topicId(record));
            writer.append(record, nowMs);
            complete(record);
        } catch (DataException e) {
            reject(record, e.getMessage());
        }
    }

    private PartitionWriter writer(TopicPartition partition) {
        return writers.computeIfAbsent(partition,
            key -> new PartitionWriter(encoder, rotation, store, context::requestCommit));
    }

    private long buffered() {
        return writers.values().stream().mapToLong(PartitionWriter::buffered).sum();
    }
}
