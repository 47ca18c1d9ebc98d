#pragma once
// Reads the JSON of ksqlDB's REST API and of Riparium's additions to it. A member that is missing or has
// another type gives a default. Pure; any thread.

#include "base/json/containers.h"
#include "base/result.h"
#include "features/sql/api/sql_commands.h"

namespace sql {

using base::elements_of;
using base::members_of;

/// The limit for one response, and for one row of a query.
inline constexpr std::size_t max_response_bytes = 16 << 20;

base::Error unexpected_response();

struct ServerInfo {
    std::string service_id;
    bool is_riparium = false;
};
ServerInfo parse_info(const base::Json& json);

/// `status` is the HTTP status, for a body that has no message.
api::SqlError parse_error(const base::JsonObject& json, int status);
std::vector<std::string> parse_warnings(const base::JsonObject& json);
/// Returns a schema in SQL, such as "ARRAY<STRING>".
std::string parse_type(const base::JsonObject& schema);
std::vector<api::SqlColumn> parse_fields(const base::JsonObject& description);
api::SqlSource parse_source(const base::JsonObject& description);
api::SqlQuery parse_query(const base::JsonObject& json);

/// Collects the sources, queries and functions in a response of /ksql.
api::SqlCatalogResponse parse_catalog(const base::Json& entities, const ServerInfo& server);
api::SqlDiagnosticsResponse parse_diagnostics(const base::JsonObject& json);
api::SqlInferenceResponse parse_inference(const base::JsonObject& json);

} // namespace sql
