#pragma once
// Finds the stored files of a cluster that cannot be read. One thread, which may read files.

#include <array>
#include <filesystem>
#include <string>
#include <vector>

namespace router {

class UnreadableFiles {
public:
    /// Files that were set aside in `shared_folders`, which all clusters use, are reported too.
    explicit UnreadableFiles(std::vector<std::filesystem::path> shared_folders = {})
        : shared_folders_(std::move(shared_folders)) {}

    /// Sets `messages` to the cause and the next step for each file, and returns whether they have changed.
    /// It parses a file only after it has changed, so it may be called every second.
    /// `folder` is the data folder of a local cluster, or the state folder of a context. It may be empty.
    bool update(const std::filesystem::path& folder, std::vector<std::string>& messages);

private:
    using Stamp = std::array<std::int64_t, 3>;
    std::vector<std::filesystem::path> shared_folders_;
    std::vector<Stamp> stamps_; ///< Of the files that users may edit, as of the last read.
    std::vector<std::string> file_errors_;
};

} // namespace router
