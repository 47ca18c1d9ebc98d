package io.riparium.sql.catalog;

import io.riparium.sql.syntax.Name;
import io.riparium.sql.syntax.Spelling;
import io.riparium.sql.types.SqlType;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Everything that has been declared, by name or query ID. A change returns a new catalog. */
public record Catalog(Map<String, Source> sources, Map<String, PersistentQuery> queries,
        Map<String, SqlType> types) {
    public static final Catalog EMPTY = new Catalog(Map.of(), Map.of(), Map.of());

    public Catalog with(Source source) {
        return new Catalog(updated(sources, source.name(), source), queries, types);
    }

    public Catalog with(PersistentQuery query) {
        return new Catalog(sources, updated(queries, query.id(), query), types);
    }

    public Catalog withType(String name, SqlType type) {
        return new Catalog(sources, queries, updated(types, name, type));
    }

    public Catalog withoutSource(String name) {
        return new Catalog(updated(sources, name, null), queries, types);
    }

    public Catalog withoutQuery(String id) {
        return new Catalog(sources, updated(queries, id, null), types);
    }

    public Catalog withoutType(String name) {
        return new Catalog(sources, queries, updated(types, name, null));
    }

    /** Returns the named stream or table, or throws a SqlException that suggests a similar name. */
    public Source require(Name name) {
        Source source = sources.get(name.value());
        if (source == null) {
            throw Spelling.unknown("stream or table", name, sources.keySet(),
                    "Declare it with CREATE STREAM or CREATE TABLE.");
        }
        return source;
    }

    public List<PersistentQuery> readers(String source) {
        return queries.values().stream().filter(query -> query.sources().contains(source)).toList();
    }

    public List<PersistentQuery> writers(String source) {
        return queries.values().stream().filter(query -> query.sink().equals(source)).toList();
    }

    /** Returns the query that was created together with the source, or null. */
    public PersistentQuery materializer(String source) {
        return writers(source).stream().filter(PersistentQuery::ownsSink).findFirst().orElse(null);
    }

    private static <T> Map<String, T> updated(Map<String, T> map, String key, T valueOrNull) {
        Map<String, T> copy = new TreeMap<>(map);
        copy.compute(key, (name, previous) -> valueOrNull);
        return Collections.unmodifiableMap(copy);
    }
}
