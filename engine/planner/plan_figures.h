#pragma once
// The figures that describe a placement, and the cost of a plan. Compare figures_of(placement) with
// figures_of(placement_after(placement, plan)). Internal topics are included. An unset value is unknown.
// Sizes are bytes, and rates are per second. Pure; any thread. Source: decision 0156.

#include "api/text.h"
#include "planner/placement.h"

namespace api {

struct BrokerFigures {
    std::int32_t id = 0;
    std::string az;
    std::int32_t replicas = 0;
    std::int32_t leaders = 0;
    std::int32_t internal_replicas = 0; ///< The part of `replicas` that belongs to internal topics.
    std::int32_t internal_leaders = 0;
    std::optional<std::int64_t> replica_bytes;
    std::optional<double> disk_usage;    ///< The used share of the disk, where 1 is full.
    std::optional<double> bytes_in_rate; ///< What producers write to the partitions that it leads.
};

/// Whether the quorum survives, and every partition takes writes with acks=all, by the rules of what_if().
struct Survival {
    enum class Verdict { yes, unknown, no };

    Verdict verdict = Verdict::unknown;
    /// With `no`, these describe the worst loss.
    std::string az;
    std::optional<std::int32_t> broker;
    std::int64_t failed_partitions = 0;
    bool loses_quorum = false;
};

struct PlacementFigures {
    std::vector<BrokerFigures> brokers;   ///< Sorted by ID.
    std::optional<double> fullest_disk;   ///< The highest `disk_usage` of a live broker.
    std::optional<double> busiest_broker; ///< The highest `bytes_in_rate`.
    std::int32_t most_replicas = 0;       ///< Of user topics only, as is `most_leaders`.
    std::int32_t most_leaders = 0;
    Survival broker_loss; ///< Of any one broker.
    Survival az_loss;     ///< Of any one AZ.
};

/// Takes time in proportion to the number of replicas.
PlacementFigures figures_of(const Placement& placement);

struct MoveCounts {
    std::int32_t partitions = 0;
    std::int32_t replicas = 0;         ///< New replicas, which are copied.
    std::int32_t dropped_replicas = 0; ///< Replicas that are deleted without a replacement.
    std::int32_t leaders = 0;          ///< Partitions that get another leader or preferred leader.

    /// Counts one move. REQUIRES: neither list is empty.
    void add(const std::vector<std::int32_t>& from, const std::vector<std::int32_t>& to, bool changes_leader);
    bool operator==(const MoveCounts&) const = default;
};

MoveCounts count_moves(const Placement& placement, const ClusterPlan& plan);

struct PlanCost {
    std::optional<std::int64_t> bytes; ///< The total to copy.
    /// An estimate. Unset without `bytes`, without a throttle, or if the throttle is too low.
    std::optional<std::int64_t> duration_ms;
    bool is_throttle_too_low = false; ///< Producers write faster than the new replicas may copy.
    Text obstacle{};                  ///< Why the plan would be refused; see first_copy_obstacle().
};

/// `placement` is the one before the plan, and `limits` are those of limits_in_force().
PlanCost cost_of(const Placement& placement, const ClusterPlan& plan, const PlanLimits& limits);

} // namespace api
