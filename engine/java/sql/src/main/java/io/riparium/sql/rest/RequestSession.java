package io.riparium.sql.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.riparium.sql.runtime.SqlEngine;
import io.riparium.sql.runtime.common.Json;
import io.riparium.sql.runtime.common.ServerException;
import io.riparium.sql.runtime.config.PropertyPolicy;
import io.riparium.sql.syntax.Name;
import io.riparium.sql.syntax.ParsedStatement;
import io.riparium.sql.syntax.Parser;
import io.riparium.sql.syntax.Script;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.syntax.SqlFormatter;
import io.riparium.sql.syntax.Statement;
import io.riparium.sql.syntax.StatementText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The statements, properties and variables of one request. SET and DEFINE last until its end. One thread
 * only.
 */
final class RequestSession {
    private static final int MAX_ENTRIES = 200;
    private static final int MAX_VALUE_LENGTH = 16 << 10;

    private final SqlEngine engine;
    private final List<StatementText> statements;
    private final Map<String, String> overrides = new TreeMap<>();
    private final Map<String, String> variables = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    /** Accepts the member names of all endpoints, and waits for the request's commandSequenceNumber. */
    RequestSession(SqlEngine engine, JsonNode request) {
        this.engine = engine;
        statements = Script.split(Json.text(request, request.has("sql") ? "sql" : "ksql"));
        Json.textMap(request, "streamsProperties").forEach(this::setProperty);
        Json.textMap(request, "properties").forEach(this::setProperty);
        Json.textMap(request, "sessionVariables").forEach((name, value) -> update(variables, name, value));
        engine.commands().awaitOffset(request.path("commandSequenceNumber").asLong(-1));
    }

    List<StatementText> statements() {
        return statements;
    }

    Map<String, String> properties() {
        return engine.context().config().statementProperties(overrides);
    }

    Map<String, String> overrides() {
        return overrides;
    }

    Map<String, String> variables() {
        return variables;
    }

    ParsedStatement parse(StatementText text) {
        ParsedStatement parsed = Parser.parse(text, variables, engine.catalog().types());
        List<String> warnings = new ArrayList<>(parsed.warnings());
        warnings.addAll(PropertyPolicy.noEffectWarnings(overrides.keySet()));
        return new ParsedStatement(parsed.statement(), parsed.position(), warnings);
    }

    /** Runs SET, UNSET, DEFINE or UNDEFINE. Returns false for other statements. */
    boolean apply(Statement statement) {
        if (statement instanceof Statement.SetProperty set) {
            try {
                requireCorrectSpelling(set.name());
                setProperty(set.name().value(), set.value());
            } catch (ServerException e) {
                throw new SqlException(set.name().position(), e.getMessage());
            }
            return true;
        }

        if (statement instanceof Statement.Define define) {
            update(variables, define.name().value(), define.value());
            return true;
        }
        return false;
    }

    private void setProperty(String name, String value) {
        String canonical = PropertyPolicy.canonicalName(name);
        if (value != null) {
            engine.context().config().requireOverridable(canonical, value);
        }
        update(overrides, canonical,
                value == null ? null : PropertyPolicy.validate(Map.of(name, value)).get(canonical));
    }

    private static void update(Map<String, String> entries, String name, String valueOrNull) {
        entries.compute(name, (key, previous) -> valueOrNull);
        if (entries.size() > MAX_ENTRIES || valueOrNull != null && valueOrNull.length() > MAX_VALUE_LENGTH) {
            throw ServerException.badRequest(
                    "A request may have at most " + MAX_ENTRIES + " properties and as many variables, "
                            + "each of at most " + MAX_VALUE_LENGTH + " characters.");
        }
    }

    private static void requireCorrectSpelling(Name property) {
        String correct = PropertyPolicy.correctSpelling(property.value());
        if (correct != null) {
            String quoted = SqlFormatter.string(correct);
            throw new SqlException(property.position(), "Unknown property. Did you mean " + quoted + "?",
                    property.position().replacedBy(quoted));
        }
    }
}
