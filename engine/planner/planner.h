#pragma once
// Turns the changes that a user wants into a plan. The result depends only on the arguments, and passes
// check_plan(). Pure; any thread. Source: decision 0156.

#include "planner/plan_check.h"
#include "planner/plan_figures.h"

#include <span>

namespace api {

namespace change {

struct Exclusions {
    std::vector<std::int32_t> brokers; ///< They get no new replicas or leaders.
    std::vector<std::string> topics;   ///< They do not move.

    bool operator==(const Exclusions&) const = default;
};

/// In all changes, empty `topics` means every topic.
struct Balance {
    std::vector<std::string> topics;
    Exclusions excluded{};

    bool operator==(const Balance&) const = default;
};
/// Later changes do not use these brokers either. It leaves out what cannot move, and is refused if that is
/// everything, or anything with `then_remove`.
struct Drain {
    std::vector<std::int32_t> brokers;
    std::vector<std::string> topics;
    bool then_remove = false;
    Exclusions excluded{};

    bool operator==(const Drain&) const = default;
};
/// Changes an internal topic only if `topics` names it.
struct SetReplicationFactor {
    std::int32_t factor = 0;
    std::vector<std::string> topics;
    Exclusions excluded{};

    bool operator==(const SetReplicationFactor&) const = default;
};
struct MoveReplica {
    PartitionKey key;
    std::int32_t from = 0;
    std::int32_t to = 0;
    bool operator==(const MoveReplica&) const = default;
};
struct MakeLeader {
    PartitionKey key;
    std::int32_t broker = 0;
    bool operator==(const MakeLeader&) const = default;
};
struct SetReplicas {
    PartitionKey key;
    std::vector<std::int32_t> replicas;
    bool operator==(const SetReplicas&) const = default;
};
struct AddBrokers {
    std::vector<std::string> azs; ///< One entry for each new broker. An AZ may be new.
    bool operator==(const AddBrokers&) const = default;
};
/// Adds a broker in `az`, drains `broker` and removes it.
struct ReplaceBroker {
    std::int32_t broker = 0;
    std::string az;
    bool operator==(const ReplaceBroker&) const = default;
};

} // namespace change

using PlacementChange =
    std::variant<change::Balance, change::Drain, change::SetReplicationFactor, change::MoveReplica,
                 change::MakeLeader, change::SetReplicas, change::AddBrokers, change::ReplaceBroker>;

/// What one change does after those before it. Later changes can undo a part of it.
struct ChangeEffect {
    MoveCounts counts;
    std::vector<NewBroker> added_brokers;
};

struct Proposal {
    ClusterPlan plan;
    std::vector<PlanRefusal> left_out; ///< What could not move, such as offline partitions.
    std::vector<ChangeEffect> effects; ///< One for each change.
};

/// Applies the changes in order, and returns their net effect.
base::Result<Proposal, PlanRefusal> plan_changes(const Placement& placement,
                                                 std::span<const PlacementChange> changes);

} // namespace api
