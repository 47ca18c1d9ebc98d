#pragma once
// An exported snapshot: a tar file in LZ4 frames, with the manifest, `nodes.json`, and then the other files
// of a data folder. Nothing in it is trusted. Any thread that may block. Source: decision 0194.

#include "api/commands/snapshot_commands.h"
#include "api/rows/layout.h"
#include "base/result.h"

#include <filesystem>
#include <stop_token>

namespace local {

/// The limits of a file's content when it is unpacked.
inline constexpr std::int64_t max_snapshot_bytes = std::int64_t{64} << 30;
inline constexpr std::int64_t max_snapshot_files = 1'000'000;

/// Replaces the file atomically. Only its owner can read it.
base::Result<> export_snapshot(const std::filesystem::path& data_dir, const api::ExportSnapshot& command,
                               const std::stop_token& stop);

/// Makes `data_dir` the folder of a new cluster with addresses of its own. Fails without a change if the
/// folder holds a cluster, or if the file is damaged or too large.
base::Result<> import_snapshot(const std::filesystem::path& file, const std::filesystem::path& data_dir);

/// Whether a broker in the folder has the topics of Kafka Connect.
bool has_connect_topics(const std::filesystem::path& data_dir);

} // namespace local
