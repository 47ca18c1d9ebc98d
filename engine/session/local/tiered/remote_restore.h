#pragma once
// Copies the remote part of every partition back to its replicas, for the export to Apache Kafka. The store
// is only read. Any thread that may block. Source: decision 0103.

#include "platform/disk.h"

#include <functional>
#include <stop_token>

namespace local {

struct RestoreOptions {
    std::stop_token stop;
    /// Called before each download, with its number from 1 and the number of downloads.
    std::function<void(std::size_t segment, std::size_t total)> on_progress;
};

/// Returns the topics that have remote.storage.enable=true. Fails before the first download if the disk is
/// too small or some offsets are in neither tier. After an error or a crash, each replica is complete or
/// unchanged, and the call can be repeated. REQUIRES: the caller holds DataDir::lock(); no encryption.
base::Result<std::vector<std::string>> restore_remote_segments(platform::Disk& disk,
                                                               const std::filesystem::path& data_dir,
                                                               const RestoreOptions& options);

} // namespace local
