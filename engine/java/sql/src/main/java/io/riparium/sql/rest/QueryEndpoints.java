package io.riparium.sql.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.riparium.sql.plan.PullPlan;
import io.riparium.sql.runtime.SqlEngine;
import io.riparium.sql.runtime.common.Json;
import io.riparium.sql.runtime.common.ServerException;
import io.riparium.sql.runtime.query.DiagnosticsReport;
import io.riparium.sql.runtime.query.QueryRequest;
import io.riparium.sql.runtime.query.RunningQuery;
import io.riparium.sql.syntax.ParsedStatement;
import io.riparium.sql.syntax.Query;
import io.riparium.sql.syntax.StatementText;
import java.util.Iterator;
import java.util.function.Consumer;

/** The endpoints that run, close and diagnose queries. */
record QueryEndpoints(SqlEngine engine) {
    void query(Exchange exchange) {
        run(exchange.body().readObject(), new QueryWriter(exchange), engine::query);
    }

    void queryStream(Exchange exchange) {
        run(exchange.body().readObject(), new QueryStreamWriter(exchange), engine::query);
    }

    void pullPartition(Exchange exchange) {
        JsonNode body = exchange.body().readObject();
        run(body, new QueryStreamWriter(exchange), request -> {
            if (!(request.parsed().statement() instanceof Query query)) {
                throw ServerException.badStatement("Expected a pull query.");
            }
            PullPlan plan =
                    engine.plan(request.parsed(), request.properties(), planner -> planner.pull(query));
            engine.transientQueries().pullPartition(request, plan, body.path("partition").asInt());
        });
    }

    JsonNode close(JsonNode request) {
        String id = Json.text(request, "queryId");
        if (!engine.transientQueries().terminate(id)) {
            throw ServerException
                    .badRequest("No push query on this server has the ID " + id + ". See SHOW QUERIES.");
        }
        return Json.object();
    }

    JsonNode diagnostics(String id) {
        return DiagnosticsReport.collect(find(id), engine.context().cluster());
    }

    JsonNode counters(JsonNode request) {
        return DiagnosticsReport.counters(find(Json.text(request, "queryId")));
    }

    private RunningQuery find(String id) {
        return engine.findQuery(id).orElseThrow(
                () -> new ServerException(ServerException.NOT_FOUND,
                        "No query has the ID " + id + ". See SHOW QUERIES."));
    }

    private void run(JsonNode body, ResultWriter writer, Consumer<QueryRequest> query) {
        RequestSession session = new RequestSession(engine, body);
        if (session.statements().isEmpty()) {
            throw ServerException.badRequest("The request has no statement. Send one SELECT or PRINT.");
        }

        for (Iterator<StatementText> statements = session.statements().iterator(); statements.hasNext();) {
            StatementText text = statements.next();
            try {
                ParsedStatement parsed = session.parse(text);
                if (!statements.hasNext()) {
                    query.accept(new QueryRequest(parsed, session.properties(), writer));
                } else if (!session.apply(parsed.statement())) {
                    throw ServerException.badStatement(
                            "Send one query in each request. Only SET and DEFINE may precede it.");
                }
            } catch (RuntimeException | StackOverflowError | LinkageError e) {
                writer.fail(Errors.statement(e, text));
                return;
            }
        }
    }
}
