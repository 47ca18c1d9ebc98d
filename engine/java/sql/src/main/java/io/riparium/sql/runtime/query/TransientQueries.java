package io.riparium.sql.runtime.query;

import io.riparium.sql.catalog.Source;
import io.riparium.sql.plan.Planner;
import io.riparium.sql.plan.PullPlan;
import io.riparium.sql.plan.QueryPlan;
import io.riparium.sql.runtime.cluster.TopicScanner;
import io.riparium.sql.runtime.command.QueryDefinition;
import io.riparium.sql.runtime.command.ServiceState;
import io.riparium.sql.runtime.common.ConcurrencyLimit;
import io.riparium.sql.runtime.common.ServerException;
import io.riparium.sql.runtime.common.Threads;
import io.riparium.sql.runtime.config.PropertyPolicy;
import io.riparium.sql.runtime.config.ServerConfig;
import io.riparium.sql.syntax.Spelling;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.syntax.Statement;
import io.riparium.sql.topology.DropReason;
import io.riparium.sql.topology.QueryDiagnostics;
import io.riparium.sql.topology.StreamReader;
import io.riparium.sql.types.Column;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/** Runs push queries, pull queries and PRINT, each on the thread of its request. Thread-safe. */
public final class TransientQueries {
    private static final int MAX_TABLE_PULLS = 64;

    private final QueryContext context;
    private final PersistentQueries persistent;
    private final ConcurrencyLimit consumers;
    private final ConcurrencyLimit tablePulls = new ConcurrencyLimit(MAX_TABLE_PULLS, "pull queries");
    /** A separate limit, so that two busy servers do not wait for each other. */
    private final ConcurrencyLimit forwardedPulls =
            new ConcurrencyLimit(MAX_TABLE_PULLS, "forwarded pull queries");
    private final Map<String, QueryOutput> outputs = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<QueryOutput, RunningQuery> pushQueries = new ConcurrentHashMap<>();
    private final AtomicLong lastPushMs = new AtomicLong();
    private final AtomicLong lastNumber = new AtomicLong();

    public TransientQueries(QueryContext context, PersistentQueries persistent) {
        this.context = context;
        this.persistent = persistent;
        consumers = new ConcurrencyLimit(context.config().number(ServerConfig.MAX_PUSH_QUERIES),
                "push queries and topic scans (" + ServerConfig.MAX_PUSH_QUERIES + ")");
    }

    public void push(QueryRequest request, QueryPlan plan) {
        long startMs = lastPushMs.updateAndGet(last -> Math.max(last + 1, System.currentTimeMillis()));
        String id = OrphanPolicy.pushQueryId(context.streams().serverId(), startMs);
        QueryOutput output = output(request, id, plan.columns(), plan.limit());

        run(consumers, output, () -> {
            QueryDefinition definition =
                    new QueryDefinition(id, request.parsed().text(), plan, request.properties(),
                            context.startOffsets(plan, request.properties()), Planner.VERSION);
            PushQuery query =
                    new PushQuery(definition,
                            new StreamsApplication(context, context.config().prefix() + id, definition));
            pushQueries.put(output, query);
            query.run(context, output);
        });
    }

    public void pull(QueryRequest request, PullPlan plan) {
        QueryOutput output =
                output(request, "pull_" + lastNumber.incrementAndGet(), plan.columns(), plan.limit());
        if (plan.queryId() == null) {
            run(consumers, output, () -> readStream(request, plan, output));
            return;
        }

        String scans = context.config().with(request.properties()).get(ServerConfig.TABLE_SCANS);
        if (plan.keys() == null && !Boolean.parseBoolean(scans)) {
            throw new SqlException(request.parsed().position(),
                    "Table scans are off. Compare the key in WHERE, or turn on " + ServerConfig.TABLE_SCANS
                            + " for the server.");
        }

        run(tablePulls, output, () -> {
            tablePull(plan, output).readAll(request.parsed().text());
            finish(output);
        });
    }

    /** Reads one partition of a table for another server. */
    public void pullPartition(QueryRequest request, PullPlan plan, int partition) {
        QueryOutput output =
                output(request, "pull_" + lastNumber.incrementAndGet(), plan.columns(), plan.limit());
        run(forwardedPulls, output, () -> {
            tablePull(plan, output).readLocal(partition);
            finish(output);
        });
    }

