#pragma once
// ManagedServers installs and runs the SQL servers of a local or an external session. It handles InstallSql,
// CancelSqlInstall and ListSqlServers. Thread: the session's loop, which must have stopped before this is
// destroyed. Source: decision 0099.

#include "features/sql/api/sql_row.h"
#include "features/sql/client/sql_service.h"
#include "features/sql/servers/server_pool.h"
#include "services/components/progress.h"

#include <thread>

namespace sql {

class ManagedServers final : public router::Service {
public:
    /// `on_changed` is called when the row or the running servers may have changed.
    ManagedServers(net::Loop& loop, router::Responder& responder, std::function<void()> on_changed)
        : loop_(loop), responder_(responder), on_changed_(std::move(on_changed)) {}

    void register_commands(router::CommandRouter& router) override;

    /// An error stops the servers, and becomes the problem. Call it every second, to notice crashes early.
    void update(const base::Result<PoolPlan>& plan);
    /// Starts whatever has failed again.
    void retry();
    PoolStatus status() const { return pool_ ? pool_->status() : PoolStatus(); }
    /// Points `client` at the running servers, or gives it the reason why there are none: `when_off` if none
    /// is planned. Returns the row, with the URL of the first running server.
    api::SqlRow connect_client(SqlService& client, const base::Error& when_off) const;

private:
    void install(api::RequestId request_id);
    void finish_install(const base::Result<>& result);

    net::Loop& loop_;
    router::Responder& responder_;
    const std::function<void()> on_changed_;
    std::int32_t planned_ = 0;
    std::string problem_;
    std::vector<api::RequestId> install_requests_; ///< They share the installation in progress.
    components::InstallProgress progress_;
    std::optional<ServerPool> pool_; ///< It is created for the first server.
    std::jthread installer_;
};

} // namespace sql
