#pragma once
// Predicts the effect of losing an AZ, a broker or a controller on each partition and on the controller
// quorum. It follows Kafka's rules: the new leader is the first live replica in assignment order that is in
// the ISR or, failing that, an eligible leader replica (KIP-966). Without a majority of controllers, no
// leader is elected and no ISR shrinks. Pure; any thread.

#include "api/rows/row_store.h"

namespace api {

enum class LossKind { az, node, cluster };

/// The simulated failure.
struct Loss {
    LossKind kind = LossKind::az;
    std::string az;
    NodeRef node;
    bool operator==(const Loss&) const = default;
};

/// From worst to best.
enum class Outcome {
    offline,        ///< No replica can become the leader.
    writes_refused, ///< Readable, but the ISR is below min.insync.replicas.
    stalled,        ///< No controller can shrink the ISR, so acks=all times out.
    unknown,        ///< Readable, but replicas are missing and min.insync.replicas has not been read.
    leader_moves,   ///< Stays available with a new leader.
    loses_replica,  ///< Stays available with the same leader and fewer replicas.
    untouched,
};

struct PartitionOutcome {
    PartitionKey key;
    Outcome outcome = Outcome::untouched;
    Outcome before = Outcome::untouched; ///< The state before the loss.
    std::int32_t leader = -1;            ///< After the loss.
    std::int32_t in_sync = 0;            ///< After the loss.
    std::optional<std::int32_t> needed;  ///< The effective min.insync.replicas, if known.
    bool no_survivor = false;            ///< All in-sync replicas fail, so unsynced data may be lost.
    bool assumes_quorum = false;         ///< It needs the quorum, whose outcome is unknown.
};

enum class QuorumOutcome { survives, lost, unknown };

struct WhatIf {
    std::vector<NodeRef> lost;                 ///< Live nodes that would fail.
    std::vector<PartitionOutcome> partitions;  ///< All partitions, worst first and then by key.
    std::int32_t controllers_left = 0;         ///< Those that certainly survive.
    std::int32_t controllers_without_rack = 0; ///< Live controllers that may be in the lost AZ.
    std::int32_t controllers_needed = 0;       ///< The size of a majority; 0 if the controllers are unknown.
    bool active_controller_lost = false;       ///< The active controller is one of the lost nodes.
    QuorumOutcome quorum() const;
    /// Counts the partitions with this outcome. With `newly`, skips those that already had it.
    std::int64_t count(Outcome outcome, bool newly = false) const;
    /// Counts the partitions of internal topics with this outcome.
    std::int64_t count_internal(Outcome outcome) const;
    std::int64_t without_survivor() const;
};

WhatIf what_if(const RowStore& rows, const Loss& loss);

// ---- The rules that planner/plan_figures.h applies to every possible loss at once.

bool is_alive_node(const RowStore& rows, const NodeRef& node);
/// Returns 0 if the controllers are unknown.
std::int32_t controller_majority(std::size_t controllers);
/// Whether an ISR of this size takes writes with acks=all. Unset if that depends on an unknown `min_isr`.
std::optional<bool> is_isr_enough(std::int64_t in_sync, std::size_t replicas,
                                  std::optional<std::int32_t> min_isr);

} // namespace api