    public void print(QueryRequest request, Statement.Print print) {
        String topic = print.topic().value();
        if (context.cluster().topics().find(topic).isEmpty()) {
            throw Spelling.unknown("topic", print.topic(), context.cluster().topics().names(),
                    "See SHOW TOPICS.");
        }

        QueryOutput output =
                output(request, "print_" + lastNumber.incrementAndGet(), TopicPrinter.COLUMNS, print.limit());
        TopicPrinter printer = new TopicPrinter(context.serdes(), print);

        run(consumers, output, () -> {
            try (TopicScanner scanner =
                    new TopicScanner(context.cluster(), topic, output.queryId(), request.properties())) {
                if (!print.fromBeginning()
                        && !"earliest".equals(request.properties().get(PropertyPolicy.OFFSET_RESET))) {
                    scanner.seekBeforeEnd(0);
                }

                output.open();
                scanner.follow(output::isDone,
                        record -> printer.print(record).ifPresent(row -> output.emit(row, false)));
                output.awaitEnd();
            }
        });
    }

    public List<RunningQuery> pushQueries() {
        return pushQueries.entrySet().stream().filter(entry -> !entry.getKey().isDone())
                .map(Map.Entry::getValue)
                .sorted(Comparator.comparing(query -> query.definition().id())).toList();
    }

    /** Returns false if no such query runs on this server. */
    public synchronized boolean terminate(String id) {
        QueryOutput output = outputs.get(id);
        if (output != null) {
            output.complete();
        }
        return output != null;
    }

    /** Ends the push queries whose stream or table has been dropped. */
    public void reconcile(ServiceState state) {
        pushQueries.forEach((output, query) -> query.definition().plan().sources().stream().map(Source::name)
                .filter(name -> !state.catalog().sources().containsKey(name))
                .forEach(name -> output.fail(
                        ServerException.badStatement("The query ended because " + name + " was dropped."))));
    }

    /** Fails all queries, and waits for them to stop. */
    public synchronized void close(Duration timeout) {
        outputs.values().forEach(
                output -> output.fail(ServerException.unavailable("The server is stopping. Try again.")));
        Threads.await(this, outputs::isEmpty, timeout);
    }

    private void readStream(QueryRequest request, PullPlan plan, QueryOutput output) {
        String topic = plan.source().topic().name();
        QueryDiagnostics diagnostics = context.log().diagnostics(output.queryId(), List.of(topic));
        StreamReader reader = new StreamReader(plan, context.serdes(), diagnostics);

        try (TopicScanner scanner =
                new TopicScanner(context.cluster(), topic, output.queryId(), request.properties())) {
            output.open();
            scanner.readToEnd(output::isDone, record -> reader.read(record, row -> output.emit(row, false)));
            output.complete(skippedRecords(diagnostics));
            output.awaitEnd();
        }
    }

    /** A pull query cannot be diagnosed after its end, so its last message reports what it could not read. */
    private static String skippedRecords(QueryDiagnostics diagnostics) {
        return diagnostics.drops().stream()
                .filter(drop -> drop.reason() == DropReason.UNREADABLE_RECORD
                        || drop.reason() == DropReason.INVALID_TIMESTAMP)
                .map(drop -> "Records skipped as " + drop.reason() + ": " + drop.count() + ". Example: "
                        + drop.example())
                .collect(Collectors.joining("\n"));
    }

    private TablePull tablePull(PullPlan plan, QueryOutput output) {
        RunningQuery query = Optional.ofNullable(plan.queryId()).flatMap(persistent::find)
                .orElseThrow(() -> ServerException
                        .badStatement("No query maintains " + plan.source().name() + "."));
        return new TablePull(context, query, plan, output);
    }

    private static QueryOutput output(QueryRequest request, String id, List<Column> columns, Long limit) {
        return new QueryOutput(request.sink(),
                new ResultSink.Header(id, columns, request.parsed().warnings()), limit);
    }

    private static void finish(QueryOutput output) {
        output.complete();
        output.awaitEnd();
    }

    private void run(ConcurrencyLimit limit, QueryOutput output, Runnable query) {
        synchronized (this) {
            outputs.put(output.queryId(), output);
        }
        try {
            limit.run(query);
        } finally {
            synchronized (this) {
                outputs.remove(output.queryId());
                pushQueries.remove(output);
                notifyAll();
            }
        }
    }
}
