package io.riparium.sql.runtime;

import io.riparium.sql.catalog.Catalog;
import io.riparium.sql.catalog.Source;
import io.riparium.sql.format.SerdeFactory;
import io.riparium.sql.plan.InsertedRow;
import io.riparium.sql.plan.Planner;
import io.riparium.sql.runtime.cluster.KafkaCluster;
import io.riparium.sql.runtime.command.CommandLog;
import io.riparium.sql.runtime.command.CommandTopic;
import io.riparium.sql.runtime.common.ServerException;
import io.riparium.sql.runtime.common.Threads;
import io.riparium.sql.runtime.config.ServerConfig;
import io.riparium.sql.runtime.config.StateDirectory;
import io.riparium.sql.runtime.config.StreamsProperties;
import io.riparium.sql.runtime.query.PersistentQueries;
import io.riparium.sql.runtime.query.ProcessingLog;
import io.riparium.sql.runtime.query.QueryCleaner;
import io.riparium.sql.runtime.query.QueryContext;
import io.riparium.sql.runtime.query.QueryRequest;
import io.riparium.sql.runtime.query.RunningQuery;
import io.riparium.sql.runtime.query.TransientQueries;
import io.riparium.sql.syntax.ParsedStatement;
import io.riparium.sql.syntax.Parser;
import io.riparium.sql.syntax.Query;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.syntax.Statement;
import io.riparium.sql.topology.SourceCodec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.streams.state.HostInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the command topic with the queries of this server. Thread-safe; the methods block. */
public final class SqlEngine {
    private static final Logger LOG = LoggerFactory.getLogger(SqlEngine.class);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(8);

    private final String clusterId;
    private final CommandTopic commands;
    private final QueryContext context;
    private final CrashCounter crashes;
    private final PersistentQueries persistentQueries;
    private final TransientQueries transientQueries;
    private final CommandWriter writer;

    /**
     * Waits for the cluster and replays the command topic. The address is asked for last, as binding runs in
     * parallel.
     */
    public SqlEngine(ServerConfig config, StateDirectory directory, Supplier<HostInfo> address) {
        KafkaCluster cluster = new KafkaCluster(config);
        clusterId = whenReachable(() -> cluster.id(CONNECT_TIMEOUT));
        int replicas = whenReachable(cluster::internalReplicas);

        CommandTopic topic = new CommandTopic(config, cluster);
        topic.replay(whenReachable(() -> {
            topic.createIfMissing(replicas);
            topic.deleteEarlierGroups(config.applicationId(""));
            return topic.endOffset();
        }));
        topic.problem().ifPresent(LOG::warn);
        commands = topic;

        Map<String, String> topicConfig =
                whenReachable(() -> cluster.topics().outputConfig(config.prefix() + "dry_run"));
        StreamsProperties streams =
                new StreamsProperties(config, directory.serverId(), address.get(), replicas, topicConfig);
        context = new QueryContext(cluster, new SerdeFactory(config.with(Map.of())), streams,
                new QueryCleaner(config, cluster, directory, commands.log()),
                new ProcessingLog(cluster, streams));

        crashes = new CrashCounter(config.stateDirectory());
        persistentQueries = new PersistentQueries(context, crashes.recordStart());
        transientQueries = new TransientQueries(context, persistentQueries);
        writer = new CommandWriter(context, commands, persistentQueries);
    }

    /** Starts the queries that have survived the replay, in the background. */
    public void start() {
        commands.subscribe(state -> {
            persistentQueries.reconcile(state);
            transientQueries.reconcile(state);
        });
        context.cleaner().sweep();
        context.config().noEffectWarnings().forEach(LOG::warn);
        declareProcessingLog();
    }

    /**
     * The stream is an ordinary command, so that all servers agree on it and an older stream of that name
     * stays.
     */
    private void declareProcessingLog() {
        try {
            String statement = context.log().prepare();
            if (statement != null) {
                writer.execute(Parser.parse(statement, Map.of()), Map.of());
            }
        } catch (RuntimeException e) {
            LOG.warn("Cannot create the processing log. {}", ServerException.describe(e));
        }
    }

