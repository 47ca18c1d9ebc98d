package io.riparium.sql.rest;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.riparium.sql.catalog.KeyWindow;
import io.riparium.sql.catalog.PersistentQuery;
import io.riparium.sql.catalog.Source;
import io.riparium.sql.function.FunctionInfo;
import io.riparium.sql.function.FunctionRegistry;
import io.riparium.sql.plan.ClusterFacts;
import io.riparium.sql.plan.Planner;
import io.riparium.sql.plan.PullPlan;
import io.riparium.sql.plan.QueryPlan;
import io.riparium.sql.runtime.SqlEngine;
import io.riparium.sql.runtime.command.QueryDefinition;
import io.riparium.sql.runtime.common.Json;
import io.riparium.sql.runtime.config.PropertyPolicy;
import io.riparium.sql.runtime.query.RunningQuery;
import io.riparium.sql.syntax.Name;
import io.riparium.sql.syntax.ParsedStatement;
import io.riparium.sql.syntax.Query;
import io.riparium.sql.syntax.Spelling;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.syntax.Statement;
import io.riparium.sql.types.Column;
import java.util.List;
import java.util.Map;

/** The responses to DESCRIBE and EXPLAIN. */
record Descriptions(SqlEngine engine) {
    ObjectNode describe(Statement.Describe describe) {
        Source source = engine.withCatalog(catalog -> catalog.require(describe.name()));
        return Entities.entity("sourceDescription").set("sourceDescription",
                source(source).put("extended", describe.extended()));
    }

    static ObjectNode describeFunction(Name name) {
        List<String> names = FunctionRegistry.list().stream().map(FunctionInfo::name).toList();
        if (!names.contains(name.value())) {
            throw Spelling.unknown("function", name, names, "See SHOW FUNCTIONS.");
        }
        List<FunctionInfo> overloads = FunctionRegistry.describe(name.value());
        return Entities.entity("describe_function").put("name", name.value())
                .put("type", overloads.get(0).kind().name())
                .put("description", overloads.get(0).summary())
                .set("functions", Entities.list(overloads, Entities::function));
    }

    ObjectNode explain(ParsedStatement parsed, Statement.Explain explain, Map<String, String> properties) {
        Name id = explain.queryId();
        ObjectNode description = id == null
                ? statement(new ParsedStatement(explain.statement(), parsed.position(), parsed.warnings()),
                        properties)
                : query(engine.findQuery(id.value()).orElseThrow(
                        () -> Spelling.unknown("query", id, engine.catalog().queries().keySet(),
                                "See SHOW QUERIES.")));
        return Entities.entity("queryDescription").set("queryDescription", description);
    }

    ObjectNode source(Source source) {
        KeyWindow window = source.encoding().window();
        int replicas = source.topic().replicas();
        ObjectNode json =
                Entities.source(source).put("windowType", window == null ? null : window.type().name())
                        .put("timestamp", source.timestamp() == null ? "" : source.timestamp().name())
                        .put("partitions", source.topic().partitions())
                        .put("replication", replicas > 0 ? replicas : engine.context().streams().replicas())
                        .put("statement", source.statement());

        json.set("fields", Entities.fields(source.schema()));
        json.set("readQueries", queries(engine.catalog().readers(source.name())));
        return json.set("writeQueries", queries(engine.catalog().writers(source.name())));
    }

    ObjectNode query(RunningQuery query) {
        QueryDefinition definition = query.definition();
        ObjectNode json = plan(definition.statement(), definition.plan(),
                engine.context().describeTopology(definition.plan(), definition.properties(),
                        definition.stateVersion(),
                        !query.isPersistent()));
        json.setAll(Entities.query(query));

        ObjectNode properties = json.putObject("overriddenProperties");
        definition.properties()
                .forEach((name, value) -> properties.put(name, PropertyPolicy.displayValue(name, value)));
        query.failure().ifPresent(failure -> json.putArray("queryErrors").addObject()
                .put("errorMessage", failure.message()).put("timestamp", failure.timestampMs())
                .put("type", "UNKNOWN"));
        return json;
    }

    private ArrayNode queries(List<PersistentQuery> queries) {
        return Entities.list(
                queries.stream().flatMap(query -> engine.persistentQueries().find(query.id()).stream())
                        .toList(),
                Entities::query);
    }

    private ObjectNode statement(ParsedStatement parsed, Map<String, String> properties) {
        if (parsed.statement() instanceof Query query && query.emit() == null) {
            PullPlan pull = engine.plan(parsed, properties, planner -> planner.pull(query));
            return outline(parsed.text(), pull.columns(), List.of(pull.source()), pull.explain());
        }

        ClusterFacts facts = engine.context().facts();
        QueryPlan plan = engine.plan(parsed, properties, planner -> parsed.statement() instanceof Query query
                ? planner.push(query, facts) : planner.change(facts, 0).query());
        if (plan == null) {
            throw new SqlException(parsed.position(),
                    "The statement would start no query, because the name exists.");
        }

        boolean push = parsed.statement() instanceof Query;
        return plan(parsed.text(), plan,
                engine.context().describeTopology(plan, properties, Planner.VERSION, push));
    }

    private static ObjectNode plan(String statement, QueryPlan plan, String topology) {
        ObjectNode json =
                outline(statement, plan.columns(), plan.sources(), plan.explain()).put("topology", topology);
        if (plan.sink() != null) {
            json.putArray("sinks").add(plan.sink().name());
            json.set("fields", Entities.fields(plan.sink().schema()));
        }
        return json;
    }

    private static ObjectNode outline(String statement, List<Column> columns, List<Source> sources,
            String executionPlan) {
        ObjectNode json = Json.object().put("id", "").put("statementText", statement)
                .put("executionPlan", executionPlan)
                .put("topology", "").putNull("state");
        json.putArray("sinks");
        json.putArray("queryErrors");
        json.set("fields", Entities.list(columns, Entities::field));
        return json.set("sources", Json.tree(sources.stream().map(Source::name).toList()));
    }
}
