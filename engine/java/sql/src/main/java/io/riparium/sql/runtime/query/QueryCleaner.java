package io.riparium.sql.runtime.query;

import io.riparium.sql.runtime.cluster.KafkaCluster;
import io.riparium.sql.runtime.command.CommandLog;
import io.riparium.sql.runtime.common.ServerException;
import io.riparium.sql.runtime.common.Threads;
import io.riparium.sql.runtime.config.ServerConfig;
import io.riparium.sql.runtime.config.StateDirectory;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the internal topics, groups and local state of queries that have ended. It finds them by listing
 * what exists, so it also cleans up after a crash. Thread-safe.
 */
public final class QueryCleaner {
    private static final Logger LOG = LoggerFactory.getLogger(QueryCleaner.class);
    private static final long RETRY_SECONDS = 3;
    private static final long PERIOD_SECONDS = 300;

    private final ServerConfig config;
    private final KafkaCluster cluster;
    private final StateDirectory directory;
    private final CommandLog commands;
    private final Set<String> running = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService executor = Threads.serialExecutor("sql-cleaner");
    private Future<?> nextSweep = CompletableFuture.completedFuture(null);

    public QueryCleaner(ServerConfig config, KafkaCluster cluster, StateDirectory directory,
            CommandLog commands) {
        this.config = config;
        this.cluster = cluster;
        this.directory = directory;
        this.commands = commands;
    }

    /** Sweeps now, and from then on periodically. All surviving queries must have been retained. */
    public void sweep() {
        executor.execute(() -> sweepAndSchedule(RETRY_SECONDS));
    }

    /** Completes after the sweeps that are due. */
    public CompletableFuture<Void> idle() {
        return CompletableFuture.runAsync(() -> {}, executor);
    }

    /** Protects an application. It must be called before the application creates anything. */
    void retain(String applicationId) {
        running.add(applicationId);
    }

    void release(String applicationId) {
        running.remove(applicationId);
        sweep();
    }

    private void sweepAndSchedule(long retrySeconds) {
        boolean complete = false;
        try {
            directory.delete(name -> name.startsWith(config.prefix()) && !running.contains(name));
            complete = deleteOrphans();
        } catch (RuntimeException e) {
            LOG.warn("Cannot delete the resources of ended queries yet. {}", ServerException.describe(e));
        }

        long delay = complete ? PERIOD_SECONDS : Math.min(retrySeconds, PERIOD_SECONDS);
        nextSweep.cancel(false);
        nextSweep = executor.schedule(() -> sweepAndSchedule(2 * delay), delay, TimeUnit.SECONDS);
    }

    /** Returns false if an orphan's group still has members, which could create its topics again. */
    private boolean deleteOrphans() {
        Map<String, List<String>> topics =
                cluster.topics().names().stream().filter(name -> name.startsWith(config.prefix()))
                        .collect(Collectors.groupingBy(OrphanPolicy::applicationOf));
        Map<String, Boolean> hasMembers = cluster.groups().list();
        topics.keySet().forEach(application -> hasMembers.putIfAbsent(application, false));

        Set<String> terminated =
                commands.terminatedQueries().stream().map(config::applicationId).collect(Collectors.toSet());
        OrphanPolicy policy = new OrphanPolicy(config.prefix(), directory.serverId(), terminated,
                System.currentTimeMillis());
        List<String> orphans = hasMembers.keySet().stream()
                .filter(id -> !running.contains(id) && policy.isOrphan(id, hasMembers.get(id))).toList();

        orphans.stream().filter(id -> !hasMembers.get(id))
                .forEach(id -> cluster.topics().delete(topics.getOrDefault(id, List.of())));
        orphans.stream().filter(id -> !hasMembers.get(id)).forEach(cluster.groups()::delete);
        return orphans.stream().noneMatch(hasMembers::get);
    }
}
