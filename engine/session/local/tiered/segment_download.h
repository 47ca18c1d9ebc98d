#pragma once
// Turns a part of a remote segment into a local segment. Any thread that may block.

#include "kafka/remote_storage/object_store.h"
#include "kafka/tiering/remote_view.h"
#include "platform/disk.h"

namespace local {

/// Downloads and verifies the range once, and writes its log and indexes to each of the partition folders.
/// The files are not synced, and are incomplete after an error. Errors: those of the store and the disk.
base::Result<> download_segment(const std::shared_ptr<remote_storage::ObjectStore>& store,
                                const tiering::SegmentRange& range, platform::Disk& disk,
                                const std::vector<std::filesystem::path>& folders,
                                const std::stop_token& stop);

} // namespace local
