package io.riparium.sql.runtime;

import io.riparium.sql.catalog.Source;
import io.riparium.sql.catalog.Topic;
import io.riparium.sql.plan.CatalogChange;
import io.riparium.sql.plan.Planner;
import io.riparium.sql.plan.RecordedFacts;
import io.riparium.sql.runtime.cluster.Topics;
import io.riparium.sql.runtime.command.Command;
import io.riparium.sql.runtime.command.CommandLog;
import io.riparium.sql.runtime.command.CommandTopic;
import io.riparium.sql.runtime.command.QueryDefinition;
import io.riparium.sql.runtime.command.ServiceState;
import io.riparium.sql.runtime.common.ServerException;
import io.riparium.sql.runtime.common.Threads;
import io.riparium.sql.runtime.config.ServerConfig;
import io.riparium.sql.runtime.query.PersistentQueries;
import io.riparium.sql.runtime.query.QueryContext;
import io.riparium.sql.syntax.Name;
import io.riparium.sql.syntax.ParsedStatement;
import io.riparium.sql.syntax.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.TopicConfig;

/**
 * Validates a statement and appends it to the command topic. Only this server does its side effects.
 * Thread-safe.
 */
final class CommandWriter {
    private static final Duration CONFLICT_TIMEOUT = Duration.ofSeconds(60);

    private final QueryContext context;
    private final CommandTopic commands;
    private final PersistentQueries queries;

    CommandWriter(QueryContext context, CommandTopic commands, PersistentQueries queries) {
        this.context = context;
        this.commands = commands;
        this.queries = queries;
    }

    synchronized CommandLog.Outcome execute(ParsedStatement parsed, Map<String, String> properties) {
        long start = System.nanoTime();
        CommandLog.Outcome outcome;
        do {
            outcome = attempt(parsed, properties);
        } while (outcome.status() == CommandLog.Status.CONFLICT
                && System.nanoTime() - start < CONFLICT_TIMEOUT.toNanos());

        if (outcome.status() != CommandLog.Status.SUCCESS) {
            throw ServerException.unavailable("The statement had no effect. " + outcome.message());
        }
        return outcome;
    }

    private CommandLog.Outcome attempt(ParsedStatement parsed, Map<String, String> properties) {
        CommandTopic.Snapshot before = commands.catchUp();
        commands.problem().ifPresent(problem -> {
            throw ServerException.badStatement(problem);
        });

        RecordedFacts facts = RecordedFacts.recording(context.facts());
        ServiceState.Transition transition =
                before.state().apply(parsed, properties, facts, before.position(), Planner.VERSION,
                        plan -> Map.of());
        String commandId = commandId(parsed.statement());
        if (transition.state() == before.state()) {
            return new CommandLog.Outcome(before.position() - 1, commandId, CommandLog.Status.SUCCESS,
                    transition.message(), null);
        }

        prepare(before.state(), transition);
        QueryDefinition started = transition.started();
        CommandLog.Outcome outcome = commands.append(commandId,
                new Command(Planner.VERSION, before.position(), parsed.text(),
                        properties, facts.toMap(),
                        started == null ? Map.of() : context.startOffsets(started.plan(), properties)));

        if (outcome.status() == CommandLog.Status.SUCCESS) {
            before.state().queries().keySet().stream()
                    .filter(id -> before.state().queries().get(id) != transition.state().queries().get(id))
                    .forEach(id -> Threads.await(queries.stopped(id)));
            if (transition.change() != null && transition.change().deleteTopic()) {
                deleteTopic(transition.change().dropped());
            }
        }

        return outcome;
    }

    /** Does what must succeed before the command exists. */
    private void prepare(ServiceState before, ServiceState.Transition transition) {
        int limit = context.config().number(ServerConfig.MAX_PERSISTENT_QUERIES);
        if (transition.state().queries().size() > Math.max(limit, before.queries().size())) {
            throw ServerException
                    .badStatement("The service has reached its limit of " + limit + " persistent queries ("
                            + ServerConfig.MAX_PERSISTENT_QUERIES + "). Terminate one first.");
        }

        QueryDefinition started = transition.started();
        Source sink = started == null ? null : started.plan().sink();
        if (sink != null) {
            // These throw for a deleted source topic, and for properties that contradict each other.
            started.sourceTopics().forEach(context.cluster().topics()::partitions);
            context.describeTopology(started.plan(), started.properties(), started.stateVersion(), false);
        }

        CatalogChange change = transition.change();
        if (change != null && change.created() != null) {
            createTopic(change.created(), sink != null);
        }
    }

    private void createTopic(Source source, boolean sink) {
        Topic topic = source.topic();
        context.serdes().register(topic.name(), true, source.encoding().key(), source.schema().key(), sink);
        context.serdes().register(topic.name(), false, source.encoding().value(), source.schema().value(),
                sink);

        Map<String, String> config = new HashMap<>(context.streams().topicConfig());
        config.put(TopicConfig.CLEANUP_POLICY_CONFIG, source.cleanupPolicy());
        if (topic.retentionMs() != null) {
            config.put(TopicConfig.RETENTION_MS_CONFIG, topic.retentionMs().toString());
        }

        Topics topics = context.cluster().topics();
        int replicas =
                topic.replicas() > 0 ? Math.min(topic.replicas(), Short.MAX_VALUE) : topics.defaultReplicas();
        topics.createIfMissing(
                new NewTopic(topic.name(), topic.partitions(), (short) replicas).configs(config));
    }

    private void deleteTopic(Source source) {
        String topic = source.topic().name();
        try {
            context.cluster().deleteTopic(topic);
            context.serdes().deleteSubject(topic, true, source.encoding().key());
            context.serdes().deleteSubject(topic, false, source.encoding().value());
        } catch (RuntimeException e) {
            throw ServerException.badStatement(
                    source.name() + " was dropped, but its topic '" + topic + "' or its schemas "
                            + "remain. Delete them yourself. " + ServerException.describe(e));
        }
    }

    /** Returns an ID of the form TYPE/ENTITY/ACTION, for GET /status. */
    static String commandId(Statement statement) {
        if (statement instanceof Statement.CreateSource create) {
            return commandId(create.kind(), create.name(), "create");
        } else if (statement instanceof Statement.CreateAsSelect create) {
            return commandId(create.kind(), create.name(), "create");
        } else if (statement instanceof Statement.DropSource drop) {
            return commandId(drop.kind(), drop.name(), "drop");
        } else if (statement instanceof Statement.AlterSource alter) {
            return commandId(alter.kind(), alter.name(), "alter");
        } else if (statement instanceof Statement.InsertSelect insert) {
            return "stream/`" + insert.target() + "`/insert";
        } else if (statement instanceof Statement.CreateType create) {
            return "type/" + create.name() + "/create";
        } else if (statement instanceof Statement.DropType drop) {
            return "type/" + drop.name() + "/drop";
        }

        Statement.ControlQuery control = (Statement.ControlQuery) statement;
        return control.action().name().toLowerCase(Locale.ROOT) + "/"
                + Objects.toString(control.queryId(), "ALL") + "/execute";
    }

    private static String commandId(Statement.SourceKind kind, Name name, String action) {
        return (kind.table() ? "table/`" : "stream/`") + name + "`/" + action;
    }
}
