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
        UNKNOWN, RIPARIUM, EARLIER_BUILD, KSQLDB
    }

    /** What became of a record. The query ID is null unless it started a query. */
    public record Outcome(long offset, String commandId, Status status, String message, String queryId) {}

    private final TreeMap<Long, Outcome> outcomes = new TreeMap<>();
    private final Set<String> terminated = new HashSet<>();
    private volatile ServiceState state = ServiceState.EMPTY;
    private Owner owner = Owner.UNKNOWN;
    private long lastAcceptedOffset = -1;

    /** Takes any record, in the order of the offsets. The key and the value may be null. */
    public synchronized void apply(long offset, byte[] key, byte[] value) {
        String commandId = key == null ? "" : shorten(new String(key, StandardCharsets.UTF_8));
        try {
            outcomes.put(offset, execute(offset, commandId, decode(value)));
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

    private Command decode(byte[] value) {
        JsonNode json = Json.parseObject(value == null ? new byte[0] : value);
        if (owner == Owner.UNKNOWN && json.has("statement")) {
            owner = Command.writerOf(json);
        }
        return Command.decode(json);
    }

    private Outcome execute(long offset, String commandId, Command command) {
        if (command.validatedAt() > offset) {
            throw ServerException.badRequest("The command was validated against another command topic.");
        }
        if (command.validatedAt() <= lastAcceptedOffset) {
            return new Outcome(offset, commandId, Status.CONFLICT, "Another statement came first.", null);
        }

        // This precedes planning, so that servers of different versions agree on conflicts.
        lastAcceptedOffset = offset;
        if (command.planVersion() != Planner.VERSION) {
            throw ServerException.badRequest("The command has plan version " + command.planVersion()
                    + ", but this server reads only version " + Planner.VERSION
                    + ". Run the same Riparium on all servers.");
        }

        ServiceState.Transition transition = state.apply(
                Parser.parse(command.statement(), state.catalog().types()),
                PropertyPolicy.validate(command.properties()), RecordedFacts.replaying(command.facts()),
                command.validatedAt(), plan -> command.startOffsets());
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
