// Marks a process and all its descendants as a helper of Riparium (.github/SECURITY.md). Any thread.
//
// The mark is the soft limit RLIMIT_LOCKS, which Linux has not enforced since 2.4.25. Unlike the environment,
// the parent and the process group, it stays when a program becomes a daemon. Sources: getrlimit(2), proc(5).
#pragma once

#include <string>
#include <vector>

namespace platform {

/// The values are the limits. io.riparium.access.PeerKind has them too.
enum class HelperKind {
    connect_worker = 101,
    sql_server = 102,
    function = 103, ///< The AWS emulator or a Lambda function.
};

/// Returns a command line that sets the mark, and then runs `arguments` in the same process.
inline std::vector<std::string> as_helper(HelperKind kind, std::vector<std::string> arguments) {
    const std::string soft_limit = "--locks=" + std::to_string(static_cast<int>(kind)) + ':';
    arguments.insert(arguments.begin(), {"prlimit", soft_limit, "--"});
    return arguments;
}

} // namespace platform
