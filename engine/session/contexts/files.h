#pragma once
// Reads the files that a context names. Any thread that may block.

#include "base/result.h"

#include <filesystem>

namespace contexts {

inline base::Error config_error(std::string message) {
    return {base::ErrorCategory::invalid_config, std::move(message)};
}

/// Refuses a file above 4 MiB, and anything but a regular file unless `allow_pipe` is set, because a pipe or
/// a device may never end. The error is a fragment, such as "there is no such file".
base::Result<std::string> read_small_file(const std::filesystem::path& file, bool allow_pipe = false);

/// Returns an empty string if the variable is not set.
std::string environment(const char* name);

} // namespace contexts
