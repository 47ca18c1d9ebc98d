#pragma once
// The leader epoch history of one replica, which decides whether a remote segment holds that replica's
// records. An offset and its epoch identify a record and all records before it (KIP-101). Any thread.

#include "kafka/tiering/segment_metadata.h"

#include <span>

namespace tiering {

/// The offsets from `start` up to, but not including, `end`.
struct OffsetRange {
    base::Offset start, end;
    bool empty() const { return end <= start; }
    bool contains(base::Offset offset) const { return start <= offset && offset < end; }
    bool operator==(const OffsetRange&) const = default;
};

/// Returns no_epoch for an offset before the first entry.
base::LeaderEpoch epoch_at(std::span<const EpochEntry> epochs, base::Offset offset);

struct Lineage {
    std::vector<EpochEntry> epochs; ///< The leader epoch cache, which covers both tiers.
    base::Offset log_start;         ///< The first offset in either tier.
    base::Offset log_end;

    /// The first offset of the log whose epoch is known. Normally this is `log_start`.
    base::Offset known_start() const;
    /// The part of the segment that belongs to this log. An unclean election can cut a segment short.
    OffsetRange valid_range(const SegmentMetadata& segment) const;
    /// The epochs that have records in `range`. The first one starts no earlier than the range.
    std::vector<EpochEntry> epochs_in(OffsetRange range) const;
};

} // namespace tiering
