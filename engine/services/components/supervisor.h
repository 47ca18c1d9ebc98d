// Keeps one program running: starts it, waits until it is ready, restarts it with back-off and collects its
// output. It has its own thread, `supervisor`. All methods are thread-safe.
#pragma once

#include "services/components/child_process.h"

#include <functional>
#include <memory>

namespace components {

struct SupervisedProgram {
    std::string name; ///< For logs and messages.
    CommandLine command;
    /// The readiness check. It runs on the supervisor's thread and may block briefly.
    std::function<bool()> is_ready;
    base::Duration start_timeout = std::chrono::seconds(60);
    base::Duration stop_timeout = std::chrono::seconds(10); ///< Between SIGTERM and SIGKILL.
};

enum class ProcessState { starting, running, backing_off };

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
