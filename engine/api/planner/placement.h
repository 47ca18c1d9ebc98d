#pragma once
// The planner's input: where the replicas are and what they cost. It is a copy of the rows, so a plan can be
// computed on another thread. Sizes are bytes, and rates are per second. Pure; any thread.

#include "api/commands/plan_commands.h"
#include "api/rows/row_store.h"

namespace api {

struct Placement {
    struct Broker {
        std::int32_t id = 0;
        std::string az;      ///< Empty if it has no rack, or if that is unknown.
        bool is_live = true; ///< It is online and reachable.
        std::optional<std::int64_t> disk_used;
        std::optional<std::int64_t> disk_size;
    };

    struct Partition {
        PartitionKey key;
        base::TopicId topic_id;
        bool is_internal = false;
        std::int32_t leader = -1;
        std::vector<std::int32_t> replicas;
        std::vector<std::int32_t> isr;
        std::vector<std::int32_t> adding;
        std::vector<std::int32_t> removing;
        std::optional<std::int32_t> min_insync_replicas;
        std::optional<std::int64_t> size; ///< The size of one replica on a broker's disk.
        double bytes_in_rate = 0;
    };

    std::vector<Broker> brokers;       ///< Sorted by ID. Includes those that only an assignment names.
    std::vector<Partition> partitions; ///< Sorted by key.
    bool is_local = false;             ///< Brokers can be added and removed.
};

Placement placement_of(const RowStore& rows);

/// Returns the placement once the plan has completed.
Placement placement_after(Placement placement, const ClusterPlan& plan);

} // namespace api
