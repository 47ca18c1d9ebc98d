#pragma once
// What is known of a replica's log, for drawing it as a bar. Positions are offsets. UI thread.

#include "analysis/partition_state.h"
#include "api/rows/row_store.h"

#include <QString>

namespace ui {

struct ReplicaLog {
    std::int64_t end = 0; ///< The end of the part that it shares with the leader.
    /// The records after `end`, which it will truncate. It is a lower bound, because a former leader accepts
    /// writes until it learns of its successor.
    std::int64_t divergent = 0;
    std::int64_t behind = 0; ///< The records of the leader that it lacks.
    bool isEstimate = false; ///< Kafka reports only the size of a replica that is out of sync.

    // These are the same for all replicas of a partition.
    std::int64_t highWatermark = 0;
    std::int64_t from = 0, to = 1;         ///< The range that a bar shows. It is never empty.
    std::optional<std::int64_t> committed; ///< By the group that is shown.

    bool operator==(const ReplicaLog&) const = default;
};

/// Returns nullopt if the replica's position was not measured. `group` may be null.
std::optional<ReplicaLog> replicaLogOf(const api::RowStore& rows, const api::PartitionRow& row,
                                       std::int32_t broker, const api::GroupRow* group);

std::optional<std::int64_t> committedOffset(const api::GroupRow& group, const api::PartitionKey& key);
/// The group whose commits are drawn for the topic: `openGroup`, or else the first by name that has members,
/// or else the first. Null if no group has committed there.
const api::GroupRow* shownGroupOf(const api::RowStore& rows, const std::string& topic,
                                  const std::string& openGroup = {});

/// "Leader", "In sync", "Out of sync", "Offline"
QString replicaRoleText(api::ReplicaState state);
/// "112 behind", or an empty string.
QString behindText(const ReplicaLog& log);
/// Everything that the bar shows, for a tooltip or a screen reader.
QString logDescription(const ReplicaLog& log);

} // namespace ui
