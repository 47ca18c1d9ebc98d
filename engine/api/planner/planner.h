#pragma once
// Turns the changes that a user wants into a plan, and checks plans from any source. The result depends only
// on the arguments. Pure; any thread. Source: decision 0156.

#include "api/planner/placement.h"

#include <span>

namespace api {

namespace change {

/// In all changes, empty `topics` means every topic.
struct Balance {
    std::vector<std::string> topics;
};
/// Later changes do not use these brokers either.
struct Drain {
    std::vector<std::int32_t> brokers;
    std::vector<std::string> topics;
    bool then_remove = false;
};
struct SetReplicationFactor {
    std::int32_t factor = 0;
    std::vector<std::string> topics;
};
struct MoveReplica {
    PartitionKey key;
    std::int32_t from = 0;
    std::int32_t to = 0;
};
struct MakeLeader {
    PartitionKey key;
    std::int32_t broker = 0;
};
struct SetReplicas {
    PartitionKey key;
    std::vector<std::int32_t> replicas;
};
struct AddBrokers {
    std::vector<std::string> azs; ///< One entry for each new broker. An AZ may be new.
};
/// Adds a broker in `az`, drains `broker` and removes it.
struct ReplaceBroker {
    std::int32_t broker = 0;
    std::string az;
};

} // namespace change

using PlacementChange =
    std::variant<change::Balance, change::Drain, change::SetReplicationFactor, change::MoveReplica,
                 change::MakeLeader, change::SetReplicas, change::AddBrokers, change::ReplaceBroker>;

/// Why a change or a plan is refused, or why a partition was left out.
struct PlanRefusal {
    enum class Reason { unknown_partition };

    Reason reason{};
    std::optional<PartitionKey> partition;
    std::optional<std::int32_t> broker;
    std::size_t change = 0; ///< The index of the change that plan_changes() refused.
};

/// Names the partition, the cause and the next step, in English.
std::string refusal_text(const PlanRefusal& refusal);

struct Proposal {
    ClusterPlan plan;
    std::vector<PlanRefusal> left_out; ///< What a balance could not move, such as offline partitions.
};

/// Applies the changes in order, and returns their net effect.
base::Result<Proposal, PlanRefusal> plan_changes(const Placement& placement,
                                                 std::span<const PlacementChange> changes);

/// Refuses a stale, malformed or unsafe plan. Otherwise returns it with each move's `from`, `topic_id` and
/// `bytes` set, and without the moves that have no effect.
base::Result<ClusterPlan, PlanRefusal> check_plan(const Placement& placement, ClusterPlan plan);

} // namespace api
