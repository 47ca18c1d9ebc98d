package io.riparium.sql.runtime.query;

import io.riparium.sql.runtime.command.ServiceState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Makes the queries on this server match the service's state. Thread-safe, and no method blocks. */
public final class PersistentQueries {
    private final QueryContext context;
    private final Map<String, QuerySupervisor> supervisors = new TreeMap<>();
    private final Map<String, CompletableFuture<Void>> stopping = new ConcurrentHashMap<>();
    private boolean inCrashLoop;
    private boolean closed;

    /** In a crash loop, the queries of the first state start late. */
    public PersistentQueries(QueryContext context, boolean inCrashLoop) {
        this.context = context;
        this.inCrashLoop = inCrashLoop;
    }

    public synchronized void reconcile(ServiceState state) {
        if (closed) {
            return;
        }

        supervisors.keySet().stream().filter(id -> !state.queries().containsKey(id)).toList()
                .forEach(this::terminate);
        state.queries().forEach((id, query) -> {
            context.cleaner().retain(context.config().applicationId(id));
            QuerySupervisor supervisor =
                    supervisors.computeIfAbsent(id, key -> new QuerySupervisor(context, query));
            if (supervisor.definition() != query) {
                stopping.put(id, supervisor.stop());
            }
            supervisor.update(query, state.paused().contains(id), inCrashLoop);
        });

        inCrashLoop = false;
    }

    public synchronized List<RunningQuery> all() {
        return List.copyOf(supervisors.values());
    }

    public synchronized Optional<RunningQuery> find(String id) {
        return Optional.ofNullable(supervisors.get(id));
    }

    /** Completes when the old plan of a terminated or replaced query no longer writes from this server. */
    public CompletableFuture<Void> stopped(String id) {
        return stopping.getOrDefault(id, CompletableFuture.completedFuture(null));
    }

    /** Stops all queries in parallel, and keeps their state. */
    public synchronized CompletableFuture<Void> close() {
        closed = true;
        return CompletableFuture.allOf(
                supervisors.values().stream().map(QuerySupervisor::stop)
                        .toArray(CompletableFuture[]::new));
    }

    private void terminate(String id) {
        CompletableFuture<Void> stop = supervisors.remove(id).stop();
        stopping.put(id, stop);
        stop.whenComplete((result, error) -> {
            stopping.remove(id);
            context.cleaner().release(context.config().applicationId(id));
        });
    }
}
