// Runs other programs so that neither they nor their descendants outlive this process, even if it is killed
// with SIGKILL. Any thread that may block.
#pragma once

#include "base/clock.h"
#include "base/result.h"
#include "platform/spawn.h"

#include <filesystem>
#include <map>
#include <stop_token>
#include <string>
#include <vector>

namespace components {

struct ProcessResult {
    int exit_code = 0; ///< 128 plus the signal's number if a signal ended it.
    bool timed_out = false;
    bool output_truncated = false; ///< Standard output exceeded the limit.
    std::string output;
    std::string error_output; ///< The last 64 KiB.
};

/// Runs a program to its end, with `input` as its standard input. The program is killed after `timeout`.
/// Its descendants are killed when it ends. Fails if it cannot be started or `stop` is requested.
base::Result<ProcessResult> run_process(const platform::CommandLine& command, std::string_view input,
                                        base::Duration timeout, std::size_t max_output_bytes,
                                        const std::stop_token& stop);

} // namespace components