    /**
     * Stops all queries. It gives up after a few seconds, which loses nothing: uncommitted input is read
     * again.
     */
    public void stop() {
        crashes.reset();
        CompletableFuture<Void> transients =
                CompletableFuture.runAsync(() -> transientQueries.close(STOP_TIMEOUT));
        CompletableFuture
                .allOf(persistentQueries.close(), transients.thenCompose(ignored -> context.cleaner().idle()))
                .completeOnTimeout(null, STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).join();
    }

    public String clusterId() {
        return clusterId;
    }

    public QueryContext context() {
        return context;
    }

    public CommandTopic commands() {
        return commands;
    }

    public Catalog catalog() {
        commands.requireReadable();
        return commands.state().catalog();
    }

    public PersistentQueries persistentQueries() {
        return persistentQueries;
    }

    public TransientQueries transientQueries() {
        return transientQueries;
    }

    /** The persistent queries, and this server's push queries. */
    public List<RunningQuery> queries() {
        return Stream.concat(persistentQueries.all().stream(), transientQueries.pushQueries().stream())
                .toList();
    }

    public Optional<RunningQuery> findQuery(String id) {
        return queries().stream().filter(query -> query.definition().id().equalsIgnoreCase(id)).findFirst();
    }

    /** Runs a statement that changes the catalog or controls a query. */
    public CommandLog.Outcome change(ParsedStatement parsed, Map<String, String> properties) {
        if (parsed.statement() instanceof Statement.ControlQuery control
                && control.action() == Statement.QueryAction.TERMINATE
                && control.queryId() != null && transientQueries.terminate(control.queryId().value())) {
            return new CommandLog.Outcome(-1, CommandWriter.commandId(control), CommandLog.Status.SUCCESS,
                    "Query terminated.", null);
        }
        return writer.execute(parsed, properties);
    }

    /** Runs a SELECT or PRINT to its end. */
    public void query(QueryRequest request) {
        ParsedStatement parsed = request.parsed();
        if (parsed.statement() instanceof Statement.Print print) {
            transientQueries.print(request, print);
        } else if (parsed.statement() instanceof Query query) {
            if (query.emit() == null) {
                transientQueries.pull(request,
                        plan(parsed, request.properties(), planner -> planner.pull(query)));
            } else {
                transientQueries.push(request,
                        plan(parsed, request.properties(), planner -> planner.push(query, context.facts())));
            }
        } else {
            throw new SqlException(parsed.position(),
                    "This endpoint runs only SELECT and PRINT. Send the statement to /ksql.");
        }
    }

    public <T> T plan(ParsedStatement parsed, Map<String, String> properties, Function<Planner, T> step) {
        return withCatalog(catalog -> step.apply(new Planner(catalog, properties, parsed)));
    }

    /**
     * Repeats a rejected step if this server was behind, because another server may just have created the
     * name.
     */
    public <T> T withCatalog(Function<Catalog, T> step) {
        Catalog catalog = catalog();
        try {
            return step.apply(catalog);
        } catch (SqlException | ServerException e) {
            Catalog latest = commands.catchUp().state().catalog();
            if (latest == catalog) {
                throw e;
            }

            return step.apply(latest);
        }
    }

    /**
     * Returns a function that sends rows to the source's topic. Its futures complete when the rows are
     * durable.
     */
    public Function<InsertedRow, Future<?>> inserter(Source target) {
        context.cluster().prepareToWrite(target.topic().name());
        SourceCodec codec = new SourceCodec(target, context.serdes());
        return row -> context.cluster().send(codec.encode(row));
    }

    private static <T> T whenReachable(Supplier<T> request) {
        while (true) {
            try {
                return request.get();
            } catch (RetriableException | InvalidReplicationFactorException | ServerException e) {
                LOG.warn("Waiting for the Kafka cluster. {}", ServerException.describe(e));
                Threads.sleep(Duration.ofSeconds(1));
            }
        }
    }
}
