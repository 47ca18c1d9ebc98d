#pragma once
// LocalSqlService plans the cluster's SQL servers, relays their REST API, and keeps ClusterRow::sql current.
// Thread: control. Source: decision 0099.

#include "session/local/connect/rest_relay.h"
#include "session/local/connect/worker_access.h"
#include "session/local/services/schema_registry_service.h"
#include "session/local/sql/declared_sql_service.h"
#include "session/sql_client/managed_servers.h"

namespace local {

class LocalSqlService final : public ClusterService {
public:
    LocalSqlService(ClusterContext& cluster, const SchemaRegistryService& registry,
                    DeclaredSqlService& declared);

    void register_commands(router::CommandRouter& router) override;
    base::Result<> prepare() override;
    void start() override;
    void tick() override;
    void drain(std::function<void()> done) override;
    void on_brokers_changed() override { submit_plan(); }

private:
    base::Result<> enable(std::int32_t servers);
    bool wants_servers() const { return active_ && cluster_.layout.sql_servers > 0; }
    sql::ServerConfig make_config(const kafka_connect::KafkaAccess& access) const;
    base::Result<sql::PoolPlan> make_plan();
    void submit_plan();
    void publish();

    ClusterContext& cluster_;
    const SchemaRegistryService& registry_;
    DeclaredSqlService& declared_;
    const sql::ServerConfig user_config_ = sql::user_config(components::current_environment());
    std::optional<std::int32_t> choice_for_next_start_;
    bool active_ = false; ///< From start() until drain().
    WorkerAccess access_{cluster_, "sql-server"};
    sql_client::SqlService client_;
    sql_client::ManagedServers servers_;
    RestRelay relay_;
};

} // namespace local
