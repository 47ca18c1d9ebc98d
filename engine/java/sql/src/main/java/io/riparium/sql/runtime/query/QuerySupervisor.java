package io.riparium.sql.runtime.query;

import io.riparium.sql.runtime.cluster.Topics;
import io.riparium.sql.runtime.command.QueryDefinition;
import io.riparium.sql.runtime.common.ServerException;
import io.riparium.sql.runtime.common.Threads;
import io.riparium.sql.topology.QueryTopology;
import io.riparium.sql.types.RefusalException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.streams.KafkaStreams;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one persistent query, and restarts it with exponential back-off. A query that has refused a record
 * waits to be replaced or resumed: each retry would add the uncommitted rows before that record to its state
 * and its output again. No method blocks.
 */
final class QuerySupervisor implements RunningQuery {
    private static final Logger LOG = LoggerFactory.getLogger(QuerySupervisor.class);
    private static final long MAX_BACKOFF_SECONDS = 30;
    /** A failure stays visible until the query has run for this long, so that the state does not flap. */
    private static final long RECOVERY_SECONDS = 10;
    private static final long SOURCE_CHECK_SECONDS = 5;
    private static final long FIRST_TRIM_SECONDS = 5;
    private static final long TRIM_PERIOD_SECONDS = 300;
    private static final long CRASH_LOOP_DELAY_SECONDS = 60;

    private final QueryContext context;
    private final StreamsApplication application;
    private final OffsetBackup offsets;
    private final ScheduledExecutorService executor;
    /** Grows when an instance is abandoned, which cancels the tasks and callbacks of that instance. */
    private final AtomicLong generation = new AtomicLong();
    private volatile QueryDefinition definition;
    private volatile Failure failure;
    private volatile long backoffSeconds;
    private volatile boolean refused;

    QuerySupervisor(QueryContext context, QueryDefinition first) {
        this.context = context;
        application = new StreamsApplication(context, context.config().applicationId(first.id()), first);
        offsets = new OffsetBackup(context.cluster(), application.id(), context.streams().replicas());
        executor = Threads.serialExecutor("sql-supervisor-" + first.id());
    }

    /** Starts the query, replaces its plan, or pauses or resumes it. */
    void update(QueryDefinition next, boolean pause, boolean inCrashLoop) {
        boolean retries = refused && application.isPaused() && !pause;
        application.setPaused(pause);
        if (definition != next || retries) {
            definition = next;
            refused = false;
            if (inCrashLoop) {
                failure = new Failure(System.currentTimeMillis(),
                        "The server has crashed repeatedly, so its queries start after "
                                + CRASH_LOOP_DELAY_SECONDS
                                + " s. If one of them exhausts the memory, PAUSE or TERMINATE it now.");
            }

            long run = generation.incrementAndGet();
            schedule(run, inCrashLoop ? CRASH_LOOP_DELAY_SECONDS : 0, () -> start(run));
        }
    }

    CompletableFuture<Void> stop() {
        generation.incrementAndGet();
        return CompletableFuture.runAsync(application::stop, executor);
    }

    @Override
    public QueryDefinition definition() {
        return definition;
    }

    @Override
    public StreamsApplication application() {
        return application;
    }

    @Override
    public boolean isPersistent() {
        return true;
    }

    @Override
    public State state() {
        if (application.isPaused()) {
            return State.PAUSED;
        }
        return failure == null ? State.RUNNING : State.ERROR;
    }

    @Override
    public Optional<Failure> failure() {
        return Optional.ofNullable(failure);
    }

    private void start(long run) {
        QueryDefinition query = definition;
        try {
            application.stop();

            Map<String, Topics.Identity> sources = describeSources(query);
            Map<String, Uuid> ids = new HashMap<>();
            sources.forEach((name, source) -> ids.put(name, source.id()));
            OffsetCommits commits = offsets.restore(query.startOffsets(), ids);

            WindowChangelogs changelogs =
                    new WindowChangelogs(context.cluster(), application.id(), query.plan());

            LiveSourceTopics topics = LiveSourceTopics.durable(context.cluster(), application.id(),
                    context.streams().replicas());

            KafkaStreams streams = application.create(
                    context.streams().persistent(application.id(), query.properties()), ids, topics,
                    commits,
                    config -> QueryTopology.persistent(query.plan(), context.serdes(),
                            application.diagnostics(), config, topics, query.stateVersion(),
                            context.sinkConfig(query.plan())),
                    error -> onFailure(run, error));
            streams.setStateListener((state, previous) -> onStateChange(run, state));
            streams.start();

            repeat(run, SOURCE_CHECK_SECONDS, SOURCE_CHECK_SECONDS, () -> {
                // A consumer may not look at its topics again for five minutes (metadata.max.age.ms).
                if (!describeSources(query).equals(sources) && generation.compareAndSet(run, run + 1)) {
                    start(run + 1);
                }
            });
            repeat(run, FIRST_TRIM_SECONDS, TRIM_PERIOD_SECONDS,
                    () -> changelogs.trim(() -> generation.get() != run));
        } catch (RuntimeException | StackOverflowError | LinkageError e) {
            restart(run, ServerException.describe(e));
        }
    }

    /** Throws a clear error for a deleted topic. */
    private Map<String, Topics.Identity> describeSources(QueryDefinition query) {
        return query.sourceTopics().stream()
                .collect(Collectors.toMap(name -> name, context.cluster().topics()::identity));
    }

    private void repeat(long run, long delaySeconds, long periodSeconds, Runnable task) {
        schedule(run, delaySeconds, () -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                LOG.warn("Cannot maintain the topics of the query {}. {}", definition.id(),
                        ServerException.describe(e));
            }
            repeat(run, periodSeconds, periodSeconds, task);
        });
    }

    private void onStateChange(long run, KafkaStreams.State state) {
        if (state == KafkaStreams.State.ERROR) {
            restart(run, "Kafka Streams stopped the query. See the server's log.");
        } else if (state == KafkaStreams.State.RUNNING && failure != null) {
            schedule(run, RECOVERY_SECONDS, () -> {
                failure = null;
                backoffSeconds = 0;
            });
        }
    }

    private void onFailure(long run, Throwable error) {
        String message = ServerException.describe(error);
        if (!RefusalException.isCauseOf(error)) {
            restart(run, message);
        } else if (generation.compareAndSet(run, run + 1)) {
            refused = true;
            failure = new Failure(System.currentTimeMillis(), "The query has stopped. " + message);
            LOG.error("The query {} has stopped. {}", definition.id(), message);
            schedule(run + 1, 0, application::stop);
        }
    }

    private void restart(long run, String message) {
        long next = run + 1;
        if (generation.compareAndSet(run, next)) {
            failure = new Failure(System.currentTimeMillis(), message);
            backoffSeconds = Math.min(MAX_BACKOFF_SECONDS, Math.max(1, 2 * backoffSeconds));
            LOG.warn("The query {} failed, and restarts in {} s. {}", definition.id(), backoffSeconds,
                    message);
            schedule(next, backoffSeconds, () -> start(next));
        }
    }

    private void schedule(long run, long delaySeconds, Runnable task) {
        executor.schedule(() -> {
            if (generation.get() == run) {
                task.run();
            }
        }, delaySeconds, TimeUnit.SECONDS);
    }
}
