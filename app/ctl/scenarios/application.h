#pragma once
// The user's application during a scenario, or a `background` step. Neither it nor its descendants outlive
// this object. Use it from one thread; another one reads the output, so that the program never blocks on it.

#include "base/result.h"
#include "platform/spawn.h"

#include <mutex>
#include <optional>
#include <thread>

namespace ctl {

class Application {
public:
    explicit Application(platform::CommandLine command) : command_(std::move(command)) {}

    /// Does nothing if it is running.
    base::Result<> start();
    /// Sends SIGKILL to all its processes, and waits for them.
    void kill() { reader_ = {}; }
    /// Sends SIGTERM. The end that follows is not reported by unexpected_end().
    void terminate();
    void freeze(bool frozen);

    bool is_running() const;
    /// Says why it ended by itself since start(), such as "exited with code 1". Empty if it did not.
    std::string unexpected_end() const;
    /// About the last mebibyte of standard output and standard error.
    std::string output() const;

private:
    void signal_group(int signal) const;
    /// Returns false after an unexpected end.
    bool record(const std::string& text, std::optional<int> exit_code);

    platform::CommandLine command_;
    mutable std::mutex mutex_;
    int group_ = 0; ///< The ID of its process group, or 0 if it is not running.
    bool is_terminating_ = false;
    std::size_t output_bytes_ = 0;
    std::string output_, unexpected_end_;
    std::jthread reader_; ///< It owns the processes.
};

} // namespace ctl
