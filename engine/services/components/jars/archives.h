// Reads untrusted ZIP and tar archives, and writes jars and tar files, with libarchive. Any thread that may
// block.
#pragma once

#include "base/result.h"

#include <filesystem>
#include <functional>
#include <map>
#include <stop_token>
#include <vector>

namespace components {

struct ArchiveEntry {
    enum class Kind { file, folder, link_or_device };
    std::string path; ///< As stored. It may be absolute or contain "..".
    Kind kind = Kind::file;
    std::int64_t bytes = 0;
    /// Passes the content to `sink` in parts, never more than `bytes` in all. Call it at most once.
    std::function<base::Result<>(const std::function<void(std::string_view)>& sink)> read;
};

/// What may still be read. Several archives can share one budget.
struct ArchiveBudget {
    std::int64_t bytes = 0; ///< Uncompressed, including the entries' paths.
    std::int64_t entries = 0;
};

enum class ArchiveFormats { zip, zip_or_tar, tar_lz4 };

/// Calls `visit` for each entry until it fails. The message of another error is a predicate for the archive's
/// name, such as "is corrupt (Truncated input file)".
base::Result<> read_archive(const std::filesystem::path& file, ArchiveFormats formats, ArchiveBudget& budget,
                            const std::stop_token& stop,
                            const std::function<base::Result<>(const ArchiveEntry&)>& visit);

/// `entries` maps paths to contents. Fails if libarchive is missing, and throws
/// std::filesystem::filesystem_error if the file cannot be written.
base::Result<> write_jar(const std::filesystem::path& file,
                         const std::map<std::string, std::string>& entries);

/// Writes the format `tar_lz4`, with a checksum for each block. `entries` has each path in the archive, with
/// the file to store there. Throws std::filesystem::filesystem_error if a file cannot be read or written.
base::Result<> write_tar(const std::filesystem::path& file,
                         const std::vector<std::pair<std::string, std::filesystem::path>>& entries,
                         const std::stop_token& stop);

} // namespace components
