#pragma once
// The `quorum-state` file next to the metadata log: a controller's epoch and vote, in Kafka's JSON format.
// Losing it would let the controller vote twice, so it is made durable before the controller acts in an
// epoch. Thread: the disk pool. Source: KIP-595.

#include "base/types.h"
#include "platform/disk.h"

#include <optional>
#include <vector>

namespace controller {

/// The highest "data_version" that can be read. Source: Kafka's QuorumStateData.json.
inline constexpr std::int32_t max_quorum_state_version = 1;

struct QuorumState {
    base::BrokerId leader = base::no_broker;
    base::LeaderEpoch epoch{0};
    base::BrokerId voted = base::no_broker; ///< The candidate voted for in this epoch.
    std::vector<base::BrokerId> voters;
};

/// Reads the file from `folder`, the metadata log's folder. Returns nullopt if it does not exist, and an
/// error if it cannot be read or parsed.
base::Result<std::optional<QuorumState>> read_quorum_state(platform::Disk& disk,
                                                           const std::filesystem::path& folder);
/// The file is durable when this returns.
base::Result<> write_quorum_state(platform::Disk& disk, const std::filesystem::path& folder,
                                  const QuorumState& state);

} // namespace controller
