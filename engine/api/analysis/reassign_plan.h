#pragma once
// Plans partition reassignments with as few moves as possible, to drain a broker or to spread partitions over
// chosen brokers. Like Kafka's rack-aware placement, it puts the replicas of a partition in different AZs
// where possible and fills brokers evenly. Pure; any thread.

#include "api/rows/row_store.h"

#include "api/commands/fault_commands.h"

#include <set>

namespace api {

struct PlanRequest {
    std::vector<PartitionKey> partitions; ///< Empty means all partitions.
    std::set<std::int32_t> brokers;       ///< The allowed target brokers; empty means all.
    std::int32_t replication_factor = 0;  ///< 0 keeps the current factor.
};

/// The old and new assignment of one partition.
struct PlannedMove {
    PartitionKey key;
    std::vector<std::int32_t> from;
    std::vector<std::int32_t> to;
    std::int64_t bytes = 0;    ///< The bytes to copy: the partition's size for each new replica.
    bool size_unknown = false; ///< `bytes` has no meaning.
};

struct ReassignPlan {
    std::vector<PlannedMove> moves;              ///< only partitions that change
    std::int64_t bytes = 0;                      ///< The total bytes to copy.
    bool size_unknown = false;                   ///< `bytes` lacks the moves whose size is unknown.
    std::int32_t partitions_lacking_brokers = 0; ///< Partitions that get fewer replicas than requested.
    /// The replica count of each broker before and after the reassignment.
    std::map<std::int32_t, std::int32_t> before, after;
    ReassignPartitions command(std::int64_t throttle) const;
};

/// Keeps replicas that are on allowed brokers. Moves the others to the least loaded allowed broker in an AZ
/// that the partition does not use yet. With `spread`, also balances the replicas that could stay.
ReassignPlan plan_moves(const RowStore& rows, const PlanRequest& request, bool spread = false);

/// Plans to move all replicas off `broker`.
ReassignPlan plan_drain(const RowStore& rows, std::int32_t broker);

} // namespace api
