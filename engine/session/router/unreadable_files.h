#pragma once
// Finds the stored files of a cluster that cannot be read. Any thread that may read files.

#include <filesystem>
#include <string>
#include <vector>

namespace router {

/// How often a session looks again, so that a problem ends soon after the user has repaired its file.
inline constexpr int unreadable_files_interval_s = 5;

/// Returns a message with the cause and the next step for each file. `folder` is the data folder of a local
/// cluster, or the state folder of a context. It may be empty.
std::vector<std::string> unreadable_files(const std::filesystem::path& folder);

} // namespace router
