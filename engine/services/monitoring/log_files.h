// Reads a replica's log segments and indexes from disk while the broker writes them. Blocks; any thread.
#pragma once

#include "api/commands/wire_commands.h"
#include "platform/disk.h"

namespace monitoring {

/// `folder` is the replica's log directory. A missing folder has no segments.
base::Result<api::LogFilesResponse> read_log_files(platform::Disk& disk, const std::filesystem::path& folder,
                                                   const api::ReadLogFiles& request);

/// Adds one page of the batches of a segment of `size` bytes, starting at position `from`.
base::Result<> read_batches(const std::shared_ptr<platform::File>& file, std::int64_t from, std::int64_t size,
                            api::LogFilesResponse& response);
/// Adds the entries of both index files that refer to the batches. REQUIRES: `response` has a batch.
void add_index_entries(base::Bytes offsets, base::Bytes times, api::LogFilesResponse& response);

} // namespace monitoring
