package io.riparium.sql.runtime.query;

import io.riparium.sql.runtime.cluster.KafkaCluster;
import io.riparium.sql.runtime.common.ServerException;
import io.riparium.sql.runtime.common.Threads;
import io.riparium.sql.runtime.config.ServerConfig;
import io.riparium.sql.runtime.config.StreamsProperties;
import io.riparium.sql.topology.ProcessingError;
import io.riparium.sql.topology.QueryDiagnostics;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the errors of queries to a topic, in the background. A query never waits for it: entries beyond one
 * batch are left out and counted. Thread-safe. Source: decision 0128.
 */
public final class ProcessingLog {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessingLog.class);
    private static final long BATCH_DELAY_MS = 500;
    private static final int MAX_BATCH_BYTES = 1 << 20;
    private static final int RETENTION_BYTES = 64 << 20;

    private final KafkaCluster cluster;
    private final StreamsProperties streams;
    private final ServerConfig config;
    private final String topic;
    private final ScheduledExecutorService executor = Threads.serialExecutor("sql-processing-log");
    private List<byte[]> batch = new ArrayList<>();
    private long batchBytes;
    private long omitted;

    public ProcessingLog(KafkaCluster cluster, StreamsProperties streams) {
        this.cluster = cluster;
        this.streams = streams;
        config = streams.config();
        // Messages quote values of any topic that the server can read, so the default is a service topic.
        String named = config.text(ServerConfig.LOG_TOPIC);
        topic = named.isEmpty() ? config.prefix() + "ksql_processing_log" : named;
    }

    /** Blocks. Returns the statement that declares the stream, or null if the server should not run one. */
    public String prepare() {
        createTopic();
        return config.flag(ServerConfig.LOG_CREATES_STREAM)
                ? ProcessingLogFormat.createStream(config.text(ServerConfig.LOG_STREAM), topic)
                : null;
    }

    /** A query that reads the log does not write to it, because each of its errors could cause the next. */
    QueryDiagnostics diagnostics(String queryId, Collection<String> sourceTopics) {
        boolean enabled =
                config.flag(ServerConfig.LOG_CREATES_TOPIC) || !config.text(ServerConfig.LOG_TOPIC).isEmpty();
        return enabled && !sourceTopics.contains(topic)
                ? new QueryDiagnostics(queryId, error -> add(queryId, error))
                : new QueryDiagnostics(queryId);
    }

    private synchronized void add(String queryId, Supplier<ProcessingError> error) {
        if (batchBytes >= MAX_BATCH_BYTES) {
            omitted++;
            return;
        }

        byte[] entry = Utils.utf8(ProcessingLogFormat
                .entry(queryId, error.get(), config.flag(ServerConfig.LOG_INCLUDES_ROWS),
                        System.currentTimeMillis())
                .toString());
        if (batch.isEmpty()) {
            executor.schedule(this::flush, BATCH_DELAY_MS, TimeUnit.MILLISECONDS);
        }
        batch.add(entry);
        batchBytes += entry.length;
    }

    private synchronized List<byte[]> takeBatch() {
        if (omitted > 0) {
            LOG.warn(
                    "The processing log left out {} errors, because they came too fast. Diagnostics "
                            + "count them all.",
                    omitted);
        }
        List<byte[]> taken = batch;
        batch = new ArrayList<>();
        batchBytes = 0;
        omitted = 0;
        return taken;
    }

    private void flush() {
        List<byte[]> entries = takeBatch();
        try {
            createTopic();
            cluster.prepareToWrite(topic);
            entries.stream().map(entry -> cluster.send(new ProducerRecord<>(topic, entry))).toList()
                    .forEach(Threads::await);
        } catch (RuntimeException e) {
            LOG.warn("Cannot write {} entries of the processing log. {}", entries.size(),
                    ServerException.describe(e));
        }
    }

    private void createTopic() {
        if (!config.flag(ServerConfig.LOG_CREATES_TOPIC)) {
            return;
        }

        Map<String, String> settings = new HashMap<>(streams.topicConfig());
        settings.put(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_DELETE);
        settings.put(TopicConfig.RETENTION_BYTES_CONFIG, String.valueOf(RETENTION_BYTES));
        settings.put(TopicConfig.SEGMENT_BYTES_CONFIG, String.valueOf(RETENTION_BYTES / 4));

        int replicas = config.number(ServerConfig.LOG_REPLICAS);
        cluster.topics().createIfMissing(new NewTopic(topic, config.number(ServerConfig.LOG_PARTITIONS),
                (short) (replicas > 0 ? replicas : streams.replicas())).configs(settings));
    }
}
