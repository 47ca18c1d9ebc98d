package io.riparium.consumers;

import java.lang.reflect.Field;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.kafka.clients.Metadata;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Timer;

/**
 * Notices that a consumer's topic was deleted and created again. KafkaConsumer then keeps its position, and
 * skips the first records of the new topic. It fetches by topic ID (KIP-516), so its metadata has the new ID
 * before poll() returns a new record. No API exposes that metadata: check this class when upgrading Kafka.
 * The consumer's thread only.
 */
public final class TopicIdTracker {
    private static final long REFRESH_BACKOFF_MS = 50;

    private final Consumer<?, ?> consumer;
    private final Metadata metadata;
    private final Map<String, Uuid> known;

    /**
     * The consumer must be a KafkaConsumer. A topic without an expected ID gets the first one that the
     * consumer sees.
     */
    public TopicIdTracker(Consumer<?, ?> consumer, Map<String, Uuid> expected) {
        this.consumer = consumer;
        Object delegate = read(KafkaConsumer.class, "delegate", consumer);
        metadata = (Metadata) read(delegate.getClass(), "metadata", delegate);
        known = new HashMap<>(expected);
        known.values().removeIf(Uuid.ZERO_UUID::equals); // Brokers before Kafka 2.8 have no IDs.
    }

    /**
     * Returns the topics whose ID has changed since the last call. Call it after each poll(), before using
     * the records.
     */
    public Set<String> takeRecreated() {
        Set<String> recreated = new TreeSet<>();
        metadata.topicIds().forEach((topic, id) -> {
            Uuid previous = known.put(topic, id);
            if (previous != null && !previous.equals(id)) {
                recreated.add(topic);
            }
        });
        return recreated;
    }

    /** Whether the topic that the consumer has read no longer exists, even if another one has its name. */
    public boolean isDeleted(String topic) {
        return known.containsKey(topic) && !known.get(topic).equals(metadata.topicIds().get(topic));
    }

    /**
     * Whether the brokers have reported that this ID is gone. A consumer that reaches no broker forgets all
     * IDs (KIP-899).
     */
    public boolean isKnownDeleted(String topic, String id) {
        return !id.isEmpty() && !metadata.fetch().isBootstrapConfigured()
                && !id.equals(String.valueOf(metadata.topicIds().get(topic)));
    }

    /**
     * Fetches the current IDs, and returns false if no broker responds in time. Otherwise a paused consumer
     * notices a deletion only after metadata.max.age.ms. A rebalance listener may call this. A wakeup() stays
     * pending.
     */
    public boolean refresh(Duration timeout) {
        Timer timer = Time.SYSTEM.timer(timeout);
        int version = metadata.requestUpdate(true);

        boolean isWoken = false;
        for (; metadata.updateVersion() == version && timer.notExpired(); timer.sleep(REFRESH_BACKOFF_MS)) {
            try {
                // The consumer sends the update only while a call waits.
                consumer.listTopics(Duration.ofMillis(timer.remainingMs()));
            } catch (WakeupException e) {
                isWoken = true;
            } catch (KafkaException e) {
                break;
            }
        }

        if (isWoken) {
            consumer.wakeup();
        }
        return metadata.updateVersion() != version && !metadata.fetch().isBootstrapConfigured();
    }

    /**
     * Returns the metadata for an offset commit, which names the topic's ID as in decision 0148. It is empty
     * without an ID.
     */
    public String commitMetadata(String topic) {
        return known.containsKey(topic) ? commitPrefix() + known.get(topic) : "";
    }

    /** Returns the ID that the topic had at the last takeRecreated(), or an empty string. */
    public String id(String topic) {
        return Objects.toString(known.get(topic), "");
    }

    /**
     * Takes the metadata of a partition's committed offset, and returns false if that offset is for another
     * topic ID. Metadata without an ID, as from a reset, is accepted. If the consumer does not know the ID
     * yet, takeRecreated() reports a difference.
     */
    public boolean resumeFrom(String topic, String commitMetadata) {
        if (!commitMetadata.matches(Pattern.quote(commitPrefix()) + "[\\w-]{22}")) {
            return true;
        }
        Uuid committed = Uuid.fromString(commitMetadata.substring(commitPrefix().length()));
        Uuid current = metadata.topicIds().getOrDefault(topic, committed);
        // Of two different IDs, one is outdated. No topic has ZERO_UUID.
        known.merge(topic, current, (first, second) -> first.equals(second) ? first : Uuid.ZERO_UUID);
        return current.equals(committed);
    }

    private String commitPrefix() {
        return "cluster=" + metadata.fetch().clusterResource().clusterId() + " topic=";
    }

    private static Object read(Class<?> type, String name, Object owner) {
        try {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "Unsupported version of Kafka's consumer: " + type + " has no field " + name, e);
        }
    }
}
