#include "support/scripted_sql.h"

#include "features/sql/api/sql_row.h"
#include "features/sql/api/sql_script.h"
#include "support/scripted_session.h"

#include <algorithm>

namespace support {

namespace {

std::vector<api::SqlColumn> revenue_columns() {
    return {{"REGION", "STRING", true}, {"WINDOWSTART", "BIGINT", true}, {"TOTAL", "DOUBLE"}};
}

api::SqlCatalogResponse sample_sql_catalog() {
    const std::string join = "CSAS_ENRICHED_1", sum = "CTAS_REVENUE_2",
                      group = "_confluent-ksql-default_query_";
    const std::string enriched =
        "CREATE STREAM enriched AS SELECT id, region, amount FROM orders JOIN customers ON customer = id;";
    const std::string revenue = "CREATE TABLE revenue AS SELECT region, SUM(amount) AS total FROM enriched "
                                "WINDOW TUMBLING (SIZE 1 MINUTE) GROUP BY region;";
    const api::SqlColumn id{"ID", "STRING", true}, region{"REGION", "STRING"}, amount{"AMOUNT", "DOUBLE"};

    return {
        {{"CUSTOMERS", "customers", "KAFKA", "JSON", true, "", {id, region}, "", {join}, {}},
         {"ENRICHED", "enriched", "KAFKA", "JSON", false, "", {id, region, amount}, enriched, {sum}, {join}},
         {"ORDERS", "orders", "KAFKA", "JSON", false, "", {{"CUSTOMER", "STRING"}, amount}, "", {join}, {}},
         {"REVENUE", "revenue", "KAFKA", "AVRO", true, "TUMBLING", revenue_columns(), revenue, {}, {sum}}},
        {{join,
          enriched,
          true,
          "RUNNING",
          group + join,
          {"orders", "customers"},
          {"ENRICHED"},
          {"enriched"},
          ""},
         {sum, revenue, true, "RUNNING", group + sum, {"enriched"}, {"REVENUE"}, {"revenue"}, ""}},
        {{"UCASE", "UCASE(text)", "Converts to upper case."}}};
}

} // namespace

void ScriptedSql::add_samples() {
    row = {.servers = 1};
    update_state();
    catalog = sample_sql_catalog();
    diagnostics = {.state = "RUNNING", .offset_reset = "earliest", .rows_in = 8204, .rows_out = 8150};
    diagnostics.inputs = {{"enriched", 0, 0, 4100, 0, 4112}, {"enriched", 1, 0, 4104, 0, 4104}};
    diagnostics.drops = {{"UNREADABLE_RECORD", 12, "enriched-0, offset 812: <html> is not JSON"},
                         {"LATE", 42, "enriched-1, offset 77: its window closed 3 s earlier"}};
    diagnostics.tasks = {{0, 1'795'257'738'000, 1'795'257'780'000}};
}

void ScriptedSql::update_state() {
    using State = api::SqlRow::State;
    row.state = row.servers == 0         ? State::off
                : row.download_bytes > 0 ? State::not_installed
                                         : State::running;
    row.url = row.state == State::running ? "http://127.10.0.1:8088" : "";
    row.memory_bytes = row.state == State::running ? 109'000'000 : 0;
}

api::ResponseBody ScriptedSql::run(const api::Command& command) {
    if (const auto* it = command.get_if<api::ExecuteSql>()) return execute(*it);
    if (const auto* it = command.get_if<api::FetchSqlRows>()) return fetch(*it);
    if (command.is<api::DescribeSqlCatalog>()) return catalog;
    if (command.is<api::DiagnoseSqlQuery>()) return diagnostics;
    if (command.is<api::ListSqlServers>()) {
        return api::SqlServersResponse{{{row.url,
                                         "a",
                                         row.problem.empty() ? "running" : "restarting",
                                         row.problem,
                                         4242,
                                         0,
                                         row.memory_bytes,
                                         {"INFO Reading the command topic"}}}};
    }
    if (const auto* it = command.get_if<api::InferSqlStream>()) {
        return api::SqlInferenceResponse{it->topic,
                                         "CREATE STREAM " + it->topic +
                                             " (url STRING)\n  WITH (KAFKA_TOPIC = '" + it->topic +
                                             "', VALUE_FORMAT = 'JSON');",
                                         {}};
    }

    if (const auto* it = command.get_if<api::CloseSqlCursor>()) {
        cursors.erase(it->cursor);
        return api::Done{};
    }

    if (const auto* it = command.get_if<api::EnableSql>()) row.servers = it->servers;
    if (command.is<api::InstallSql>()) row.download_bytes = 0;
    update_state();
    return api::Done{};
}

api::SqlResultResponse ScriptedSql::execute(const api::ExecuteSql& command) {
    using Kind = api::SqlStatementKind;
    if (results.contains(command.statement)) return results.at(command.statement);

    api::SqlResultResponse result{.properties = command.properties, .variables = command.variables};
    const Kind kind = api::sql_statement_kind(command.statement);
    if (kind != Kind::push_query && kind != Kind::pull_query) {
        result.message = "Statement executed";
        return result;
    }

    result.columns = revenue_columns();
    result.cursor = ++last_cursor_;
    result.query_id = "transient_" + std::to_string(result.cursor);
    cursors[result.cursor] = kind == Kind::push_query;
    return result;
}

api::ResponseBody ScriptedSql::fetch(const api::FetchSqlRows& command) {
    if (!cursors.contains(command.cursor))
        return api::Failed{kafka::ErrorCode::resource_not_found, "The cursor is closed."};
    const auto end = rows.begin() + std::min<std::ptrdiff_t>(command.max_rows, std::ssize(rows));
    api::SqlRowsResponse response{.rows = {rows.begin(), end}};
    rows.erase(rows.begin(), end);
    response.finished = rows.empty() && !cursors.at(command.cursor);
    if (response.finished) cursors.erase(command.cursor);
    return response;
}

void ScriptedSession::add_sample_sql() {
    sql.add_samples();
    for (const api::SqlSource& source : sql.catalog.sources)
        if (!topics_.contains(source.topic)) add_topic(source.topic, 6, 240'000);
    publish_sql();
}

void ScriptedSession::publish_sql() {
    cluster_.layout->features.set_count(api::sql_servers_setting, sql.row.servers);
    cluster_.features.edit<api::SqlRow>() = sql.row;
    feed_.put(cluster_);
}

bool ScriptedSession::run_sql(api::RequestId request_id, const api::Command& command) {
    if (!command.is_one_of(api::SqlCommands())) return false;
    feed_.respond(request_id, sql.run(command));
    if (sql.row != cluster_.features.get<api::SqlRow>()) publish_sql();
    return true;
}

} // namespace support
