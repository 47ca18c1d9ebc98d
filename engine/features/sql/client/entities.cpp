#include "features/sql/client/entities.h"

#include "base/secrets/secrets.h"
#include "base/text.h"

#include <fmt/ranges.h>

namespace sql {

using base::array_at;
using base::text_at;

namespace {

struct ListColumn {
    const char* name;
    const char* member;
    const char* type = "STRING";
};

/// Returns the columns for the entity's member `list`, or none if it is not a known list.
std::vector<ListColumn> columns_of_list(std::string_view list) {
    if (list == "streams" || list == "tables") {
        return {{"NAME", "name"},
                {"TOPIC", "topic"},
                {"KEY_FORMAT", "keyFormat"},
                {"VALUE_FORMAT", "valueFormat"},
                {"WINDOWED", "isWindowed", "BOOLEAN"}};
    }
    if (list == "sourceDescriptions") {
        return {{"NAME", "name"},
                {"TOPIC", "topic"},
                {"PARTITIONS", "partitions", "INTEGER"},
                {"STATEMENT", "statement"}};
    }

    if (list == "queries" || list == "queryDescriptions") {
        return {{"ID", "id"},
                {"TYPE", "queryType"},
                {"STATE", "state"},
                {"SINKS", "sinks", "ARRAY<STRING>"},
                {"STATEMENT", list == "queries" ? "queryString" : "statementText"}};
    }

    if (list == "topics") {
        return {
            {"NAME", "name"}, {"PARTITIONS", "partitions", "INTEGER"}, {"REPLICAS", "replicas", "INTEGER"}};
    }
    if (list == "properties") return {{"NAME", "name"}, {"SCOPE", "scope"}, {"VALUE", "value"}};
    if (list == "connectors")
        return {{"NAME", "name"}, {"TYPE", "type"}, {"CLASS", "className"}, {"STATE", "state"}};
    if (list == "connectorsPlugins")
        return {{"CLASS", "className"}, {"TYPE", "type"}, {"VERSION", "version"}};
    if (list == "functions")
        return {{"NAME", "name"}, {"TYPE", "type"}, {"SIGNATURE", "signature"}, {"SUMMARY", "summary"}};
    return {};
}

std::string json_string(std::string_view text) {
    return base::json_text(base::Json(text));
}

api::SqlResultResponse result_of_list(const base::JsonArray& items, const std::vector<ListColumn>& columns) {
    api::SqlResultResponse result;
    for (const ListColumn& column : columns) result.columns.push_back({column.name, column.type});

    for (const base::Json& element : items) {
        base::JsonObject item = members_of(element);
        if (const base::JsonArray& replicas = array_at(members_of(element), "replicaInfo");
            !replicas.empty()) {
            item["partitions"] = replicas.size();
            item["replicas"] = replicas.front();
        }

        api::SqlResultRow& row = result.rows.emplace_back();
        for (const ListColumn& column : columns) row.values.push_back(base::json_text(item[column.member]));
    }

    return result;
}

/// Returns a string, a number, or a list of names, queries or errors as text.
std::string description_text(const base::Json& value) {
    if (value.is_string()) return std::string(base::trimmed(value.get_string()));
    if (const auto* object = value.if_object())
        return text_at(*object, "id", text_at(*object, "errorMessage"));
    if (value.is_number()) return base::json_text(value);
    std::vector<std::string> parts;
    for (const base::Json& element : elements_of(value)) parts.push_back(description_text(element));
    return fmt::format("{}", fmt::join(parts, ", "));
}

/// For DESCRIBE and EXPLAIN.
std::string description_lines(const base::JsonObject& description) {
    constexpr std::pair<const char*, const char*> labels[] = {{"name", "Name"},
                                                              {"id", "ID"},
                                                              {"connectorClass", "Class"},
                                                              {"type", "Type"},
                                                              {"state", "State"},
                                                              {"worker_id", "Worker"},
                                                              {"trace", "Error"},
                                                              {"queryErrors", "Errors"},
                                                              {"topics", "Topics"},
                                                              {"topic", "Topic"},
                                                              {"partitions", "Partitions"},
                                                              {"replication", "Replication factor"},
                                                              {"keyFormat", "Key format"},
                                                              {"valueFormat", "Value format"},
                                                              {"windowType", "Window"},
                                                              {"timestamp", "Timestamp column"},
                                                              {"readQueries", "Read by"},
                                                              {"writeQueries", "Written by"},
                                                              {"sources", "Sources"},
                                                              {"sinks", "Sinks"},
                                                              {"statement", "Statement"},
                                                              {"statementText", "Statement"},
                                                              {"executionPlan", "Execution plan"},
                                                              {"topology", "Topology"}};

    std::string lines;
    for (const auto& [member, label] : labels) {
        const base::Json* value = description.if_contains(member);
        const std::string text = value ? description_text(*value) : "";
        if (text.empty() || text == "0") continue;

        if (!lines.empty()) lines += '\n';
        lines += fmt::format("{}:{}{}", label, text.find('\n') == text.npos ? ' ' : '\n', text);
    }

    return lines;
}

api::SqlResultResponse result_of_connector(base::JsonObject description) {
    const base::JsonObject status = members_of(description["status"]);
    for (const auto& member : status) description[member.key()] = member.value();
    const base::JsonObject connector = members_of(description["connector"]);
    for (const auto& member : connector) description[member.key()] = member.value();
    description.erase("statementText");
    base::JsonArray sources;
    for (const base::Json& source : array_at(description, "sources"))
        sources.emplace_back(text_at(members_of(source), "name"));
    description["sources"] = sources;

    // A stack trace may quote a URL with its password.
    api::SqlResultResponse result;
    result.message = base::mask_secrets(description_lines(description));
    result.columns = {{"TASK", "INTEGER"}, {"STATE", "STRING"}, {"ERROR", "STRING"}};
    for (const base::Json& element : array_at(status, "tasks")) {
        base::JsonObject task = members_of(element);
        result.rows.push_back({{base::json_text(task["id"]), base::json_text(task["state"]),
                                json_string(base::mask_secrets(text_at(task, "trace")))}});
    }
    return result;
}

api::SqlResultResponse result_of_description(const base::JsonObject& description) {
    api::SqlResultResponse result;
    result.message = description_lines(description);
    result.columns = {{"COLUMN", "STRING"}, {"TYPE", "STRING"}, {"KEY", "BOOLEAN"}};
    for (const api::SqlColumn& column : parse_fields(description)) {
        result.rows.push_back(
            {{json_string(column.name), json_string(column.type), column.key ? "true" : "false"}});
    }
    return result;
}

api::SqlResultResponse result_of_status(const base::JsonObject& status) {
    api::SqlResultResponse result;
    result.query_id = text_at(status, "queryId");
    (text_at(status, "status") == "ERROR" ? result.error.emplace().message : result.message) =
        text_at(status, "message");
    return result;
}

api::SqlResultResponse result_without_warnings(const base::JsonObject& entity) {
    api::SqlProperties others;
    for (const auto& member : entity) {
        const std::string key(member.key());
        const base::Json& value = member.value();

        if (key == "commandStatus") return result_of_status(members_of(value));
        if (key == "connectorClass") return result_of_connector(entity);
        if (key == "connectorName") return {.message = "Dropped connector " + description_text(value)};
        // The entity also has the configuration, with its passwords.
        if (key == "info") return {.message = "Created connector " + text_at(members_of(value), "name")};
        if (key == "message") return result_of_status(entity);
        if (key == "sourceDescription" || key == "queryDescription")
            return result_of_description(members_of(value));

        if (key == "types") {
            api::SqlProperties types;
            for (const auto& type : members_of(value))
                types[std::string(type.key())] = parse_type(members_of(type.value()));
            return result_of_map(types, "TYPE");
        }

        // The "functions" of DESCRIBE FUNCTION, which has a name, are of another shape.
        if (const auto columns = columns_of_list(key); !columns.empty() && !entity.contains("name"))
            return result_of_list(elements_of(value), columns);
        if (key != "@type" && key != "statementText" && key != "warnings")
            others[key] = value.is_string() ? description_text(value) : base::json_text(value);
    }

    return others.empty() ? api::SqlResultResponse() : result_of_map(others, "VALUE");
}

} // namespace

api::SqlResultResponse result_of_map(const api::SqlProperties& values, const char* value_column) {
    api::SqlResultResponse result;
    result.columns = {{"NAME", "STRING"}, {value_column, "STRING"}};
    for (const auto& [name, value] : values) result.rows.push_back({{json_string(name), json_string(value)}});
    return result;
}

api::SqlResultResponse result_of_entity(const base::JsonObject& entity) {
    api::SqlResultResponse result = result_without_warnings(entity);
    result.warnings = parse_warnings(entity);
    return result;
}

} // namespace sql
