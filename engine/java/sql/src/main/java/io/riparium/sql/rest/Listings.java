package io.riparium.sql.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.riparium.sql.catalog.Source;
import io.riparium.sql.catalog.Topic;
import io.riparium.sql.function.FunctionRegistry;
import io.riparium.sql.runtime.SqlEngine;
import io.riparium.sql.runtime.cluster.Topics;
import io.riparium.sql.runtime.common.Json;
import io.riparium.sql.runtime.config.PropertyPolicy;
import io.riparium.sql.syntax.Statement;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** The responses to SHOW and LIST. */
record Listings(SqlEngine engine, RequestSession session) {
    ObjectNode show(Statement.Show show) {
        return switch (show.listing()) {
            case STREAMS -> sources(false, show.extended());
            case TABLES -> sources(true, show.extended());
            case QUERIES -> show.extended()
                    ? listing("query_descriptions", "queryDescriptions", engine.queries(),
                            new Descriptions(engine)::query)
                    : listing("queries", "queries", engine.queries(), Entities::query);
            case TOPICS -> topics(false);
            case ALL_TOPICS -> topics(true);
            case FUNCTIONS ->
                listing("function_names", "functions", FunctionRegistry.list(), Entities::function);
            case PROPERTIES -> properties();
            case TYPES -> types();
            case VARIABLES -> listing("variables", "variables", session.variables().entrySet(),
                    variable -> Json.object().put("name", variable.getKey()).put("value",
                            variable.getValue()));
        };
    }

    private ObjectNode sources(boolean tables, boolean extended) {
        List<Source> sources =
                engine.catalog().sources().values().stream().filter(source -> source.table() == tables)
                        .sorted(Comparator.comparing(Source::name)).toList();
        String type = tables ? "tables" : "streams";
        return extended
                ? listing("source_descriptions", "sourceDescriptions", sources,
                        new Descriptions(engine)::source)
                : listing(type, type, sources, Entities::source);
    }

    private ObjectNode topics(boolean all) {
        Topics topics = engine.context().cluster().topics();
        List<String> names =
                topics.names().stream().filter(name -> all || !Topic.isSystemTopic(name)).toList();
        return listing("kafka_topics", "topics", topics.describe(names).values(), topic -> {
            List<Integer> replicas =
                    topic.partitions().stream().map(partition -> partition.replicas().size()).toList();
            return Json.object().put("name", topic.name()).set("replicaInfo", Json.tree(replicas));
        });
    }

    private ObjectNode properties() {
        Map<String, String> values = new TreeMap<>();
        engine.context().config().with(session.overrides())
                .forEach((name, value) -> values.put(displayName(name),
                        PropertyPolicy.displayValue(name, value)));
        List<String> overridden = session.overrides().keySet().stream().map(Listings::displayName).toList();
        return listing("properties", "properties", values.keySet(),
                name -> Json.object().put("name", name).put("scope", "KSQL").put("value", values.get(name)))
                .set("overwrittenProperties", Json.tree(overridden));
    }

    private ObjectNode types() {
        ObjectNode types = Json.object();
        engine.catalog().types().forEach((name, type) -> types.set(name, Entities.schema(type)));
        return Entities.entity("type_list").set("types", types);
    }

    private static String displayName(String property) {
        return property.startsWith("ksql.") || property.equals("listeners") ? property
                : "ksql.streams." + property;
    }

    private static <T> ObjectNode listing(String type, String member, Collection<T> items,
            Function<T, JsonNode> toJson) {
        return Entities.entity(type).set(member, Entities.list(items, toJson));
    }
}
