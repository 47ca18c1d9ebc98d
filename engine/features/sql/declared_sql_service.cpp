#include "features/sql/declared_sql_service.h"

#include "session/local/topology/document.h"

namespace sql {

void DeclaredSqlService::take_declared(api::ClusterResources& resources) {
    declare(resources);
    resources.sql.reset();
}

void DeclaredSqlService::declare(const api::ClusterResources& resources) {
    pending_ = {};
    pending_.sql = resources.sql;
    if (resources.sql) pending_.locations = resources.locations;
    next_attempt_ = {};
    problem_.clear();
}

void DeclaredSqlService::amend(api::SqlRow& row) {
    has_server_ = row.state == api::SqlRow::State::running;
    if (!has_server_ || !pending_.sql) return;
    if (problem_.empty()) row.state = api::SqlRow::State::starting;
    if (row.problem.empty()) row.problem = problem_;
}

void DeclaredSqlService::tick() {
    if (applying_ || !pending_.sql || !has_server_ || cluster_.row.state != api::ClusterState::running ||
        cluster_.control.turn_time() < next_attempt_)
        return;
    applying_ = true;
    cluster_.commands.dispatch(
        cluster_.responder.request_with_callback(std::bind_front(&DeclaredSqlService::on_applied, this)),
        api::ApplyResources{pending_});
}

void DeclaredSqlService::on_applied(const api::ResponseBody& body) {
    constexpr std::chrono::seconds retry_backoff{15};

    applying_ = false;
    const auto* failed = body.get_if<api::Failed>();
    if (!failed || !pending_.sql) return declare({});

    next_attempt_ = cluster_.control.turn_time() + retry_backoff;
    problem_ = "A SQL statement of the cluster file was not applied. " + failed->detail;

    // The user may correct the file meanwhile.
    if (const auto document = local::load_cluster_document(cluster_.options.document))
        pending_.sql = document->resources.sql;
}

} // namespace sql
