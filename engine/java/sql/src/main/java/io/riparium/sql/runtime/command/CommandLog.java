package io.riparium.sql.runtime.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.riparium.sql.plan.Planner;
import io.riparium.sql.plan.RecordedFacts;
import io.riparium.sql.runtime.common.Json;
import io.riparium.sql.runtime.common.ServerException;
import io.riparium.sql.runtime.config.PropertyPolicy;
import io.riparium.sql.syntax.Parser;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the records of the command topic, without I/O. A command takes effect only if its writer had seen
 * all earlier commands that took effect. Of two concurrent commands, all servers therefore apply the first.
 * Thread-safe.
 *
 * <p>The log ends at a command whose version it cannot read. That command may have replaced or ended any
 * query, so from then on the state is empty. No query counts as terminated by that, so all keep their data.
 */
public final class CommandLog {
    private static final Logger LOG = LoggerFactory.getLogger(CommandLog.class);
    private static final int MAX_OUTCOMES = 10_000;
    private static final int MAX_TEXT_LENGTH = 500;

    /** After a CONFLICT, the writer validates its statement again. */
    public enum Status {
        SUCCESS, ERROR, CONFLICT
    }

    /** Which product wrote the first command. */
    public enum Owner {
        UNKNOWN, RIPARIUM, KSQLDB
    }

    /** What became of a record. The query ID is null unless it started a query. */
    public record Outcome(long offset, String commandId, Status status, String message, String queryId) {}

    private final TreeMap<Long, Outcome> outcomes = new TreeMap<>();
    private final Set<String> terminated = new HashSet<>();
    private volatile ServiceState state = ServiceState.EMPTY;
    private Owner owner = Owner.UNKNOWN;
    private long lastAcceptedOffset = -1;
    private volatile String versionError;

    /** Takes any record, in the order of the offsets. The key and the value may be null. */
    public synchronized void apply(long offset, byte[] key, byte[] value) {
        if (versionError != null) {
            return;
        }

        String commandId = key == null ? "" : shorten(new String(key, StandardCharsets.UTF_8));
        try {
            outcomes.put(offset, read(offset, commandId, value));
        } catch (RuntimeException | StackOverflowError e) {
            String message = shorten(ServerException.describe(e));
            LOG.warn("Skipped the record at offset {} of the command topic: {}", offset, message);
            outcomes.put(offset, new Outcome(offset, commandId, Status.ERROR, message, null));
        }

        if (outcomes.size() > MAX_OUTCOMES) {
            outcomes.pollFirstEntry();
        }
    }

    public ServiceState state() {
        return state;
    }

    /** Why the log has ended at a command of an unknown version. */
    public Optional<String> versionError() {
        return Optional.ofNullable(versionError);
    }

    public synchronized Owner owner() {
        return owner;
    }

    public synchronized Optional<Outcome> outcome(long offset) {
        return Optional.ofNullable(outcomes.get(offset));
    }

    /** Returns the last outcome for each recent command ID. */
    public synchronized Map<String, Outcome> outcomesById() {
        return outcomes.values().stream().filter(outcome -> outcome.status() != Status.CONFLICT)
                .collect(Collectors.toMap(Outcome::commandId, outcome -> outcome, (older, newer) -> newer,
                        TreeMap::new));
    }

    /**
     * The queries that a command has ended. IDs are never reused, so their resources can be deleted at any
     * time.
     */
    public synchronized Set<String> terminatedQueries() {
        return Set.copyOf(terminated);
    }

    private Outcome read(long offset, String commandId, byte[] value) {
        JsonNode json = Json.parseObject(value == null ? new byte[0] : value);
        if (owner == Owner.UNKNOWN && json.has("statement")) {
            owner = Command.writerOf(json);
        }

        if (Command.versionOf(json) > Planner.VERSION) {
            return end(offset, commandId, Command.versionOf(json), "a newer Riparium. Upgrade this one.");
        }

        Command command = Command.decode(json);
        if (command.planVersion() < Planner.OLDEST_VERSION) {
            return end(offset, commandId, command.planVersion(),
                    "a build before the first release. Choose another ksql.service.id.");
        }
        return execute(offset, commandId, command);
    }

    private Outcome end(long offset, String commandId, int version, String writerAndAdvice) {
        versionError = "No query runs, and nothing was changed, because this server reads only plan versions "
                + Planner.OLDEST_VERSION + " to " + Planner.VERSION + ". The statement at offset " + offset
                + " of the command topic has version " + version + ", from " + writerAndAdvice;
        LOG.error(versionError);
        state = ServiceState.EMPTY;
        return new Outcome(offset, commandId, Status.ERROR, versionError, null);
    }

    private Outcome execute(long offset, String commandId, Command command) {
        if (command.validatedAt() > offset) {
            throw ServerException.badRequest("The command was validated against another command topic.");
        }
        if (command.validatedAt() <= lastAcceptedOffset) {
            return new Outcome(offset, commandId, Status.CONFLICT, "Another statement came first.", null);
        }

        lastAcceptedOffset = offset;
        ServiceState.Transition transition = state.apply(
                Parser.parse(command.statement(), state.catalog().types()),
                PropertyPolicy.validate(command.properties()), RecordedFacts.replaying(command.facts()),
                command.validatedAt(), command.planVersion(), plan -> command.startOffsets());
        state.queries().keySet().stream().filter(id -> !transition.state().queries().containsKey(id))
                .forEach(terminated::add);
        state = transition.state();

        String queryId = transition.started() == null ? null : transition.started().id();
        return new Outcome(offset, commandId, Status.SUCCESS, transition.message(), queryId);
    }

    private static String shorten(String text) {
        return text.substring(0, Math.min(text.length(), MAX_TEXT_LENGTH));
    }
}
