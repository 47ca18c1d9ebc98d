#pragma once
// Detects lost records from the reports of leaders and followers. Committed records are lost when a new
// leader lacks them, after an unclean election or a power loss. Pure functions.

#include "kafka/node/observer.h"

namespace local {

/// The highest committed offset that any leader has reported. A new leader's high watermark is lower until
/// its followers fetch, but this value decreases only when records are lost.
struct Committed {
    std::int32_t epoch = -1; ///< The epoch of the last reporting leader, or -1.
    std::int64_t end = 0;    ///< The offset after the last committed record.
};

/// The range truncated in one leader epoch, so that records truncated by several replicas count once.
struct TruncatedRange {
    std::int32_t epoch = -1;
    std::int64_t from = 0;
    std::int64_t end = 0;
};

/// What is remembered about one partition to tell its losses from planned work.
struct LossEvidence {
    Committed committed;
    TruncatedRange last_cut;
    node::HandoverReport handover; ///< The last one that left records in flight.
    /// The ISR and ELR that this run of the cluster began with. Empty once a leader has reported.
    std::vector<std::int32_t> in_sync_at_start;
};

/// Updates `known` from a leader's report and returns the committed records that the leader lacks. The caller
/// sets the broker in the result. REQUIRES: no leader of a later epoch has reported.
std::optional<api::RecordsLost> detect_lost_records(Committed& known, const node::PartitionReport& report);
void record_loss(api::PartitionRow& row, const api::RecordsLost& lost, std::int64_t now_ms);
/// Counts truncated records that were never committed. Returns false if all were already counted.
bool record_truncation(api::PartitionRow& row, const Committed& known, TruncatedRange& last,
                       const api::ReplicaTruncated& cut, std::int64_t now_ms);
/// Removes from `cut` the records that were in flight at a planned handover. They are no loss, because their
/// producers got an error and retry them. Sets `planned` if no other records remain.
api::ReplicaTruncated without_unacknowledged(api::ReplicaTruncated cut, const node::HandoverReport& handover);
/// Remembers a handover. Corrects the count if a follower has already truncated the records that were in
/// flight, and then returns true.
bool record_handover(api::PartitionRow& row, LossEvidence& evidence, const node::HandoverReport& handover);

} // namespace local
