#pragma once
// The running copies of the user's application. None of their processes outlives this object or this process.
// An instance has an index from 0. Users see that index plus 1. Use it from one thread.
// Source: decision 0174.

#include "features/scenarios/run/program.h"

namespace scenarios {

/// Holds the instance's number, from 1, so that it can choose its own port, folder or transactional.id.
inline constexpr const char* instance_variable = "RIPARIUM_INSTANCE";

/// An end that was not caused by kill() or terminate().
struct InstanceExit {
    int instance = 0;
    ProgramExit exit{};
    bool restarts = false; ///< A later poll() starts it again.
};

struct InstanceChanges {
    std::vector<InstanceExit> exits;
    std::vector<int> restarted;
};

class Instances {
public:
    /// Starts nothing. With `restarts`, poll() starts an instance again after it has exited by itself.
    Instances(platform::CommandLine command, bool restarts);

    /// One more than the highest index that was ever started.
    int count() const { return count_; }

    /// Does nothing if it is running. `variables` are added to its environment for this start only.
    base::Result<> start(int instance, const std::map<std::string, std::string>& variables = {});
    /// Its processes stop at once, and are dead on return. It also cancels a pending restart.
    void kill(int instance);
    /// Sends SIGTERM, and does not wait. It also cancels a pending restart.
    void terminate(int instance);
    void freeze(int instance, bool frozen);
    /// Sends SIGTERM to all, and kills those that still run after `grace`.
    void stop_all(base::Duration grace);

    /// Reports each exit once, and makes the restarts that are due. Call it many times a second.
    InstanceChanges poll();
    /// While suspended, an exit of this instance is not followed by a restart.
    void suspend_restarts(int instance, bool suspended);

    bool is_running(int instance) const;
    /// It also knows the dead processes that it has looked up, started or signalled.
    std::optional<int> instance_of(int pid) const;

    /// About the last mebibyte of what it has printed since its last start.
    std::string output(int instance) const;
    /// The end of the output of all instances and starts, with a heading for each start.
    std::string log() const;

private:
    struct Slot {
        std::unique_ptr<Program> program; ///< The program of the last start.
        std::string earlier_log;
        int starts = 0;
        base::Instant started_at{};
        bool is_exit_noted = false, is_restart_suspended = false;
        base::Duration restart_delay{};
        std::optional<base::Instant> restart_at;
    };

    /// Null if it was never started.
    Program* program_of(int instance) const;
    void note_exit(int instance);
    void remember(int instance, const std::vector<int>& processes) const;

    platform::CommandLine command_;
    bool restarts_;
    int count_ = 0;
    std::map<int, Slot> slots_;
    InstanceChanges changes_;           ///< The changes since the last poll().
    mutable std::map<int, int> owners_; ///< The instance by process ID.
};

} // namespace scenarios
