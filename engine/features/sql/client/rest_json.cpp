#include "features/sql/client/rest_json.h"

#include "base/topics/service_topics.h"
#include "features/sql/api/sql_script.h"

#include <algorithm>
#include <cstdio>
#include <fmt/ranges.h>

namespace sql {

using base::array_at;
using base::number_at;
using base::object_at;
using base::text_at;

namespace {

std::int32_t index_at(const base::JsonObject& json, std::string_view path) {
    return static_cast<std::int32_t>(std::clamp<std::int64_t>(number_at(json, path), 0, INT32_MAX));
}

std::optional<std::int64_t> optional_number_at(const base::JsonObject& json, std::string_view path) {
    return base::real_at(json, path) ? std::optional(number_at(json, path)) : std::nullopt;
}

/// Derives what a ksqlDB server does not report about its queries.
void complete_queries(api::SqlCatalogResponse& catalog, const ServerInfo& server) {
    constexpr std::size_t max_topic_length = 249;

    std::map<std::string, std::vector<std::string>> topics;
    for (const api::SqlSource& source : catalog.sources) {
        for (const std::string& id : source.read_queries)
            if (source.topic.size() <= max_topic_length) topics[id].push_back(source.topic);
    }

    for (api::SqlQuery& query : catalog.queries) {
        if (query.source_topics.empty()) query.source_topics.swap(topics[query.id]);
        if (query.group.empty() && query.persistent) {
            query.group = fmt::format("{}{}query_{}", base::sql_prefix,
                                      server.service_id.substr(0, max_topic_length), query.id);
        }
    }
}

} // namespace

base::Error unexpected_response() {
    return {base::ErrorCategory::other,
            "The response is not that of a SQL server, or is too large. Check the server's URL."};
}

ServerInfo parse_info(const base::Json& json) {
    const base::JsonObject& info = object_at(members_of(json), "KsqlServerInfo");
    return {text_at(info, "ksqlServiceId"), text_at(info, "product") == "Riparium"};
}

api::SqlError parse_error(const base::JsonObject& json, int status) {
    api::SqlError error{
        text_at(json, "message", fmt::format("The SQL server responded with the HTTP status {}.", status)),
        index_at(json, "line"), index_at(json, "column"), text_at(json, "correctedStatement")};

    int line = 0, column = 0, length = 0;
    if (std::sscanf(error.message.c_str(), "line %9d:%9d: %n", &line, &column, &length) == 2 && length > 0) {
        error.message.erase(0, static_cast<std::size_t>(length));
        error.line = std::max(line, 0);
        error.column = std::max(column, 0);
    }

    return error;
}

std::vector<std::string> parse_warnings(const base::JsonObject& json) {
    std::vector<std::string> warnings = base::texts_at(json, "warnings");
    for (const base::Json& warning : array_at(json, "warnings"))
        if (warning.is_object()) warnings.push_back(text_at(warning.get_object(), "message"));
    return warnings;
}

std::string parse_type(const base::JsonObject& schema) {
    const std::string type = text_at(schema, "type");

    if (type == "ARRAY") return fmt::format("ARRAY<{}>", parse_type(object_at(schema, "memberSchema")));
    if (type == "MAP") return fmt::format("MAP<STRING, {}>", parse_type(object_at(schema, "memberSchema")));
    if (const auto precision = optional_number_at(schema, "parameters.precision"))
        return fmt::format("{}({}, {})", type, *precision, number_at(schema, "parameters.scale"));
    if (type != "STRUCT") return type;

    std::vector<std::string> fields;
    for (const api::SqlColumn& field : parse_fields(schema))
        fields.push_back(api::quote_sql_name(field.name) + ' ' + field.type);
    return fmt::format("STRUCT<{}>", fmt::join(fields, ", "));
}

std::vector<api::SqlColumn> parse_fields(const base::JsonObject& description) {
    std::vector<api::SqlColumn> columns;
    for (const base::Json& element : array_at(description, "fields")) {
        const base::JsonObject& field = members_of(element);
        columns.push_back({text_at(field, "name"), parse_type(object_at(field, "schema")),
                           text_at(field, "type") == "KEY"});
    }
    return columns;
}

api::SqlSource parse_source(const base::JsonObject& description) {
    const auto ids_at = [&](std::string_view path) {
        std::vector<std::string> ids;
        for (const base::Json& query : array_at(description, path))
            ids.push_back(text_at(members_of(query), "id"));
        return ids;
    };

    return {.name = text_at(description, "name"),
            .topic = text_at(description, "topic"),
            .key_format = text_at(description, "keyFormat"),
            .value_format = text_at(description, "valueFormat"),
            .table = text_at(description, "type") == "TABLE",
            .window_type = text_at(description, "windowType"),
            .columns = parse_fields(description),
            .statement = text_at(description, "statement"),
            .read_queries = ids_at("readQueries"),
            .write_queries = ids_at("writeQueries")};
}

api::SqlQuery parse_query(const base::JsonObject& json) {
    api::SqlProperties properties;
    for (const auto& it : object_at(json, "overriddenProperties")) {
        properties[it.key()] =
            it.value().is_string() ? std::string(it.value().get_string()) : base::json_text(it.value());
    }

    return {.id = text_at(json, "id"),
            .statement = text_at(json, "queryString", text_at(json, "statementText")),
            .persistent = text_at(json, "queryType") != "PUSH",
            .state = number_at(json, "statusCount.ERROR") > 0 ? "ERROR" : text_at(json, "state"),
            .group = text_at(json, "applicationId"),
            .source_topics = base::texts_at(json, "sourceTopics"),
            .sinks = base::texts_at(json, "sinks"),
            .sink_topics = base::texts_at(json, "sinkKafkaTopics"),
            .error = text_at(json, "error"),
            .properties = std::move(properties)};
}

api::SqlCatalogResponse parse_catalog(const base::Json& entities, const ServerInfo& server) {
    api::SqlCatalogResponse catalog;
    catalog.rewrites_statements = !server.is_riparium;

    for (const base::Json& element : elements_of(entities)) {
        const base::JsonObject& entity = members_of(element);
        for (const base::Json& source : array_at(entity, "sourceDescriptions"))
            catalog.sources.push_back(parse_source(members_of(source)));
        for (const base::Json& query :
             array_at(entity, entity.contains("queries") ? "queries" : "queryDescriptions"))
            catalog.queries.push_back(parse_query(members_of(query)));
        for (const base::Json& function : array_at(entity, "functions")) {
            const base::JsonObject& it = members_of(function);
            catalog.functions.push_back(
                {text_at(it, "name"), text_at(it, "signature"), text_at(it, "summary")});
        }
    }

    std::ranges::sort(catalog.sources, {}, &api::SqlSource::name);
    complete_queries(catalog, server);
    return catalog;
}

api::SqlDiagnosticsResponse parse_diagnostics(const base::JsonObject& json) {
    api::SqlDiagnosticsResponse result;
    result.state = text_at(json, "state");
    result.error = text_at(json, "error");
    result.offset_reset = text_at(json, "offsetReset");
    result.rows_in = number_at(json, "rowsIn");
    result.rows_out = number_at(json, "rowsOut");
    result.emit_final = base::flag_at(json, "emitFinal");

    for (const base::Json& input : array_at(json, "inputs")) {
        const base::JsonObject& it = members_of(input);
        result.inputs.push_back({text_at(it, "topic"), index_at(it, "partition"),
                                 optional_number_at(it, "startOffset"), number_at(it, "position"),
                                 number_at(it, "logStartOffset"), number_at(it, "endOffset")});
    }

    for (const base::Json& drop : array_at(json, "drops")) {
        const base::JsonObject& it = members_of(drop);
        result.drops.push_back({text_at(it, "reason"), number_at(it, "count"), text_at(it, "example")});
    }

    for (const base::Json& task : array_at(json, "tasks")) {
        const base::JsonObject& it = members_of(task);
        result.tasks.push_back({index_at(it, "partition"), number_at(it, "streamTimeMs"),
                                optional_number_at(it, "windowCloseMs")});
    }

    return result;
}

api::SqlInferenceResponse parse_inference(const base::JsonObject& json) {
    return {text_at(json, "name"), text_at(json, "statement"), parse_warnings(json)};
}

} // namespace sql
