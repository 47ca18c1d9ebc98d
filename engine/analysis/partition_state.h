#pragma once
// Classifies the health of a partition from its row and the reachability of its brokers. Pure; any thread.
// Source: Kafka's UnderReplicated, AtMinIsr and UnderMinIsr metrics.

#include "analysis/reach.h"

#include <array>

namespace api {

/// From best to worst.
enum class PartitionState {
    healthy,          ///< every replica is in sync
    under_replicated, ///< Some replicas are out of sync, but the ISR is above min.insync.replicas.
    at_min_isr,       ///< Losing one more replica rejects writes with acks=all.
    min_isr_unknown,  ///< Some replicas are out of sync, and min.insync.replicas has not been read.
    writes_wait,      ///< An ISR member is not fetching, so acks=all waits until the ISR shrinks.
    volume_full,      ///< Every replica is in sync, but one is on a full volume, so writes are rejected.
    under_min_isr,    ///< Writes with acks=all are rejected.
    offline,          ///< There is no reachable leader.
};
inline constexpr std::size_t partition_state_count = 8;

/// Returns min.insync.replicas, capped at the replica count, or nullopt if it is unknown.
std::optional<std::int32_t> effective_min_isr(const PartitionRow& row);

/// Returns an in-sync replica whose full volume makes the leader refuse producers (decision 0105).
std::optional<std::int32_t> replica_on_full_volume(const PartitionRow& row, const Reach& reach);

PartitionState state_of(const PartitionRow& row, const Reach& reach);

/// Whether a partition in `state` is counted under `category`. Every state in which a replica fails counts
/// as under-replicated; the other categories match only themselves.
constexpr bool counts_as(PartitionState state, PartitionState category) {
    if (category != PartitionState::under_replicated) return state == category;
    return state != PartitionState::healthy && state != PartitionState::volume_full;
}

/// How many partitions are in each state.
class PartitionCounts {
public:
    void add(PartitionState state) { ++by_state_[static_cast<std::size_t>(state)]; }
    std::int64_t all() const;
    /// The number of partitions for which counts_as() is true.
    std::int64_t count(PartitionState category) const;
    bool operator==(const PartitionCounts&) const = default;

private:
    std::array<std::int64_t, partition_state_count> by_state_{};
};

enum class ReplicaState { leader, in_sync, catching_up, offline };

/// Returns `offline` if the broker is unreachable, whatever the replica's role.
ReplicaState replica_state(const PartitionRow& row, std::int32_t broker, const Reach& reach);

/// Whether a list of broker IDs, such as an ISR, contains `id`.
bool contains(const std::vector<std::int32_t>& ids, std::int32_t id);

} // namespace api
