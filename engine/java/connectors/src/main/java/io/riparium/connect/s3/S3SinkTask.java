package io.riparium.connect.s3;

import io.riparium.connect.common.BaseSinkTask;
import io.riparium.connect.common.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Function;
import org.apache.commons.io.IOUtils;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes records to a writer for each partition, and commits only what is in S3. */
public final class S3SinkTask extends BaseSinkTask {
    private static final Logger LOG = LoggerFactory.getLogger(S3SinkTask.class);

    /** A closed partition of a deleted topic, whose open batch has the only copy of its records. */
    private record Orphan(TopicPartition partition, PartitionWriter writer) {}

    private final Map<TopicPartition, PartitionWriter> writers = new HashMap<>();
    private final Queue<Orphan> orphans = new ArrayDeque<>();
    private final Function<Settings, ObjectStore> openStore;
    private ObjectStore store;
    private RecordEncoder encoder;
    private Rotation rotation;

    public S3SinkTask() {
        this(S3ObjectStore::open);
    }

    S3SinkTask(Function<Settings, ObjectStore> openStore) {
        super(S3SinkConnector.OPTIONS);
        this.openStore = openStore;
    }

    @Override
    protected void configure() {
        encoder = new RecordEncoder(settings);
        rotation = new Rotation(settings);
        store = openStore.apply(settings);
    }

    @Override
    protected RetryPolicy retryPolicy() {
        return new RetryPolicy(-1, settings.getLong("retry.backoff.ms"));
    }

    @Override
    protected void write(List<SinkRecord> records) {
        long nowMs = System.currentTimeMillis();
        try {
            uploadOrphans();
            for (SinkRecord record : records) append(record, nowMs);

            for (var entry : writers.entrySet()) {
                PartitionWriter writer = entry.getValue();
                // Stale metadata looks like a deletion, and a replay that ends early repeats records.
                if (!writer.isReplaying() && hasOnlyCopy(entry.getKey(), writer)) writer.flush();
                writer.uploadIfDue(nowMs);
            }
        } catch (IOException | UncheckedIOException e) {
            throw new ConnectException("Cannot buffer records: " + e + ". Free space in "
                    + System.getProperty("java.io.tmpdir") + " or lower flush.size, and restart the task.");
        }

        // The timeout makes Connect call put() at the deadline even if no record arrives.
        if (buffered() > 0)
            context.timeout(Math.max(1, rotation.deadline(nowMs) - System.currentTimeMillis()));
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
        long buffered = partitions.stream().filter(writers::containsKey)
                .mapToLong(each -> writers.get(each).buffered()).sum();
        if (buffered > 0 && !refreshTopics()) {
            LOG.warn(
                    "No broker responded. The {} buffered records of {} are not committed, and are read "
                            + "again unless their topic "
                            + "was deleted.",
                    buffered, partitions);
        }

        for (TopicPartition partition : partitions) {
            PartitionWriter writer = writers.remove(partition);
            if (writer != null && hasOnlyCopy(partition, writer)) orphans.add(new Orphan(partition, writer));
            else IOUtils.closeQuietly(writer);
        }

        try {
            uploadOrphans();
        } catch (IOException | RuntimeException e) {
            // Connect does not retry close(). The next put() does, and reports the error.
            LOG.warn("Cannot upload the buffered records of a deleted topic.", e);
        }
    }

    @Override
    public void stop() {
        close(List.copyOf(writers.keySet()));
        for (Orphan orphan : orphans) {
            LOG.error(
                    "Up to {} buffered records of {} are lost, because the topic was deleted and their "
                            + "upload failed.",
                    orphan.writer().buffered(), orphan.partition());
            IOUtils.closeQuietly(orphan.writer());
        }

        if (store != null) store.close();
        super.stop();
    }

    private boolean hasOnlyCopy(TopicPartition partition, PartitionWriter writer) {
        return writer.buffered() > 0 && isDeleted(partition.topic(), writer.topicId());
    }

    /** An outage ends the attempt. An object that is refused does not hold up the other partitions. */
    private void uploadOrphans() throws IOException {
        ConnectException refusal = null;
        for (Iterator<Orphan> remaining = orphans.iterator(); remaining.hasNext();) {
            try {
                remaining.next().writer().flush();
                remaining.remove();
            } catch (RetriableException e) {
                throw e;
            } catch (ConnectException e) {
                refusal = e;
            }
        }

        if (refusal != null) throw refusal;
    }

    private void append(SinkRecord record, long nowMs) throws IOException {
        try {
            PartitionWriter writer =
                    writer(new TopicPartition(record.originalTopic(), record.originalKafkaPartition()));
            writer.setTopicId(topicId(record));
            writer.append(record, nowMs);

            if (record.value() == null && reportsTombstones()) reject(record, "It is a tombstone.");
            complete(record);
        } catch (DataException e) {
            reject(record, e.getMessage());
        }
    }

    private boolean reportsTombstones() {
        return settings.is("behavior.on.null.values", "ignore")
                && settings.getBoolean("report.null.values.to.dlq")
                && settings.raw("errors.tolerance", "").trim().equalsIgnoreCase("all")
                && context.errantRecordReporter() != null;
    }

    private PartitionWriter writer(TopicPartition partition) {
        return writers.computeIfAbsent(partition,
                key -> new PartitionWriter(encoder, rotation, store, context::requestCommit));
    }

    private long buffered() {
        return writers.values().stream().mapToLong(PartitionWriter::buffered).sum();
    }
}
