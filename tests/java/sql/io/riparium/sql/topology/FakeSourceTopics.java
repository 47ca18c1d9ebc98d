package io.riparium.sql.topology;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** One topic in memory. Every row counts as newly fetched. */
final class FakeSourceTopics implements SourceTopics {
    final Deque<ConsumerRecord<byte[], byte[]>> unsampled = new ArrayDeque<>();

    private final List<Set<Partitioner>> findings = new ArrayList<>();
    private final int partitions;
    private byte[] exampleKey;
    private long polls;

    FakeSourceTopics(int partitions) {
        this.partitions = partitions;
    }

    @Override
    public int partitions(String topic) {
        return partitions;
    }

    @Override
    public long polls() {
        return polls++;
    }

    @Override
    public void sample(String topic, BooleanSupplier done,
            Consumer<ConsumerRecord<byte[], byte[]>> callback) {
        while (!unsampled.isEmpty() && !done.getAsBoolean()) {
            callback.accept(unsampled.poll());
        }
    }

    @Override
    public List<Set<Partitioner>> findings(String topic) {
        return findings;
    }

    @Override
    public void addFinding(String topic, Set<Partitioner> candidates) {
        findings.add(candidates);
    }

    @Override
    public byte[] exampleKey(String topic) {
        return exampleKey;
    }

    @Override
    public void addExampleKey(String topic, byte[] key) {
        exampleKey = exampleKey == null ? key : exampleKey;
    }
}
