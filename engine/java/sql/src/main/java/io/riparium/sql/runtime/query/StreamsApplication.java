package io.riparium.sql.runtime.query;

import io.riparium.sql.runtime.command.QueryDefinition;
import io.riparium.sql.runtime.common.ServerException;
import io.riparium.sql.topology.ProcessingError.Type;
import io.riparium.sql.topology.ProcessingError;
import io.riparium.sql.topology.QueryDiagnostics;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.StreamsMetadata;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.state.HostInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Kafka Streams instance of one query. One thread at a time starts and stops it; any thread may inspect
 * it.
 */
public final class StreamsApplication {
    private static final Logger LOG = LoggerFactory.getLogger(StreamsApplication.class);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);

    private final QueryContext context;
    private final String id;
    private final QueryDiagnostics diagnostics;
    private volatile KafkaStreams streams;
    private volatile boolean paused;

    StreamsApplication(QueryContext context, String id, QueryDefinition query) {
        this.context = context;
        this.id = id;
        diagnostics = context.log().diagnostics(query.id(), query.sourceTopics());
    }

    public String id() {
        return id;
    }

    /** The other servers that had joined the query at its last rebalance. */
    public Set<HostInfo> peers() {
        try {
            return streams().stream().flatMap(instance -> instance.metadataForAllStreamsClients().stream())
                    .map(StreamsMetadata::hostInfo).filter(host -> !host.equals(context.streams().address()))
                    .collect(Collectors.toSet());
        } catch (IllegalStateException | InvalidStateStoreException e) {
            return Set.of(); // The instance is starting or has failed.
        }
    }

    /** The counters survive restarts of the instance. */
    QueryDiagnostics diagnostics() {
        return diagnostics;
    }

    Optional<KafkaStreams> streams() {
        return Optional.ofNullable(streams);
    }

    boolean isPaused() {
        return paused;
    }

    void setPaused(boolean paused) {
        this.paused = paused;
    }

    /**
     * Creates an instance, which the caller starts. After a failure the caller must call stop(). A push query
     * copies no commits, and passes null.
     */
    KafkaStreams create(Map<String, Object> properties, Map<String, Uuid> sourceIds, LiveSourceTopics topics,
            OffsetCommits commits, Function<StreamsConfig, Topology> builder,
            Consumer<Throwable> onFailure) {
        properties.putAll(diagnostics.streamsConfig());
        StreamsConfig config = new StreamsConfig(properties);
        streams = new KafkaStreams(builder.apply(config), config,
                PausableConsumer.supplier(this::isPaused, sourceIds, topics::countPoll, commits));

        streams.setUncaughtExceptionHandler(error -> {
            diagnostics.log(() -> ProcessingError.of(Type.STREAMS_THREAD, ServerException.describe(error),
                    error, null));
            onFailure.accept(error);
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
        return streams;
    }

    /** Commits and leaves the group, so that other servers take over at once. */
    void stop() {
        KafkaStreams instance = streams;
        streams = null;
        CloseOptions options =
                CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP);
        if (instance != null && !instance.close(options.withTimeout(CLOSE_TIMEOUT))) {
            LOG.warn("{} has not stopped in time, and continues to stop in the background", id);
        }
    }
}
