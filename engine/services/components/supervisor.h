// Keeps one program running: starts it, waits until it is ready, restarts it with back-off and collects its
// output. It has its own thread, `supervisor`. All methods are thread-safe.
#pragma once

#include "services/components/child_process.h"

#include <functional>
#include <memory>
#include <span>

namespace components {

struct SupervisedProgram {
    std::string name; ///< For logs and messages.
    platform::CommandLine command;
    /// The readiness check. It runs on the supervisor's thread and may block briefly.
    std::function<bool()> is_ready;
    base::Duration start_timeout = std::chrono::seconds(60);
    base::Duration stop_timeout = std::chrono::seconds(10); ///< Between SIGTERM and SIGKILL.
    bool kill_with_parent = false; ///< If this process dies, the program does not get `stop_timeout`.
    /// If set, it receives the output instead of recent_output(), on the supervisor's thread. A call without
    /// lines means that the program is silent or has ended.
    std::function<void(std::span<const std::string> lines)> on_output{};
    /// If it returns true, the program is killed and counts as having exited with code 1. Same thread.
    std::function<bool()> has_failed{};
    /// If set, it turns an event such as "exited with code 1" into ProcessStatus::last_error. Same thread.
    std::function<std::string(std::string_view event)> explain_exit{};
    /// If set, it is called before each start, and returns the program's standard input. Same thread.
    std::function<std::string()> prepare_start{};
    /// If set, it sees each line of output first, and may change it. Same thread.
    std::function<void(std::string& line)> filter_line{};
    /// A folder that is deleted if this process dies while the program runs.
    std::filesystem::path temporary_folder{};
};

enum class ProcessState { starting, running, backing_off, stopped };

struct ProcessStatus {
    ProcessState state = ProcessState::starting;
    int pid = 0, restarts = 0;
    std::int64_t memory_bytes = 0; ///< Resident, including its descendants.
    double cpu_cores = 0;          ///< Recent use, including its descendants.
    std::string last_error;        ///< Why it last ended or failed to start.
};

class Supervisor {
public:
    explicit Supervisor(SupervisedProgram program);
    /// Sends SIGTERM and waits until the program has ended.
    ~Supervisor();

    /// Sends SIGTERM, or SIGKILL if `kill` is set, and returns at once. The state then becomes `stopped`.
    void request_stop(bool kill);
    ProcessStatus status() const;
    /// The program's latest output, oldest line first.
    std::vector<std::string> recent_output() const;
    /// Fails with the cause if the program is not ready within `timeout`.
    base::Result<> wait_until_ready(base::Duration timeout, const std::stop_token& stop) const;

private:
    struct State;
    std::unique_ptr<State> state_;
};

} // namespace components
