#pragma once
// The invariants of tiered storage (tests/sim/README.md). They compare records, and do not use the lineage or
// retention code that they check.

#include "sim/cluster_checks.h"

namespace sim {

/// The size of every simulated record.
inline constexpr std::int64_t record_bytes = 100;

/// The objects of one remote segment.
struct StoredSegment {
    tiering::SegmentPtr metadata;
    std::vector<Record> records; ///< From offset 0. Those before the segment stand for its producer snapshot.
    std::vector<storage::EpochCache::Entry> epochs;
    bool complete = false;

    /// True if the segment and the log have the same record at this offset.
    bool matches(const DataLog& log, Offset offset) const;
};
using StoredSegments = std::map<base::Uuid, StoredSegment>;

class TieringChecks {
public:
    TieringChecks(Cluster& cluster, ClusterChecks& checks, const StoredSegments& store)
        : cluster_(cluster), world_(cluster.world), checks_(checks), store_(store) {}

    // What the operator has asked for.
    void topic_deleted(const base::TopicId& id) { deleted_topics_.insert(id); }
    void records_deleted(const Key& key, Offset below);

    // What brokers do.
    void decided(const Key& key, const DataLog& log, const tiering::LeaderState& state,
                 const tiering::Step& step);
    void deleting_local_segment(const Key& key, const DataLog& log);
    void read(const StoredSegment& segment, const DataLog& log, Offset offset);
    void gap_reported(const Key& key, Offset end);

    // What happens in the remote tier.
    void written(const tiering::MetadataRecord& record);
    void uploaded(const StoredSegment& segment);
    void removed(const tiering::SegmentMetadata& segment);

    /// Runs the final checks. REQUIRES: ClusterChecks::audit() has passed.
    void audit();
    bool unclean() const { return checks_.unclean(); }

private:
    void check_log_start(const Key& key, const DataLog& log, const tiering::LeaderState& state, Offset start);
    void check_deletion(const tiering::SegmentMetadata& segment);
    void audit_partition(const tiering::TopicIdPartition& partition, BrokerHost& leader);
    void audit_retention(const tiering::RemoteLog::Segments& finished, const DataLog& log,
                         const tiering::TopicPolicy& policy);
    /// The first offset of `range` whose record is in no finished segment, or the end of the range.
    Offset copied_until(const Key& key, const DataLog& log, tiering::OffsetRange range) const;
    bool is_finished(const tiering::SegmentMetadata& segment) const;
    void violate(const tiering::SegmentMetadata& segment, std::string_view what);

    Cluster& cluster_;
    World& world_;
    ClusterChecks& checks_;
    const StoredSegments& store_;
    tiering::MetadataCache cache_;        ///< Without any lag.
    std::map<Key, Offset> expired_below_; ///< The records below this offset may be lost.
    std::map<Key, Offset> disabled_at_;   ///< The last image offset at which a leader saw tiering off.
    std::set<base::Uuid> abandoned_;      ///< Segments that an unclean leader had no record of.
    std::set<base::TopicId> deleted_topics_;
};

} // namespace sim
