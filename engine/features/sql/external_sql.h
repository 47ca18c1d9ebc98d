#pragma once
// ExternalSql serves streaming SQL for a context, through the ksqlDB server that it names or through servers
// on this machine, and keeps SqlRow current. Thread: the session's loop. Source: decision 0099.

#include "features/sql/client/managed_servers.h"
#include "features/sql/client/sql_resource_service.h"
#include "features/sql/sql_settings.h"
#include "session/external/feature_service.h"

namespace sql {

class ExternalSql final : public external::FeatureService {
public:
    explicit ExternalSql(const external::FeatureHost& host);

    void register_commands(router::CommandRouter& session_router,
                           router::CommandRouter& cluster_router) override;
    void configure(const api::Context& context, const std::any& settings) override;
    void refresh() override;
    void tick(bool has_rows) override;
    void cancel_changes() override { client_.cancel_changes(); }

private:
    /// See SqlResourceService::UnstartedServer.
    std::string unstarted_command_topic() const;
    base::Result<> enable(std::int32_t servers);
    base::Result<PoolPlan> make_plan() const;
    base::Error why_off() const;
    void publish();

    external::ClusterModel& model_;
    const external::SessionOptions& options_;
    base::Result<SqlSettings> settings_;
    std::optional<std::int32_t> chosen_servers_; ///< EnableSql overrides the context for this session.
    bool is_needed_ = options_.is_long_lived;
    SqlResourceService resources_;
    SqlService client_;
    ManagedServers servers_;
};

} // namespace sql
