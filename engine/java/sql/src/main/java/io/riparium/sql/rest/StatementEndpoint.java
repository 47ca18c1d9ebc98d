package io.riparium.sql.rest;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.riparium.sql.plan.InsertedRow;
import io.riparium.sql.plan.Planner;
import io.riparium.sql.runtime.SqlEngine;
import io.riparium.sql.runtime.command.CommandLog;
import io.riparium.sql.runtime.common.Json;
import io.riparium.sql.runtime.common.ServerException;
import io.riparium.sql.runtime.common.Threads;
import io.riparium.sql.syntax.ParsedStatement;
import io.riparium.sql.syntax.Query;
import io.riparium.sql.syntax.Statement;
import io.riparium.sql.syntax.StatementText;

/** POST /ksql. Statements run in order, and the first failure ends the request. */
record StatementEndpoint(SqlEngine engine) {
    private static final int MAX_RESPONSE_LENGTH = 4 << 20;

    void handle(Exchange exchange) {
        RequestSession session = new RequestSession(engine, exchange.body().readObject());
        ArrayNode entities = Json.array();
        long length = 0;

        for (StatementText text : session.statements()) {
            try {
                if (length > MAX_RESPONSE_LENGTH) {
                    throw new ServerException(ServerException.TOO_LARGE,
                            "The response is larger than " + (MAX_RESPONSE_LENGTH >> 20)
                                    + " MiB. Send the rest separately.");
                }

                ParsedStatement parsed = session.parse(text);
                if (parsed.statement() instanceof Statement.InsertValues) {
                    InsertedRow row = engine.plan(parsed, session.properties(), Planner::insertValues);
                    Threads.await(engine.inserter(row.target()).apply(row));
                } else if (!session.apply(parsed.statement())) {
                    ObjectNode entity =
                            execute(parsed, session, exchange).put("statementText", parsed.text());
                    entity.set("warnings", Entities.warnings(parsed.warnings()));
                    entities.add(entity);
                    length += entity.toString().length();
                }
            } catch (RuntimeException | StackOverflowError | LinkageError e) {
                exchange.response().sendError(Errors.statement(e, text).set("entities", entities));
                return;
            }
        }

        exchange.response().send(entities);
    }

    private ObjectNode execute(ParsedStatement parsed, RequestSession session, Exchange exchange) {
        Statement statement = parsed.statement();
        if (statement instanceof Query || statement instanceof Statement.Print) {
            throw new ServerException(ServerException.WRONG_ENDPOINT,
                    "Send SELECT and PRINT to /query or /query-stream.");
        } else if (statement instanceof Statement.ConnectorStatement connector) {
            if (!exchange.allowsConnectors()) {
                throw new ServerException(ServerException.FORBIDDEN,
                        "Connectors can read files and run code, so only the OS "
                                + "user who runs the server may manage them. Send the statement by itself, "
                                + "as that user.");
            }
            return new Connectors(engine).execute(connector);
        } else if (statement instanceof Statement.Show show) {
            return new Listings(engine, session).show(show);
        } else if (statement instanceof Statement.Describe describe) {
            return new Descriptions(engine).describe(describe);
        } else if (statement instanceof Statement.DescribeFunction describe) {
            return Descriptions.describeFunction(describe.name());
        } else if (statement instanceof Statement.Explain explain) {
            return new Descriptions(engine).explain(parsed, explain, session.properties());
        }

        CommandLog.Outcome outcome = engine.change(parsed, session.properties());
        return Entities.entity("currentStatus").put("commandId", outcome.commandId())
                .put("commandSequenceNumber", outcome.offset())
                .set("commandStatus", Entities.commandStatus(outcome));
    }
}
