#pragma once
// `losses.json` in a cluster's data folder. It stores each partition's committed offset at the time of a
// power loss or a lost volume, and the losses that the user has not dismissed. The first leaders after a
// restart are checked against it. Any thread; reads and writes a file.

#include "api/rows/rows.h"
#include "platform/disk.h"

namespace local {

inline constexpr const char* loss_list_name = "losses.json";

struct PartitionLossState {
    base::TopicId topic; ///< An ID, so that a recreated topic starts without losses.
    std::int32_t partition = 0;
    std::int32_t leader_epoch = -1; ///< The epoch in which `committed` was reported.
    std::int64_t committed = 0;     ///< The offset after the last committed record.
    api::RecordLoss lost;
    bool operator==(const PartitionLossState&) const = default;
};

/// Replaces the file atomically and durably.
base::Result<> save_losses(platform::Disk& disk, const std::filesystem::path& data_dir,
                           const std::vector<PartitionLossState>& partitions);
/// Returns an empty list if there is no file. Fails if the file cannot be read.
base::Result<std::vector<PartitionLossState>> load_losses(platform::Disk& disk,
                                                          const std::filesystem::path& data_dir);

} // namespace local
