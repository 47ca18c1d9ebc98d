#pragma once
// What `__remote_log_metadata` says about a segment in the remote tier (KIP-405). Sizes are bytes. Values
// only; any thread. Source: Apache Kafka's RemoteLogSegmentMetadata.

#include "base/clock.h"
#include "base/types.h"
#include "base/uuid.h"

#include <optional>
#include <string>
#include <vector>

namespace tiering {

struct TopicIdPartition {
    base::TopicId topic_id;
    std::int32_t partition = 0;
    std::string topic; ///< A legal topic name, if it comes from decode().
    auto operator<=>(const TopicIdPartition&) const = default;
};

/// The first offset of a leader epoch.
struct EpochEntry {
    base::LeaderEpoch epoch;
    base::Offset start;
    bool operator==(const EpochEntry&) const = default;
};

enum class SegmentState : std::int8_t { copy_started, copy_finished, delete_started, delete_finished };

/// Bytes that the remote store attaches to a finished copy (KIP-917).
using CustomMetadata = std::optional<std::vector<base::Byte>>;
/// The default of remote.log.metadata.custom.metadata.max.bytes.
inline constexpr std::size_t max_custom_metadata_bytes = 128;

struct SegmentMetadata {
    TopicIdPartition partition;
    base::Uuid id;             ///< Identifies this copy. Two copies of one segment have different ids.
    base::Offset start_offset; ///< The base offset of the segment.
    base::Offset end_offset;   ///< The last offset, inclusive.
    std::int32_t broker_id = -1;
    base::TimestampMs max_timestamp_ms = base::no_timestamp;
    base::TimestampMs event_timestamp_ms = 0;
    /// Ascending and not empty. The first entry starts after `start_offset` if the log start offset was
    /// inside the segment when it was copied.
    std::vector<EpochEntry> leader_epochs;
    std::int32_t size = 0;
    CustomMetadata custom_metadata;
    SegmentState state = SegmentState::copy_started;
    bool txn_index_empty = false;
    bool operator==(const SegmentMetadata&) const = default;
};

} // namespace tiering
