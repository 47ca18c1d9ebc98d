package io.riparium.sql.plan;

import io.riparium.sql.catalog.Catalog;
import io.riparium.sql.catalog.PersistentQuery;
import io.riparium.sql.catalog.Source;
import io.riparium.sql.syntax.Name;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.syntax.SqlFormatter;
import io.riparium.sql.syntax.Statement.DropSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Plans DROP STREAM and DROP TABLE. */
final class DropPlanner {
    private final PlanContext context;
    private final Catalog catalog;

    DropPlanner(PlanContext context) {
        this.context = context;
        catalog = context.catalog();
    }

    CatalogChange drop(DropSource drop) {
        Name name = drop.name();
        if (drop.ifExists() && !catalog.sources().containsKey(name.value())) {
            return CatalogChange.of(catalog, name + " does not exist.");
        }

        Source source = catalog.require(name);
        SourceRules.requireKind(source, drop.kind());
        requireUnused(name);
        if (drop.deleteTopic()) {
            requireOwnTopic(source, name);
        }

        PersistentQuery own = catalog.materializer(source.name());
        Catalog rest = (own == null ? catalog : catalog.withoutQuery(own.id())).withoutSource(source.name());
        return new CatalogChange(rest, source.table() ? "Table dropped" : "Stream dropped", null, source,
                drop.deleteTopic(),
                own == null ? null : own.id(), null, null);
    }

    private void requireUnused(Name name) {
        List<String> ids = dependents(name.value()).stream().map(PersistentQuery::id).toList();
        if (!ids.isEmpty()) {
            List<String> cascade = new ArrayList<>();
            removeDependents(name.value(), new HashSet<>(), cascade);
            throw new SqlException(name.position(),
                    "Cannot drop " + name + " while queries use it: " + String.join(", ", ids)
                            + ". First run: " + String.join(" ", cascade),
                    Corrections.prepend(context.position(), String.join("\n", cascade) + "\n"));
        }
    }

    private void requireOwnTopic(Source source, Name name) {
        SourceRules.requireWritable(source, name);
        for (Source other : catalog.sources().values()) {
            if (other != source && other.topic().name().equals(source.topic().name())) {
                throw new SqlException(name.position(),
                        other.name() + " also uses the topic '" + source.topic().name()
                                + "'. Drop it first, or keep the topic.",
                        dropStatement(source));
            }
        }
    }

    /**
     * Adds the statements that remove everything derived from the source, in an order in which they succeed.
     */
    private void removeDependents(String source, Set<String> visited, List<String> statements) {
        for (PersistentQuery query : dependents(source)) {
            if (!visited.add(query.id())) {
                continue;
            }
            if (query.ownsSink()) {
                removeDependents(query.sink(), visited, statements);
                statements.add(dropStatement(catalog.sources().get(query.sink())));
            } else {
                statements.add("TERMINATE " + query.id() + ";");
            }
        }
    }

    private List<PersistentQuery> dependents(String source) {
        PersistentQuery own = catalog.materializer(source);
        return Stream.concat(catalog.readers(source).stream(), catalog.writers(source).stream())
                .filter(query -> query != own).distinct().toList();
    }

    private static String dropStatement(Source source) {
        return "DROP " + source.kind() + " " + SqlFormatter.name(source.name()) + ";";
    }
}
