#pragma once
// Starts other programs. process_group.h adds a watchdog for those that must not outlive this process.
// Any thread that may block.

#include "base/clock.h"
#include "platform/descriptor.h"

#include <filesystem>
#include <functional>
#include <map>
#include <string>
#include <vector>

namespace platform {

struct CommandLine {
    std::vector<std::string> arguments;             ///< The first is looked up in PATH.
    std::map<std::string, std::string> environment; ///< Nothing is inherited.
    std::filesystem::path folder;                   ///< Its working directory. Empty keeps the current one.
};

/// Returns this process's environment.
std::map<std::string, std::string> current_environment();

/// Returns the process ID, or a negated errno. `descriptors` become the child's 0, 1, 2 and so on; -1 stands
/// for /dev/null. It inherits no others. A `group` of 0 creates a process group, and -1 keeps this process's.
int spawn(const CommandLine& command, std::initializer_list<int> descriptors, int group);

/// Unlike a pipe, a file in memory needs no writer while the program runs, and cannot raise SIGPIPE.
Descriptor memory_file(std::string_view content);
/// Returns the write end, which is empty after a failure.
Descriptor open_pipe(Descriptor& read_end);
/// Appends what the pipe holds now, and closes it at its end.
void read_pipe(Descriptor& pipe, short events, std::string& text);

struct RunOptions {
    base::Duration timeout{};
    std::string_view input{};
    bool captures_output = true; ///< Otherwise standard output is discarded, and standard error inherited.
    bool has_own_group = true;   ///< A timeout then kills its children too, but Ctrl+C does not reach it.
    std::function<bool()> is_cancelled{}; ///< Polled every 10 ms.
};

struct RunResult {
    int start_error = 0; ///< An errno value.
    bool timed_out = false;
    std::string failure{}; ///< Empty after exit code 0. Otherwise a predicate, such as "exited with code 3".
    std::string output{}, error_output{}; ///< More than 64 KiB in either is a failure.
};

/// Runs a short command of the user's. Whatever it leaves running in the background stays.
RunResult run_to_exit(const CommandLine& command, const RunOptions& options);

} // namespace platform
