#pragma once
// DeclaredSqlService applies the SQL statements of the cluster's document once a SQL server runs. A failure
// does not stop the cluster. It is retried, because a statement may need a topic or a schema that a connector
// creates later. Thread: control. Source: decision 0100.

#include "features/sql/api/sql_row.h"
#include "features/sql/client/sql_resource_service.h"
#include "session/local/cluster_context.h"

namespace sql {

class DeclaredSqlService final : public local::ClusterService {
public:
    explicit DeclaredSqlService(local::ClusterContext& cluster) : cluster_(cluster) {}

    /// REQUIRES: the services of all other resources have registered their commands.
    void register_commands(router::CommandRouter& router) override { resources_.register_commands(router); }
    void take_declared(api::ClusterResources& resources) override;
    void tick() override;
    void on_stopped() override { declare({}); }

    /// Shows running servers as starting until the first attempt has ended, and then adds its failure.
    void amend(api::SqlRow& row);

private:
    void declare(const api::ClusterResources& resources);
    void on_applied(const api::ResponseBody& body);

    local::ClusterContext& cluster_;
    SqlResourceService resources_{cluster_.responder};
    api::ClusterResources pending_;
    base::Instant next_attempt_{};
    std::string problem_;
    bool has_server_ = false, applying_ = false;
};

} // namespace sql
