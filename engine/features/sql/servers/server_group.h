#pragma once
// Starts and stops SQL servers until they match a plan. Only the destructor waits for them. Thread: `sql`.

#include "features/sql/servers/server_process.h"
#include "services/components/jars/class_archive.h"
#include "services/components/state_folder.h"

namespace sql {

class ServerGroup {
public:
    struct Snapshot {
        PoolStatus status;
        /// The latest process of each entry of `status.servers`, for its log. It may be null.
        std::vector<std::shared_ptr<const ServerProcess>> processes;
    };

    explicit ServerGroup(std::filesystem::path cache) : cache_(std::move(cache)) {}
    ~ServerGroup();

    /// Takes one step.
    Snapshot reconcile(const PoolPlan& plan, const std::stop_token& stop);
    /// Ends the back-off of whatever has failed.
    void retry();

private:
    /// A server's place. It keeps its state stores across restarts and AZ faults.
    struct Slot {
        std::unique_ptr<components::StateFolder> folder;
        std::shared_ptr<ServerProcess> process;
        bool is_alive() const { return process && !process->has_ended(); }
    };
    void open_installation(const std::stop_token& stop);
    ServerStatus keep_running(Slot& slot, const ServerConfig& config, const ServerPlacement& placement);

    const std::filesystem::path cache_;
    std::optional<base::Result<components::JavaInstallation>> installation_;
    base::Instant next_attempt_{};
    std::optional<components::ClassArchive> archive_;
    std::vector<Slot> slots_;
};

} // namespace sql
