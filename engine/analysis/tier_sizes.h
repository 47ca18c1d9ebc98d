#pragma once
// Sizes of tiered topics (KIP-405), in bytes. The tiers overlap, because a copied segment stays on the
// brokers until local retention deletes it. Pure; any thread.

#include "api/rows/row_store.h"

#include <algorithm>

namespace api {

/// Resolves the value -2 of local.retention.ms or local.retention.bytes. -1 is unlimited.
constexpr std::int64_t local_retention(std::int64_t local, std::int64_t total) {
    return local == -2 ? total : local;
}

/// Estimates the part of a topic that only the remote tier has, from its share of the remote offsets.
inline std::int64_t remote_only_size(const RowStore& rows, const TopicRow& topic) {
    if (topic.remote_size == 0) return 0;

    double bytes = 0;
    for (auto at = rows.partitions.lower_bound({topic.name, 0});
         at != rows.partitions.end() && at->first.topic == topic.name; ++at) {
        const PartitionRow& row = at->second;
        if (!row.remote || row.remote->highest_remote_offset < row.log_start_offset) continue;

        const double share =
            static_cast<double>(row.remote->local_log_start_offset - row.log_start_offset) /
            (static_cast<double>(row.remote->highest_remote_offset - row.log_start_offset) + 1);
        bytes += static_cast<double>(row.remote->size) * std::clamp(share, 0.0, 1.0);
    }

    return static_cast<std::int64_t>(bytes);
}

/// The size of one copy of a topic's records, in whichever tier they are.
inline std::int64_t unreplicated_size(const RowStore& rows, const TopicRow& topic) {
    return topic.size / std::max(1, topic.replication_factor) + remote_only_size(rows, topic);
}

} // namespace api
