#include "session/local/faults/losses.h"

#include <algorithm>

namespace local {

std::optional<api::RecordsLost> detect_lost_records(Committed& known, const node::PartitionReport& report) {
    // A continuing leader has all committed records, but one that restarted in its old epoch may not.
    const std::int64_t had = report.leader_epoch > known.epoch ? report.epoch_start : report.log_end_offset;
    const std::int64_t lost = known.end - had;
    known = {report.leader_epoch, std::max(std::min(known.end, had), report.high_watermark)};
    if (lost <= 0) return std::nullopt;
    return api::RecordsLost{report.topic, report.partition, -1, had, lost};
}

void record_loss(api::PartitionRow& row, const api::RecordsLost& lost, std::int64_t now_ms) {
    row.lost.committed += lost.records;
    row.lost.end = lost.from + lost.records;
    row.lost.at_ms = now_ms;
}

bool record_truncation(api::PartitionRow& row, const Committed& known, TruncatedRange& last,
                       const api::ReplicaTruncated& cut, std::int64_t now_ms) {
    // Committed records are counted separately, at the new leader's first report.
    const std::int64_t counted_end = cut.leader_epoch > known.epoch ? known.end : row.lost.end;
    const std::int64_t from = std::max(cut.to, counted_end);
    if (cut.from <= from) return false;

    if (last.epoch != row.leader_epoch) last = {row.leader_epoch, from, from};
    const std::int64_t before = last.end - last.from;
    last = {last.epoch, std::min(last.from, from), std::max(last.end, cut.from)};
    const std::int64_t more = last.end - last.from - before;
    if (more == 0) return false;

    row.lost.uncommitted += more;
    row.lost.at_ms = now_ms;
    return true;
}

api::ReplicaTruncated without_unacknowledged(api::ReplicaTruncated cut,
                                             const node::HandoverReport& handover) {
    // In a later epoch, only the former leader can still hold the records that it wrote.
    const bool follows_handover = cut.leader_epoch == handover.leader_epoch ||
                                  (cut.leader_epoch > handover.leader_epoch && cut.broker == handover.broker);
    if (!follows_handover || cut.from > handover.log_end_offset) return cut;
    cut.from = std::max(cut.to, std::min(cut.from, handover.acknowledged_end));
    cut.planned = cut.from == cut.to;
    return cut;
}

bool record_handover(api::PartitionRow& row, LossEvidence& evidence, const node::HandoverReport& handover) {
    // A handover without records in flight must not hide an earlier one whose former leader is still down.
    if (handover.log_end_offset > handover.acknowledged_end) evidence.handover = handover;

    TruncatedRange& last = evidence.last_cut;
    const std::int64_t end = std::max(last.from, handover.acknowledged_end);
    if (last.epoch != handover.leader_epoch || last.end > handover.log_end_offset || last.end <= end)
        return false;

    row.lost.uncommitted -= std::min(row.lost.uncommitted, last.end - end);
    last.end = end;
    if (row.lost.committed == 0 && row.lost.uncommitted == 0) row.lost = {.end = row.lost.end};
    return true;
}

} // namespace local
