// File access for code that runs under with_install_lock(). Any thread that may block.
#pragma once

#include <filesystem>
#include <vector>

namespace components {

/// Returns an empty string if the file cannot be read.
std::string file_content(const std::filesystem::path& file);
/// Creates the file and its folders if needed. Throws std::filesystem::filesystem_error.
void append_to_file(const std::filesystem::path& file, std::string_view data);
/// Returns the sorted entries of a folder, or none if it cannot be read.
std::vector<std::filesystem::path> folder_entries(const std::filesystem::path& folder);

} // namespace components
