#pragma once
// The remote tier as one replica may use it: the parts of finished segments that are in its lineage, without
// overlaps. Keep one per replica, and call refresh() before each use. Single-threaded.

#include "kafka/tiering/remote_log.h"

#include <deque>

namespace tiering {

/// A part of a segment. Batches and abort markers at or after `offsets.end` may belong to another lineage,
/// and must not be served.
struct SegmentRange {
    SegmentPtr segment;
    OffsetRange offsets;
    base::TimestampMs max_timestamp_ms = base::no_timestamp; ///< The segment's, copied for fast searches.

    /// The range's share of the segment's bytes, estimated from its share of the offsets.
    std::int64_t size() const;
};

class RemoteView {
public:
    using Ranges = std::deque<SegmentRange>;

    /// The work is proportional to what has changed, except after a truncation or while there are gaps.
    /// REQUIRES: `log` always comes from the same MetadataCache.
    void refresh(const RemoteLog& log, const Lineage& lineage);

    /// Ascending. Pointers and iterators are valid until refresh().
    const Ranges& ranges() const { return ranges_; }
    /// The first range that ends after `offset`.
    Ranges::const_iterator from(base::Offset offset) const;
    /// The range that holds `offset`, or null.
    const SegmentRange* find(base::Offset offset) const;
    /// The first range that ends after `start` and may hold a timestamp of at least `timestamp`, or null. If
    /// it holds none, search again from its end.
    const SegmentRange* find_by_time(base::TimestampMs timestamp, base::Offset start) const;

    /// The last copied offset, or -1.
    base::Offset highest_offset() const;
    /// Likewise, but it keeps its value when the log start offset passes all copies (ListOffsets -5).
    base::Offset latest_tiered_offset() const { return ranges_.empty() ? last_trimmed_ : highest_offset(); }
    /// The first offset at or after `start` that has no copy. REQUIRES: start >= the log start offset.
    base::Offset first_missing(base::Offset start) const;
    /// The replica may delete the local segments whose offsets are all below this one.
    base::Offset deletable_below() const;
    /// The first offsets of the log that are in neither tier, if there are any.
    std::optional<OffsetRange> gap(base::Offset local_log_start) const;
    /// The bytes of all ranges. Overlapping copies count once.
    std::int64_t size() const { return size_; }

private:
    bool is_outdated(const RemoteLog& log, const Lineage& lineage) const;
    void trim();
    void extend(const RemoteLog& log, const Lineage& lineage);
    base::Offset end() const { return ranges_.empty() ? log_start_ : ranges_.back().offsets.end; }

    Ranges ranges_;
    std::vector<OffsetRange> gaps_; ///< Between the log start offset and the last range.
    base::Offset log_start_, known_start_, log_end_;
    EpochEntry last_epoch_;
    bool behind_ = false; ///< A segment reaches past the log end offset, so appends may extend the view.
    base::Offset last_trimmed_{-1};
    std::uint64_t version_ = 0;
    std::int64_t size_ = 0;
};

} // namespace tiering
