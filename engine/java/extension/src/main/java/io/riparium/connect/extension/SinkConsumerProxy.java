package io.riparium.connect.extension;

import io.riparium.consumers.TopicIdTracker;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.LoggerFactory;

/**
 * Makes a sink task read a re-created topic from its beginning. The task's thread, except for wakeup().
 * Source: decision 0148.
 */
final class SinkConsumerProxy implements InvocationHandler {
    /** A stopping task has five seconds (task.shutdown.graceful.timeout.ms), and may still have to upload. */
    private static final Duration REFRESH_TIMEOUT = Duration.ofSeconds(2);

    private final Object task;
    private final Consumer<?, ?> consumer;
    private final TopicIdTracker topicIds;
    private final Map<String, String> deliveredIds = new HashMap<>();
    private final LeaderEpochs epochs = new LeaderEpochs();

    private SinkConsumerProxy(Object task, Consumer<?, ?> consumer) {
        this.task = task;
        this.consumer = consumer;
        topicIds = new TopicIdTracker(consumer, Map.of());
        WorkerInternals.trackTopics(task, topic -> deliveredIds.getOrDefault(topic, ""),
                topicIds::isKnownDeleted,
                () -> topicIds.refresh(REFRESH_TIMEOUT));
    }

    /** Does nothing for a source task. The task must not have started. */
    static void install(Object task) {
        WorkerInternals.wrapSinkConsumer(task,
                consumer -> Proxy.isProxyClass(consumer.getClass()) ? consumer : Proxy.newProxyInstance(
                        Consumer.class.getClassLoader(), new Class<?>[]{Consumer.class},
                        new SinkConsumerProxy(task, (Consumer<?, ?>) consumer)));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        // Offsets are committed by topic name, so those of a deleted topic would apply to its successor.
        if (method.getName().matches("commit(Sync|Async)") && arguments != null
                && arguments[0] instanceof Map<?, ?> offsets) {
            arguments[0] = withTopicIds(offsets);
        }

        // WorkerSinkTask asks for the position once, when it is assigned a partition.
        if (method.getName().equals("position") && arguments[0] instanceof TopicPartition partition) {
            ignoreOutdatedCommit(partition);
        }

        try {
            Object result = method.invoke(consumer, arguments);
            return result instanceof ConsumerRecords<?, ?> records
                    ? rememberOrigins(rewindRecreatedTopics(records)) : result;
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    /**
     * A commit that arrives after the deletion of its topic would make the task skip the first records of the
     * next one.
     */
    private void ignoreOutdatedCommit(TopicPartition partition) {
        epochs.forget(Set.of(partition));

        OffsetAndMetadata committed = consumer.committed(Set.of(partition)).get(partition);
        if (committed != null && !topicIds.resumeFrom(partition.topic(), committed.metadata())) {
            LoggerFactory.getLogger(getClass())
                    .warn("The committed offset of {} is for a deleted topic. It is read from its beginning.",
                            partition);
            consumer.seekToBeginning(Set.of(partition));
        } else if (committed != null) {
            committed.leaderEpoch().ifPresent(epoch -> epochs.reach(partition, committed.offset(), epoch));
        }
    }

    /**
     * Connect pauses the consumer while it retries a batch, so a topic's ID never changes under records that
     * are still pending.
     */
    private ConsumerRecords<?, ?> rememberOrigins(ConsumerRecords<?, ?> records) {
        for (TopicPartition partition : records.partitions()) {
            deliveredIds.put(partition.topic(), topicIds.id(partition.topic()));
            for (ConsumerRecord<?, ?> record : records.records(partition)) {
                record.leaderEpoch().ifPresent(epoch -> epochs.reach(partition, record.offset() + 1, epoch));
            }
        }
        return records;
    }

    /** Leaves out deleted topics, and keeps the metadata that a connector has set. */
    private Map<TopicPartition, OffsetAndMetadata> withTopicIds(Map<?, ?> offsets) {
        Map<TopicPartition, OffsetAndMetadata> valid = new HashMap<>();
        offsets.forEach((key, value) -> {
            if (key instanceof TopicPartition partition && value instanceof OffsetAndMetadata offset
                    && !topicIds.isDeleted(partition.topic())) {
                String metadata = offset.metadata().isEmpty() ? topicIds.commitMetadata(partition.topic())
                        : offset.metadata();
                Optional<Integer> epoch =
                        offset.leaderEpoch().or(() -> epochs.at(partition, offset.offset()));
                valid.put(partition, new OffsetAndMetadata(offset.offset(), epoch, metadata));
            }
        });

        return valid;
    }

    /** Returns the records of the other topics. */
    private <K, V> ConsumerRecords<K, V> rewindRecreatedTopics(ConsumerRecords<K, V> records) {
        Set<String> recreated = topicIds.takeRecreated();
        if (recreated.isEmpty()) {
            return records;
        }
        LoggerFactory.getLogger(getClass())
                .warn("The topics {} were deleted and created again, and are read from their beginning.",
                        recreated);
        Map<TopicPartition, OffsetAndMetadata> beginnings = new HashMap<>();
        consumer.assignment().stream().filter(partition -> recreated.contains(partition.topic()))
                .forEach(partition -> beginnings.put(partition, new OffsetAndMetadata(0)));
        epochs.forget(beginnings.keySet());
        WorkerInternals.rewindSink(task, beginnings.keySet());
        // This replaces an old offset that was committed before the consumer learned of the deletion.
        consumer.commitAsync(beginnings, null);

        Map<TopicPartition, List<ConsumerRecord<K, V>>> kept = new HashMap<>();
        records.partitions().forEach(partition -> kept.put(partition, records.records(partition)));
        Map<TopicPartition, OffsetAndMetadata> nextOffsets = new HashMap<>(records.nextOffsets());
        kept.keySet().removeAll(beginnings.keySet());
        nextOffsets.keySet().removeAll(beginnings.keySet());
        return new ConsumerRecords<>(kept, nextOffsets);
    }
}
