#pragma once
// One supervised SQL server. Thread: `sql`; log() may be called from any thread.

#include "features/sql/servers/server_config.h"
#include "features/sql/servers/server_status.h"
#include "services/components/supervisor.h"

#include <atomic>

namespace sql {

class ServerProcess {
public:
    /// Starts `command`, whose working directory is the server's folder. The destructor waits for its end.
    ServerProcess(ServerConfig config, ServerPlacement placement, const platform::CommandLine& command);

    /// Returns at once. A running server commits and leaves its groups, unless `kill` is set.
    void stop(bool kill);
    bool has_ended() const { return supervisor_.status().state == components::ProcessState::stopped; }
    bool matches(const ServerConfig& config, const ServerPlacement& placement) const {
        return config == config_ && placement == placement_;
    }
    ServerStatus status() const;
    /// The latest output with masked secrets, oldest line first.
    std::vector<std::string> log() const { return supervisor_.recent_output(); }

private:
    components::SupervisedProgram program(const platform::CommandLine& command);
    // These run on the supervisor's thread.
    std::string prepare_start(const std::filesystem::path& folder);
    void read_line(std::string& line);
    std::string explain_exit(std::string_view event);

    const ServerConfig config_;
    const ServerPlacement placement_;
    bool stopping_ = false;
    std::atomic<std::uint16_t> port_ = placement_.endpoint.port;
    std::atomic<bool> last_run_was_ready_ = false;
    // Only the supervisor's thread uses these two.
    bool ready_ = false;
    std::string last_message_;
    components::Supervisor supervisor_; ///< Last, because its thread uses the other members.
};

} // namespace sql
