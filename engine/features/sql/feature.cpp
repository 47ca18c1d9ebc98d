#include "features/feature.h"

#include "features/sql/api/sql_row.h"
#include "features/sql/api/sql_script.h"
#include "features/sql/external_sql.h"
#include "features/sql/local_sql_service.h"
#include "features/sql/sql_section.h"
#include "session/ipc/archive.h"
#include "session/local/feature_host.h"

namespace sql {
namespace {

void add_local_services(local::FeatureHost& host) {
    auto& declared = host.add<DeclaredSqlService>();
    host.add<LocalSqlService>(host.find<schema_registry::SchemaRegistryService>(), declared);
}

std::any load_settings(const api::Context& context) {
    return sql_settings(context);
}

base::Result<> validate_settings(const api::Context& context) {
    const auto loaded = sql_settings(context);
    return loaded ? base::Result<>() : loaded.error();
}

base::Result<> test_ksqldb(const api::Context& context) {
    const auto settings = sql_settings(context);
    if (!settings) return settings.error();
    if (!settings->ksqldb) return {};

    http::ClientRequest request = settings->ksqldb->prototype;
    request.url = settings->ksqldb->urls.front() + "/info";

    const auto response = http::fetch(request);
    if (!response) return response.error();
    if (response->status == 200) return {};
    return base::Error(base::ErrorCategory::invalid_config,
                       fmt::format("The server responded with HTTP {}. Check ksql.url and its credentials.",
                                   response->status));
}

} // namespace
} // namespace sql

namespace features {

Feature sql_feature() {
    using namespace sql;
    return {
        .messages =
            ipc::message_types(api::SqlCommands(), api::SqlResponses(), base::TypeList<api::SqlRow>()),
        .local = local::Extension{.add_services = add_local_services, .certificate = "sql-server"},
        .external = external::Extension{external::make_feature_service<ExternalSql>, load_settings},
        .context_check = contexts::ServiceCheck{"Streaming SQL", validate_settings, test_ksqldb},
        .cluster_settings = {api::sql_servers_setting},
        .document_sections = {document_section()},
        .compared_resources = {{api::ResourceType::sql, &api::ClusterResources::sql, compared_fields}},
    };
}

} // namespace features
