#pragma once
// This process, and the children that share its terminal or its code. spawn.h starts other programs. Any
// thread, unless stated otherwise.

#include "platform/signals.h"

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace platform {

struct ExitStatus {
    int pid = 0;
    int code = 0; ///< As in shells: 128 plus the signal's number if it was killed.
    bool was_killed = false;
};

struct ForegroundChild {
    enum class Failure { none, no_descriptor, no_process, not_executed };

    int pid = -1;
    Failure failure = Failure::none;
    int error = 0; ///< An errno value.
};

inline constexpr int any_child = -1;

int process_id();

/// The effective user.
unsigned user_id();

/// Returns the file of this program, or an empty path.
std::filesystem::path executable_path();

/// These change the environment. REQUIRES: no other thread reads it meanwhile.
void set_variable(const char* name, const char* value);
void unset_variable(const char* name);

/// Returns the NAME=VALUE entries with which a process started, or none if they cannot be read.
std::vector<std::string> environment_of(int pid);

/// Like std::atexit(), but `handler` receives the exit code and a null pointer.
void call_at_exit(void (*handler)(int, void*));

/// Copies this process. Returns 0 in the child; in the parent, the child's ID or -1.
/// REQUIRES: no other thread is running.
int fork_process();

/// Makes a new child receive SIGTERM when the thread that started it ends. Exits with code 1 if `parent` has
/// already ended. Async-signal-safe.
void terminate_with_parent(int parent);

/// Starts a session whose ID is this process's, and disconnects standard input and output.
void detach_from_terminal();

/// Returns -1 if the process does not exist.
int process_group_of(int pid);

/// Kills the processes of a session, except the leaders of its groups.
void kill_session_members(int session);

/// Starts a command with this process's streams and environment, and the signal mask `mask`. See also
/// terminate_with_parent().
ForegroundChild spawn_in_foreground(const std::vector<std::string>& words, const Signals& mask);

/// Waits until the child has ended, and releases its ID.
ExitStatus wait_for_child(int pid);

/// Like wait_for_child(), but returns nothing instead of waiting. `pid` may be any_child.
std::optional<ExitStatus> poll_child(int pid);

} // namespace platform
