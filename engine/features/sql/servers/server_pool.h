#pragma once
// Runs the SQL servers of one cluster on its own thread, `sql`. The owner states a plan and reads the status.
// All methods are thread-safe, and none waits for a server.

#include "features/sql/servers/server_config.h"
#include "features/sql/servers/server_status.h"

#include <functional>
#include <memory>

namespace sql {

class ServerPool {
public:
    /// `cache` has the components. `on_status` is called on the pool's thread whenever the status may have
    /// changed, and must not call the pool.
    ServerPool(std::filesystem::path cache, std::function<void()> on_status);
    /// Stops the servers and deletes their state in the background. The process waits for that when it exits.
    ~ServerPool();

    /// From now on, the status lists every planned server, and no outdated one as running.
    void update(const PoolPlan& plan);
    /// Starts whatever has failed again, without a back-off.
    void retry();
    PoolStatus status() const;
    api::SqlServersResponse list(std::int32_t log_lines) const;

private:
    struct State;
    std::unique_ptr<State> state_;
};

} // namespace sql
