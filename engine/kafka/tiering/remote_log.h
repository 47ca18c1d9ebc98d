#pragma once
// The remote segments of one partition, of all lineages. Every broker that applies the same records has the
// same state. Single-threaded, but a SegmentPtr is immutable and may be passed to other threads.
// Source: Apache Kafka's RemoteLogMetadataCache and RemoteLogSegmentState.

#include "kafka/tiering/lineage.h"
#include "kafka/tiering/metadata_records.h"

#include <map>
#include <memory>
#include <set>

namespace tiering {

using SegmentPtr = std::shared_ptr<const SegmentMetadata>;

class RemoteLog {
public:
    /// Sorted by the start of the first leader epoch entry.
    using Segments = std::map<std::pair<base::Offset, base::Uuid>, SegmentPtr>;

    /// Starts a copy. Returns false if the id is known, or if a later leader has started a copy.
    bool add(SegmentMetadata segment);
    /// Returns false unless the segment is known and the transition is valid. A deletion must repeat the
    /// segment's custom metadata, so the abort of a copy fails if the copy has finished first.
    bool update(const SegmentUpdate& update);

    /// Returns null if the segment is unknown or its deletion has finished.
    SegmentPtr segment(const base::Uuid& id) const;
    /// True if the segment was deleted before its copy finished, or ahead of older segments. Its objects can
    /// reappear, through a late upload or a power loss.
    bool discarded(const base::Uuid& id) const { return discarded_.contains(id); }
    const Segments& copying() const { return copying_; }
    const Segments& finished() const { return finished_; }
    const Segments& deleting() const { return deleting_; }
    bool empty() const { return copying_.empty() && finished_.empty() && deleting_.empty(); }
    /// The bytes that the finished segments occupy in the store.
    std::int64_t size() const { return size_; }

    /// All finished segments before the returned one end below `offset`.
    Segments::const_iterator search_start(base::Offset offset) const;
    /// Returns the latest finished segment that holds `offset` in `epoch`, or null. A follower bootstraps
    /// from the one that holds the offset before its leader's local log start offset. Records after `offset`
    /// may belong to another lineage.
    SegmentPtr find(base::LeaderEpoch epoch, base::Offset offset) const;

    /// The epoch of the latest leader that has started a copy.
    base::LeaderEpoch latest_leader_epoch() const { return latest_leader_epoch_; }
    /// Some leader has deliberately removed all remote records below this offset.
    base::Offset deleted_below() const { return deleted_below_; }
    /// Increases whenever finished() changes.
    std::uint64_t version() const { return version_; }
    /// False if all segments that have left finished() since `version` end below `offset`.
    bool may_have_removed(std::uint64_t version, base::Offset offset) const;
    /// An estimate of the memory in use, in bytes.
    std::size_t memory() const { return memory_; }

private:
    struct Removal {
        std::uint64_t version = 0;
        base::Offset end_offset;
    };

    Segments& segments_in(SegmentState state);
    void link(SegmentMetadata segment);
    void unlink(const SegmentMetadata& segment);

    std::map<base::Uuid, SegmentPtr> by_id_;
    std::set<base::Uuid> discarded_; ///< Remembered so that a duplicate record cannot restart the copy.
    Segments copying_, finished_, deleting_;
    std::vector<Removal> removals_; ///< Oldest first. The first entry also stands for all earlier ones.
    std::int64_t size_ = 0;
    std::int64_t max_span_ = 0; ///< The most offsets in a finished segment, which bounds a search.
    base::LeaderEpoch latest_leader_epoch_ = base::no_epoch;
    base::Offset deleted_below_;
    std::uint64_t version_ = 0;
    std::size_t memory_ = 0;
};

} // namespace tiering
