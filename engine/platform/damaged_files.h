#pragma once
// A stored file that cannot be read is never overwritten. If the program can go on without it, the file gets
// the suffix ".damaged", and is reported until the user deletes it. Any thread that may block.

#include "base/result.h"

#include <filesystem>
#include <vector>

namespace platform {

inline constexpr std::string_view damaged_suffix = ".damaged";

/// Renames `file`, logs `cause` and returns the new path. It never replaces an earlier damaged file, but
/// repeats the suffix.
base::Result<std::filesystem::path> set_aside_damaged(const std::filesystem::path& file,
                                                      std::string_view cause);

/// The files in `folder` that were set aside, sorted.
std::vector<std::filesystem::path> damaged_files(const std::filesystem::path& folder);

} // namespace platform
