// A program and its descendants, in a process group with a watchdog that ends them when this process ends
// (decision 0075). One thread at a time.
#pragma once

#include "base/result.h"
#include "platform/descriptor.h"
#include "platform/spawn.h"

#include <optional>

namespace platform {

struct ResourceUsage {
    std::int64_t resident_bytes = 0;
    double cpu_seconds = 0;
};

class ProcessGroup {
public:
    struct Options {
        std::string_view input;
        bool merge_output = false; ///< Standard error goes to standard output.
        /// If this process dies, the time between SIGTERM and SIGKILL.
        base::Duration stop_timeout{};
        std::filesystem::path temporary_folder{}; ///< If this process dies, it is deleted after the program.
        int input_descriptor = -1;                ///< If set, it is the standard input instead of `input`.
    };

    ProcessGroup() = default;
    /// Kills the program and its descendants.
    ~ProcessGroup();
    ProcessGroup(const ProcessGroup&) = delete;
    ProcessGroup& operator=(const ProcessGroup&) = delete;

    /// Call it once. The other methods require that it succeeded.
    base::Result<> start(const CommandLine& command, const Options& options);
    /// Waits up to `timeout` for output or the program's end, and appends the output. Returns the exit code
    /// after the end, or 128 plus the signal's number.
    std::optional<int> poll(base::Duration timeout, std::string& output, std::string& error_output);
    /// Sends SIGTERM to the program only.
    void terminate();

    int pid() const { return program_; }
    /// Reads /proc, which takes milliseconds.
    ResourceUsage usage() const;

    /// These four cover the program and its live descendants, even those that have left the group. Another
    /// thread may call them during poll(). All but contains() read /proc.
    bool contains(int process) const;
    std::vector<int> members() const;
    /// These return the members. Those in the group stop or get the signal before /proc is read.
    std::vector<int> kill_members() const;
    /// REQUIRES: `signal` is SIGTERM, SIGSTOP or SIGCONT, which the watchdog survives.
    std::vector<int> signal_members(int signal) const;

private:
    int watchdog_ = 0, program_ = 0;
    std::uint64_t mark_ = 0; ///< A resource limit that the descendants inherit.
    std::optional<int> exit_code_;
    Descriptor lifeline_; ///< The watchdog's standard input.
    Descriptor output_, error_output_, exit_event_;
};

} // namespace platform
