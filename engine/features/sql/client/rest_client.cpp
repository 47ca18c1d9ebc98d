#include "features/sql/client/rest_client.h"

#include "base/secrets/secrets.h"
#include "base/text.h"
#include "features/sql/api/sql_script.h"
#include "features/sql/api/sql_settings.h"
#include "features/sql/client/entities.h"
#include "kafka/iam/sigv4.h"

namespace sql {
namespace {

using StatementKind = api::SqlStatementKind;

api::SqlResultResponse rejection_of(const api::ExecuteSql& command, std::string message) {
    return {.error = api::SqlError{.message = std::move(message)},
            .properties = command.properties,
            .variables = command.variables};
}

base::JsonObject statement_body(const std::string& text, const api::SqlProperties& properties) {
    base::JsonObject settings;
    for (const auto& [name, value] : properties) settings[name] = value;
    return {{"ksql", text}, {"streamsProperties", std::move(settings)}};
}

bool lists_variables(std::string_view statement) {
    const std::vector<api::SqlToken> tokens = api::sql_tokens_without_comments(statement);
    return tokens.size() == 3 && (tokens[0].is("SHOW") || tokens[0].is("LIST")) && tokens[1].is("VARIABLES");
}

} // namespace

void RestClient::execute(const api::ExecuteSql& command, const Callback& callback) {
    const auto sql = api::ExpandedSql::of(command.statement, command.variables);
    if (!sql) return callback(rejection_of(command, sql.error().detail));

    const StatementKind kind = api::sql_statement_kind(sql->text());
    if (kind == StatementKind::setting) return run_setting(sql->text(), command, callback);

    const ResultCallback finish = [=](base::Result<api::SqlResultResponse> result) {
        if (!result) return callback(api::Failed(result.error()));
        if (result->error)
            sql->restore_position(*result->error);
        else if (result->message.empty() && result->columns.empty())
            result->message = kind == StatementKind::insert_values ? "Row inserted" : "Done";

        result->properties = command.properties;
        result->variables = command.variables;
        callback(std::move(*result));
    };

    if (lists_variables(sql->text())) return finish(result_of_map(command.variables, "VALUE"));
    if (kind == StatementKind::pull_query || kind == StatementKind::push_query ||
        kind == StatementKind::print)
        return run_query(sql->text(), command.properties, finish);
    run_statement(sql->text(), command.properties, finish);
}

void RestClient::run_statement(const std::string& text, const api::SqlProperties& properties,
                               const ResultCallback& callback) {
    const bool is_for_connect = api::is_connector_statement(text);

    const auto on_response = [=](const base::Result<RestResponse>& response) {
        if (!response) return callback(response.error());

        if (response->status != 200) {
            api::SqlError error = parse_error(members_of(response->json), response->status);
            if (is_for_connect) { // A connector's validation may quote its settings.
                const auto secrets = base::embedded_credentials(text);
                error.message = base::mask_secrets(error.message, {secrets.begin(), secrets.end()});
            }
            return callback(api::SqlResultResponse{.error = std::move(error)});
        }

        const base::JsonArray* entities = response->json.if_array();
        if (!entities) return callback(unexpected_response());
        callback(entities->empty() ? api::SqlResultResponse()
                                   : result_of_entity(members_of(entities->back())));
    };

    endpoint_.call({"/ksql", statement_body(text, properties), api::sql_may_write(text), is_for_connect},
                   on_response);
}

void RestClient::run_query(const std::string& text, const api::SqlProperties& properties,
                           const ResultCallback& callback) {
    endpoint_.call({"/info"}, [=, this](const base::Result<RestResponse>& info) {
        if (!info) return callback(info.error());
        const bool is_text =
            api::sql_statement_kind(text) == StatementKind::print && !parse_info(info->json).is_riparium;
        cursors_.open(endpoint_.http_request(info->url, {"/query", statement_body(text, properties)}),
                      is_text ? QueryDecoder::Format::text : QueryDecoder::Format::json, callback);
    });
}

void RestClient::run_setting(const std::string& text, const api::ExecuteSql& command,
                             const Callback& callback) {
    api::SqlResultResponse changed{.properties = command.properties, .variables = command.variables};
    const auto message = api::apply_sql_setting(text, changed.properties, changed.variables);
    if (!message) return callback(rejection_of(command, message.error().detail));

    changed.message = *message;
    if (!api::sql_tokens_without_comments(text).front().is("SET")) return callback(std::move(changed));

    // A property that the server refuses would fail every later statement.
    run_statement(text, {}, [=](const base::Result<api::SqlResultResponse>& checked) {
        if (!checked) return callback(api::Failed(checked.error()));
        callback(checked->error ? rejection_of(command, checked->error->message) : changed);
    });
}

void RestClient::read(RestRequest request, const Callback& on_failure, const JsonCallback& on_success) {
    endpoint_.call(std::move(request), [=](const base::Result<RestResponse>& response) {
        using enum base::ErrorCategory;
        if (!response) return on_failure(api::Failed(response.error()));

        const int status = response->status;
        if (status == 200) return on_success(response->json);
        on_failure(api::Failed{status == 404  ? not_found
                               : status < 500 ? invalid_argument
                                              : other,
                               parse_error(members_of(response->json), status).message});
    });
}

void RestClient::read_extension(const RestRequest& request, const Callback& on_failure,
                                const JsonCallback& on_success) {
    read({"/info"}, on_failure, [=, this](const base::Json& info) {
        if (parse_info(info).is_riparium) return read(request, on_failure, on_success);
        on_failure(api::Failed{
            base::ErrorCategory::not_supported,
            "A ksqlDB server cannot diagnose queries or infer streams. Use EXPLAIN and PRINT instead."});
    });
}

void RestClient::list(const std::string& statements, const ServerInfo& server, const Callback& callback) {
    read({"/ksql", statement_body(statements, {})}, callback, [=](const base::Json& entities) {
        // An incomplete catalog would make a document repeat its statements.
        if (elements_of(entities).size() != api::split_sql(statements).size())
            return callback(api::Failed(unexpected_response()));
        callback(parse_catalog(entities, server));
    });
}

void RestClient::describe_catalog(const api::DescribeSqlCatalog& command, const Callback& callback) {
    read({"/info"}, callback, [=, this](const base::Json& info) {
        const std::string statements =
            std::string("SHOW STREAMS EXTENDED; SHOW TABLES EXTENDED; SHOW QUERIES") +
            (command.with_properties ? " EXTENDED;" : ";");
        list(statements + (command.with_functions ? " SHOW FUNCTIONS;" : ""), parse_info(info), callback);
    });
}

void RestClient::list_queries(const Callback& callback) {
    list("SHOW QUERIES;", {}, callback);
}

void RestClient::diagnose(const api::DiagnoseSqlQuery& command, const Callback& callback) {
    read_extension({"/riparium/queries/" + base::percent_encoded(command.query_id)}, callback,
                   [callback](const base::Json& json) { callback(parse_diagnostics(members_of(json))); });
}

void RestClient::infer(const api::InferSqlStream& command, const Callback& callback) {
    read_extension({"/riparium/infer", base::JsonObject{{"topic", command.topic}}}, callback,
                   [callback](const base::Json& json) { callback(parse_inference(members_of(json))); });
}

} // namespace sql
