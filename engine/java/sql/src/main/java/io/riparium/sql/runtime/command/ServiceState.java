package io.riparium.sql.runtime.command;

import io.riparium.sql.catalog.Catalog;
import io.riparium.sql.plan.CatalogChange;
import io.riparium.sql.plan.ClusterFacts;
import io.riparium.sql.plan.Planner;
import io.riparium.sql.plan.QueryPlan;
import io.riparium.sql.syntax.Name;
import io.riparium.sql.syntax.ParsedStatement;
import io.riparium.sql.syntax.Spelling;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.syntax.Statement;
import java.util.Collections;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * What the commands so far have defined. Immutable and pure, so validation and replay give the same result.
 */
public record ServiceState(Catalog catalog, Map<String, QueryDefinition> queries, Set<String> paused) {
    public static final ServiceState EMPTY = new ServiceState(Catalog.EMPTY, Map.of(), Set.of());
    /** The ID becomes a part of folder and topic names. */
    private static final Pattern QUERY_ID = Pattern.compile("[\\w.-]+");

    /**
     * The result of a statement. The change is null for TERMINATE, PAUSE and RESUME, and the query if none
     * starts.
     */
    public record Transition(ServiceState state, String message, CatalogChange change,
            QueryDefinition started) {}

    /**
     * Throws SqlException if the statement is rejected. A statement without an effect keeps this instance.
     */
    public Transition apply(ParsedStatement parsed, Map<String, String> properties, ClusterFacts facts,
            long queryNumber, int planVersion,
            Function<QueryPlan, Map<TopicPartition, OffsetAndMetadata>> startOffsets) {
        if (parsed.statement() instanceof Statement.ControlQuery control) {
            return control(control);
        }
        CatalogChange change =
                new Planner(catalog, properties, parsed, planVersion).change(facts, queryNumber);
        if (change.catalog() == catalog) {
            return new Transition(this, change.message(), change, null);
        }

        Map<String, QueryDefinition> next = new TreeMap<>(queries);
        String id = change.startQueryId();
        QueryDefinition started = null;
        if (id != null) {
            if (!QUERY_ID.matcher(id).matches()) {
                throw new SqlException(parsed.position(),
                        "Use only letters, digits, '.', '_' and '-' in the name.");
            }

            // A replaced query continues where it was.
            QueryDefinition replaced = queries.get(id);
            started = new QueryDefinition(id, parsed.text(), change.query(), properties,
                    replaced == null ? startOffsets.apply(change.query()) : replaced.startOffsets(),
                    replaced == null ? planVersion : replaced.stateVersion());
            next.put(id, started);
        }

        return new Transition(retaining(change.catalog(), next, paused), change.message(), change, started);
    }

    /** Resolves an ID. The parser makes unquoted IDs upper case, so another case also matches. */
    private String queryId(Name name) {
        return queries.keySet().stream().filter(name.value()::equalsIgnoreCase).findFirst()
                .orElseThrow(() -> Spelling.unknown("query", name, queries.keySet(), "See SHOW QUERIES."));
    }

    private Transition control(Statement.ControlQuery control) {
        Set<String> ids = control.queryId() == null ? queries.keySet() : Set.of(queryId(control.queryId()));
        Catalog nextCatalog = catalog;
        Set<String> nextPaused = new HashSet<>(paused);
        for (String id : ids) {
            switch (control.action()) {
                case PAUSE -> nextPaused.add(id);
                case RESUME -> nextPaused.remove(id);
                case TERMINATE -> {
                    if (queries.get(id).plan().sink() != null) {
                        nextCatalog = nextCatalog.withoutQuery(id);
                    } else if (control.queryId() != null) {
                        throw new SqlException(control.queryId().position(),
                                "This query serves a SOURCE table. Drop the table.");
                    }
                }
            }
        }

        String message = (control.queryId() == null ? "Queries " : "Query ")
                + control.action().name().toLowerCase(Locale.ROOT) + "d.";
        return new Transition(retaining(nextCatalog, queries, nextPaused), message, null, null);
    }

    private static ServiceState retaining(Catalog catalog, Map<String, QueryDefinition> queries,
            Set<String> paused) {
        Map<String, QueryDefinition> surviving = new TreeMap<>(queries);
        surviving.keySet().retainAll(catalog.queries().keySet());
        return new ServiceState(catalog, Collections.unmodifiableMap(surviving),
                paused.stream().filter(surviving::containsKey).collect(Collectors.toUnmodifiableSet()));
    }
}
