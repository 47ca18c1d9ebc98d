#include "kafka/metadata/controller/unclean_recovery.h"

#include "base/planted.h"
#include "kafka/metadata/controller/partition_change.h"

#include <algorithm>
#include <vector>

namespace metadata {
namespace {

/// Orders logs by the epoch of their last record, then by their end offset. A log that holds no records has
/// no epoch, so only the offsets can be compared.
bool is_behind(const ReplicaLogInfo& a, const ReplicaLogInfo& b) {
    if (a.epochs.empty() || b.epochs.empty() || a.epochs.back().epoch == b.epochs.back().epoch)
        return a.log_end_offset < b.log_end_offset;
    return a.epochs.back().epoch < b.epochs.back().epoch;
}

/// Whether `log` holds every record of `prefix`, as far as the reported epochs show (KIP-101).
bool extends_log(const ReplicaLogInfo& log, const ReplicaLogInfo& prefix) {
    if (prefix.epochs.empty()) return log.log_end_offset >= prefix.log_end_offset;
    const std::int32_t epoch = prefix.epochs.back().epoch;
    const auto later =
        std::ranges::find_if(log.epochs, [&](const auto& entry) { return entry.epoch > epoch; });
    if (later != log.epochs.begin() && std::prev(later)->epoch != epoch) return false;
    return (later == log.epochs.end() ? log.log_end_offset : later->start_offset) >= prefix.log_end_offset;
}

/// Whether `log` has committed records of a later epoch than the last record of `other`. A replica that was
/// in sync has every committed record, so `other` has then lost records.
bool proves_rollback(const ReplicaLogInfo& log, const ReplicaLogInfo& other) {
    return !other.epochs.empty() && std::ranges::any_of(log.epochs, [&](const auto& entry) {
        return entry.epoch > other.epochs.back().epoch && entry.start_offset < log.high_watermark;
    });
}

/// The candidate with the most complete log, preferring an active one among equals. Null if there is none.
template <class Filter>
const RecoveryCandidate* most_complete(std::span<const RecoveryCandidate> candidates, Filter accepts) {
    const RecoveryCandidate* best = nullptr;
    for (const RecoveryCandidate& candidate : candidates) {
        if (!candidate.log || !accepts(candidate)) continue;
        if (!best || is_behind(*best->log, *candidate.log) ||
            (candidate.active && !best->active && !is_behind(*candidate.log, *best->log)))
            best = &candidate;
    }
    return best;
}

/// Members of the last known ELR had every committed record before their unclean shutdown. Another replica
/// wins only if its log contains the best member's log, because a higher epoch alone may come from records
/// that a former leader never replicated. A log that is known to be rolled back is ignored.
const RecoveryCandidate* best_candidate(const PartitionInfo& partition,
                                        std::span<const RecoveryCandidate> candidates, bool active_only) {
    const auto usable = [&](const RecoveryCandidate& candidate) {
        if (active_only && !candidate.active) return false;
        return std::ranges::none_of(candidates, [&](const RecoveryCandidate& other) {
            return other.log && (other.active || !active_only) && proves_rollback(*other.log, *candidate.log);
        });
    };

    const RecoveryCandidate* reference = most_complete(candidates, [&](const RecoveryCandidate& candidate) {
        return usable(candidate) && contains(partition.last_known_elr, candidate.id);
    });

    return most_complete(candidates, [&](const RecoveryCandidate& candidate) {
        return usable(candidate) && (!reference || extends_log(*candidate.log, *reference->log));
    });
}

/// KIP-966 waits only for the last known ELR. If it has fewer than two registered members, one lost log
/// directory could lose all data, so in that case the controller waits for all replicas.
bool must_wait_for(const PartitionInfo& partition, std::span<const RecoveryCandidate> candidates,
                   const RecoveryCandidate& candidate, RecoveryStrategy strategy) {
    if (candidate.log || strategy == RecoveryStrategy::immediate) return false;
    if (candidate.expected) return true;
    const auto is_member = [&](const RecoveryCandidate& one) {
        return contains(partition.last_known_elr, one.id);
    };
    return strategy == RecoveryStrategy::balanced &&
           (is_member(candidate) || std::ranges::count_if(candidates, is_member) < 2);
}

} // namespace

BrokerId choose_recovery_leader(const PartitionInfo& partition, std::span<const RecoveryCandidate> candidates,
                                RecoveryStrategy strategy) {
    const bool balanced = strategy == RecoveryStrategy::balanced;
    if (balanced && (!partition.isr.empty() || !partition.elr.empty())) return base::no_broker;
    for (const RecoveryCandidate& candidate : candidates)
        if (must_wait_for(partition, candidates, candidate, strategy)) return base::no_broker;

    const RecoveryCandidate* best = best_candidate(partition, candidates, !balanced);
    if (best && !RIPARIUM_PLANTED(recovery_ignores_logs)) return best->active ? best->id : base::no_broker;

    const auto first_active = std::ranges::find_if(candidates, &RecoveryCandidate::active);
    return first_active == candidates.end() ? base::no_broker : first_active->id;
}

} // namespace metadata
