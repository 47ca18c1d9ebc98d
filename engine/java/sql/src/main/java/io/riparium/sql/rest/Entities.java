package io.riparium.sql.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.riparium.sql.catalog.Schema;
import io.riparium.sql.catalog.Source;
import io.riparium.sql.function.FunctionInfo;
import io.riparium.sql.runtime.command.CommandLog;
import io.riparium.sql.runtime.command.QueryDefinition;
import io.riparium.sql.runtime.common.Json;
import io.riparium.sql.runtime.query.RunningQuery;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.SqlType;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/** The JSON that several responses share. Pure. */
final class Entities {
    private Entities() {}

    static ObjectNode entity(String type) {
        return Json.object().put("@type", type);
    }

    static <T> ArrayNode list(Collection<T> items, Function<T, JsonNode> toJson) {
        return Json.array().addAll(items.stream().map(toJson).toList());
    }

    static ArrayNode warnings(List<String> messages) {
        return list(messages, message -> Json.object().put("message", message));
    }

    static ObjectNode commandStatus(CommandLog.Outcome outcome) {
        return Json.object().put("status", outcome.status().name()).put("message", outcome.message())
                .put("queryId", outcome.queryId());
    }

    static ObjectNode source(Source source) {
        return Json.object().put("type", source.kind()).put("name", source.name())
                .put("topic", source.topic().name())
                .put("keyFormat", source.encoding().key().format().name())
                .put("valueFormat", source.encoding().value().format().name())
                .put("isWindowed", source.encoding().window() != null);
    }

    static ObjectNode query(RunningQuery query) {
        QueryDefinition definition = query.definition();
        String state = query.state().name();
        ObjectNode json = Json.object().put("id", definition.id()).put("queryString", definition.statement())
                .put("queryType", query.isPersistent() ? "PERSISTENT" : "PUSH").put("state", state)
                .put("applicationId", query.application().id())
                .put("error", query.failure().map(RunningQuery.Failure::message).orElse(""));
        json.putObject("statusCount").put(state, 1);

        Source sink = definition.plan().sink();
        json.set("sinks", Json.tree(sink == null ? List.of() : List.of(sink.name())));
        json.set("sinkKafkaTopics", Json.tree(sink == null ? List.of() : List.of(sink.topic().name())));
        return json.set("sourceTopics", Json.tree(definition.sourceTopics()));
    }

    static ArrayNode fields(Schema schema) {
        return list(schema.columns(), column -> {
            ObjectNode field = field(column);
            return schema.value().contains(column) ? field
                    : field.put("type", schema.key().contains(column) ? "KEY" : "HEADER");
        });
    }

    static ObjectNode field(Column column) {
        return Json.object().put("name", column.name()).set("schema", schema(column.type()));
    }

    static ObjectNode schema(SqlType type) {
        ObjectNode json = Json.object().putNull("type").putNull("fields").putNull("memberSchema");
        if (type instanceof SqlType.Decimal decimal) {
            json.put("type", "DECIMAL").putObject("parameters")
                    .put("precision", decimal.precision()).put("scale", decimal.scale());
        } else if (type instanceof SqlType.ArrayOf array) {
            json.put("type", "ARRAY").set("memberSchema", schema(array.element()));
        } else if (type instanceof SqlType.MapOf map) {
            json.put("type", "MAP").set("memberSchema", schema(map.value()));
        } else if (type instanceof SqlType.Struct struct) {
            json.put("type", "STRUCT").set("fields", list(struct.fields(), Entities::field));
        } else {
            json.put("type", type.toString());
        }

        return json;
    }

    static ObjectNode function(FunctionInfo function) {
        return Json.object().put("name", function.name()).put("type", function.kind().name())
                .put("category", function.category()).put("signature", function.signature())
                .put("summary", function.summary());
    }
}
