package io.riparium.sql.rest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.riparium.sql.format.RegistryUnavailableException;
import io.riparium.sql.runtime.common.Json;
import io.riparium.sql.runtime.common.ServerException;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.syntax.StatementText;
import io.riparium.sql.types.RefusalException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns exceptions into the error objects of the REST API. */
final class Errors {
    private static final Logger LOG = LoggerFactory.getLogger(Errors.class);

    private Errors() {}

    static ObjectNode generic(Throwable error) {
        int code = code(error);
        if (code == ServerException.INTERNAL) {
            LOG.error("A request failed", error);
        }
        return Json.object().put("@type", "generic_error").put("error_code", code)
                .put("message", ServerException.describe(error));
    }

    /** An error that has no position of its own gets that of the statement. */
    static ObjectNode statement(Throwable error, StatementText statement) {
        ObjectNode json =
                generic(error).put("@type", "statement_error").put("statementText", statement.text());
        json.putArray("entities");

        if (error instanceof SqlException rejection) {
            if (rejection.correctedStatement() != null) {
                json.put("correctedStatement", rejection.correctedStatement());
            }
            return json.put("line", rejection.position().line()).put("column", rejection.position().column());
        }

        return json.put("line", statement.line()).put("column", statement.column())
                .put("message", "line " + statement.line() + ":" + statement.column() + ": "
                        + json.get("message").asText());
    }

    private static int code(Throwable error) {
        if (error instanceof ServerException known) {
            return known.code();
        }
        if (error instanceof RetriableException || RegistryUnavailableException.isCauseOf(error)) {
            return ServerException.UNAVAILABLE;
        }

        boolean rejected = error instanceof SqlException || error instanceof IllegalArgumentException
                || error instanceof ApiException || error instanceof ConfigException
                || RefusalException.isCauseOf(error);
        return rejected ? ServerException.BAD_STATEMENT : ServerException.INTERNAL;
    }
}
