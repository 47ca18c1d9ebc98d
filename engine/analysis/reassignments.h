#pragma once
// The reassignments in progress, whichever tool has started them, and why one cannot finish. Sizes are bytes,
// and times are milliseconds since 1970. Pure; any thread. Source: KIP-455; decision 0157.

#include "analysis/partition_state.h"
#include "api/text.h"

#include <algorithm>

namespace api {

enum class StuckCause {
    no_leader,          ///< The partition is offline, so there is nothing to copy from.
    target_offline,     ///< `broker` is down, frozen or fenced.
    target_cut_off,     ///< `broker` cannot reach the leader.
    target_disk_full,   ///< `broker` cannot write.
    target_disk_failed, ///< `broker` has an offline log directory, and the replica is in no other.
    throttle_too_low,   ///< No progress, and producers write faster than the plan's throttle lets `broker`
                        ///< copy.
    no_progress,        ///< `broker` is not catching up, for example because of another tool's throttle.
};

struct StuckMove {
    StuckCause cause{};
    std::int32_t broker = -1; ///< -1 for no_leader.
    bool can_cancel = true;   ///< See is_rollback_safe().
    auto operator<=>(const StuckMove&) const = default;
};

struct OngoingMove {
    PartitionKey key;
    std::int32_t leader = -1;       ///< The broker that the new replicas copy from; -1 if offline.
    std::vector<std::int32_t> from; ///< Kafka does not keep the original order.
    std::vector<std::int32_t> to;   ///< The preferred leader is first.
    std::vector<std::int32_t> adding;
    std::vector<std::int32_t> removing;
    std::optional<std::int64_t> bytes; ///< The total for all new replicas; unset if unknown.
    std::optional<double> copied;      ///< From 0 to 1, over all new replicas; unset if unknown.
    std::optional<StuckMove> stuck;
    bool operator==(const OngoingMove&) const = default;
};

inline bool is_moving(const PartitionRow& row) {
    return !row.adding.empty() || !row.removing.empty();
}

/// The replicas that a move waits for: the new ones that are not in sync, or else the old ones that stay and
/// are not. `partition` is a PartitionRow or a Placement::Partition.
template <class Partition>
std::vector<std::int32_t> awaited_replicas(const Partition& partition) {
    std::vector<std::int32_t> added;
    std::vector<std::int32_t> kept;
    for (const std::int32_t broker : partition.replicas) {
        if (contains(partition.isr, broker) || contains(partition.removing, broker)) continue;
        (contains(partition.adding, broker) ? added : kept).push_back(broker);
    }
    return added.empty() ? kept : added;
}

/// Whether cancelling the move keeps the records and the writes of the partition. Kafka deletes the new
/// replicas even if that leaves fewer than min ISR in sync, or none with unclean.leader.election.enable,
/// MSK's default.
template <class Partition, class IsLive>
bool is_rollback_safe(const Partition& partition, IsLive is_live) {
    const auto stays = [&](std::int32_t id) { return !contains(partition.adding, id) && is_live(id); };
    if (!partition.isr.empty() && std::ranges::all_of(partition.isr, stays)) return true;

    const std::int64_t old_replicas = std::ssize(partition.replicas) - std::ssize(partition.adding);
    const std::int64_t needed =
        std::min<std::int64_t>(partition.min_insync_replicas.value_or(INT32_MAX), old_replicas);
    return partition.adding.empty() || std::ranges::count_if(partition.isr, stays) >= needed;
}

/// Whether a throttle of Riparium is set, although no plan and no move needs it.
bool has_leftover_throttle(const RowStore& rows);

/// Returns the share of the leader's log that `broker` has, from 0 to 1, or nullopt if it is unknown.
std::optional<double> fraction_copied(const PartitionRow& row, std::int32_t broker);

/// Sorted by key.
std::vector<OngoingMove> ongoing_moves(const RowStore& rows);
/// False if ongoing_moves() may be incomplete, for example without the permission to list reassignments.
bool are_moves_known(const RowStore& rows);

/// A cluster has one plan at a time. Fails with the next step unless this one has ended.
base::Result<> check_plan_ended(const PlanProgress& plan);

/// The cause in English, such as "broker 3 is offline".
Text stuck_text(const StuckMove& stuck);
/// The next step in English, as a sentence.
Text stuck_advice(const StuckMove& stuck);

/// Detects a copy that does not catch up. It computes PartitionRow::move_stalled.
class CatchUpWatch {
public:
    /// Well above the 11 s over which Kafka measures a throttled rate.
    static constexpr std::int64_t patience_ms = 60'000;

    /// `missing` is what is left to copy, in any one unit, or nullopt if nothing is being copied.
    void observe(std::optional<std::int64_t> missing, std::int64_t now_ms);
    /// Observes the lag of the row's new replicas.
    void observe(const PartitionRow& row, std::int64_t now_ms);
    /// Whether no less was missing at the end of the last period of `patience_ms` than at its start.
    bool is_stalled() const { return is_stalled_; }

private:
    std::optional<std::int64_t> missing_at_start_;
    std::int64_t period_start_ms_ = 0;
    bool is_stalled_ = false;
};

} // namespace api
