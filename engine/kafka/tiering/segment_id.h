#pragma once
// Segment ids that say who made the copy. Kafka's records have no field for a fencing token, and Kafka treats
// the id as opaque (decision 0101). Any thread.

#include "kafka/tiering/segment_metadata.h"

namespace tiering {

struct SegmentOrigin {
    base::LeaderEpoch leader_epoch = base::no_epoch; ///< The epoch of the leader that made the copy.
    base::Offset image_offset; ///< An offset of `__cluster_metadata` at which the topic existed.
    bool operator==(const SegmentOrigin&) const = default;
};

/// `sequence` distinguishes the copies of one leader.
base::Uuid make_segment_id(const TopicIdPartition& partition, SegmentOrigin origin, std::uint32_t sequence);
/// Returns the default origin if the id does not come from make_segment_id().
SegmentOrigin origin_of(const SegmentMetadata& segment);

} // namespace tiering
