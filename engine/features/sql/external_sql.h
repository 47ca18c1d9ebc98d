#pragma once
// ExternalSql serves streaming SQL for a context, through the ksqlDB server that it names or through servers
// on this machine, and keeps ClusterRow::sql current. Thread: the session's loop. Source: decision 0099.

#include "features/sql/client/managed_servers.h"
#include "features/sql/sql_settings.h"
#include "session/external/external_session.h"
#include "session/external/model/cluster_model.h"

namespace sql {

class ExternalSql {
public:
    ExternalSql(net::Loop& loop, const base::Clock& clock, router::Responder& responder,
                external::ClusterModel& model, const external::SessionOptions& options);

    /// `cluster_router` has the commands that need a reachable cluster.
    void register_commands(router::CommandRouter& session_router, router::CommandRouter& cluster_router);
    void configure(base::Result<SqlSettings> settings);
    /// Call it when the session's state or its read-only mode has changed.
    void refresh();
    void tick();
    void cancel_changes() { client_.cancel_changes(); }
    /// See SqlResourceService::UnstartedServer.
    std::string unstarted_command_topic() const;

private:
    base::Result<> enable(std::int32_t servers);
    base::Result<PoolPlan> make_plan() const;
    base::Error why_off() const;
    void publish();

    external::ClusterModel& model_;
    const external::SessionOptions& options_;
    base::Result<SqlSettings> settings_;
    std::optional<std::int32_t> chosen_servers_; ///< EnableSql overrides the context for this session.
    bool is_needed_ = options_.starts_sql;
    SqlService client_;
    ManagedServers servers_;
};

} // namespace sql
