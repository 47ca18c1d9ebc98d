package io.riparium.sql.runtime.command;

import io.riparium.sql.runtime.cluster.KafkaCluster;
import io.riparium.sql.runtime.common.ServerException;
import io.riparium.sql.runtime.common.Threads;
import io.riparium.sql.runtime.config.ServerConfig;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the command topic on its own thread, and appends to it. Thread-safe; the methods that ask Kafka
 * block.
 */
public final class CommandTopic {
    private static final Logger LOG = LoggerFactory.getLogger(CommandTopic.class);
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(1);
    /**
     * This unusual max.message.bytes tells an empty topic of Riparium from one that a ksqlDB server has
     * created.
     */
    private static final String SIZE_MARK = "2097169";

    /** The state after all records before the position. */
    public record Snapshot(ServiceState state, long position) {}

    private final KafkaCluster cluster;
    private final TopicPartition partition;
    private final CommandLog log = new CommandLog();
    private volatile Snapshot snapshot = new Snapshot(ServiceState.EMPTY, 0);
    private volatile boolean marked;
    private volatile String readError;
    private Consumer<ServiceState> listener = state -> {};

    public CommandTopic(ServerConfig config, KafkaCluster cluster) {
        this.cluster = cluster;
        partition = new TopicPartition(config.prefix() + "_command_topic", 0);
    }

    public void createIfMissing(int replicas) {
        NewTopic topic = new NewTopic(partition.topic(), 1, (short) replicas).configs(Map.of(
                TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_DELETE,
                TopicConfig.RETENTION_MS_CONFIG, "-1",
                TopicConfig.RETENTION_BYTES_CONFIG, "-1", TopicConfig.MAX_MESSAGE_BYTES_CONFIG, SIZE_MARK));
        marked = cluster.topics().createIfMissing(topic)
                || cluster.topics().config(topic.name(), TopicConfig.MAX_MESSAGE_BYTES_CONFIG).orElse("")
                        .equals(SIZE_MARK);
    }

    /**
     * Before the first command, a query's group is somebody else's, and its offsets would make a new query
     * skip records.
     */
    public void deleteEarlierGroups(String prefix) {
        if (!marked || endOffset() > 0) {
            return;
        }

        for (String group : cluster.groups().list().keySet()) {
            try {
                // Another server may have started a query meanwhile.
                if (group.startsWith(prefix) && endOffset() == 0) {
                    cluster.groups().delete(group);
                }
            } catch (GroupNotEmptyException e) {
                throw ServerException.unavailable("The group " + group + " is in use. Stop its members.");
            }
        }
    }

    /** Starts the thread, and returns when it has read up to this offset. */
    public synchronized void replay(long endOffset) {
        Threads.named("sql-commands").newThread(this::follow).start();
        while (!Threads.await(this, () -> snapshot.position() >= endOffset || readError != null,
                CATCH_UP_TIMEOUT)) {
            LOG.warn("Still reading the command topic, at offset {} of {}", snapshot.position(), endOffset);
        }
        if (readError != null) {
            throw ServerException.unavailable(readError);
        }
        requireReadable();
    }

    /** Throws ServerException after a command of an unknown version, when the state means nothing. */
    public void requireReadable() {
        log.versionError().ifPresent(error -> {
            throw ServerException.unavailable(error);
        });
    }

    /**
     * The callback gets the present state and each later one, before any waiting request does. It must not
     * block.
     */
    public synchronized void subscribe(Consumer<ServiceState> callback) {
        listener = callback;
        callback.accept(state());
    }

    public ServiceState state() {
        return snapshot.state();
    }

    public CommandLog log() {
        return log;
    }

    public long endOffset() {
        return cluster.topics().offsets(List.of(partition), OffsetSpec.latest()).get(partition);
    }

    /** Waits for all commands that any server has acknowledged. */
    public Snapshot catchUp() {
        long position = snapshot.position();
        long end = endOffset();
        if (end < position) {
            throw ServerException.unavailable(
                    "The topic " + partition.topic() + " has lost records. Restart the SQL servers.");
        }
        return awaitOffset(end - 1);
    }

    public synchronized Snapshot awaitOffset(long offset) {
        if (!Threads.await(this, () -> snapshot.position() > offset, CATCH_UP_TIMEOUT)) {
            throw ServerException
                    .unavailable("The server has not read command " + offset + " yet. Check the brokers.");
        }
        return snapshot;
    }

    /**
     * Why no command may be appended. A ksqlDB server cannot read these commands, so its topic is left alone.
     */
    public Optional<String> problem() {
        CommandLog.Owner owner = log.owner();
        if (owner == CommandLog.Owner.KSQLDB || owner == CommandLog.Owner.UNKNOWN && !marked) {
            return Optional.of("Riparium did not create the topic " + partition.topic()
                    + ", so a ksqlDB server may be using it. "
                    + "Choose another ksql.service.id, or connect to that server.");
        }

        return log.versionError().or(() -> Optional.ofNullable(readError));
    }

    /** Returns when this server has applied the command. The caller must have checked problem(). */
    public CommandLog.Outcome append(String commandId, Command command) {
        byte[] key = commandId.getBytes(StandardCharsets.UTF_8);
        try {
            long offset = Threads
                    .await(cluster.send(new ProducerRecord<>(partition.topic(), 0, key, command.encode())))
                    .offset();
            awaitOffset(offset);
            requireReadable();
            return log.outcome(offset).orElseThrow();
        } catch (RetriableException | ServerException e) {
            throw ServerException
                    .unavailable("The statement was not confirmed, but it may still take effect. Check that "
                            + "before you repeat it. " + ServerException.describe(e));
        }
    }

    private void follow() {
        Map<String, String> properties = Map.of(
                ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_uncommitted",
                ConsumerConfig.FETCH_MIN_BYTES_CONFIG, "1",
                ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, "2000", ConsumerConfig.CLIENT_RACK_CONFIG, "");

        while (true) {
            try (KafkaConsumer<byte[], byte[]> consumer = cluster.consumer("commands", properties)) {
                consumer.assign(List.of(partition));
                consumer.seek(partition, snapshot.position());
                while (true) {
                    poll(consumer);
                }
            } catch (RuntimeException e) {
                String message =
                        "Cannot read the topic " + partition.topic() + ". " + ServerException.describe(e);
                LOG.warn(message);
                publish(snapshot.position(), e instanceof RetriableException ? null : message);
                Threads.sleep(POLL_TIMEOUT);
            }
        }
    }

    private void poll(KafkaConsumer<byte[], byte[]> consumer) {
        for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL_TIMEOUT)) {
            if (record.offset() >= snapshot.position()) {
                log.apply(record.offset(), record.key(), record.value());
                publish(record.offset() + 1, null);
            }
        }
        // The position also passes transaction markers and deleted records.
        publish(Math.max(snapshot.position(), consumer.position(partition)), null);
    }

    private synchronized void publish(long position, String error) {
        if (log.state() != snapshot.state()) {
            listener.accept(log.state());
        }
        snapshot = new Snapshot(log.state(), position);
        readError = error;
        notifyAll();
    }
}
