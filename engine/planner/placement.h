#pragma once
// The planner's input: where the replicas are and what they cost. It is a copy of the rows, so a plan can be
// computed on another thread. Sizes are bytes, and rates are per second. Pure; any thread.

#include "api/commands/plan_commands.h"
#include "api/rows/row_store.h"

namespace api {

struct Placement {
    struct Broker {
        std::int32_t id = 0;
        std::string az{};    ///< Empty if it has no rack, or if that is unknown.
        bool is_live = true; ///< It is online and reachable.
        std::optional<std::int64_t> disk_used{};
        std::optional<std::int64_t> disk_size{};
        bool is_disk_full = false;       ///< It takes no writes, whatever `disk_used` says.
        std::int64_t incoming_bytes = 0; ///< What reassignments in progress may still copy to it.

        /// The used share of the disk with that many more bytes, where 1 is full.
        std::optional<double> disk_usage(double more_bytes = 0) const;
        /// Whether the disk stays within max_planned_disk_percent, or has 2 GiB free and loses at most 2 %
        /// of its free space. True if it reports no size.
        bool has_room_for(double bytes) const;
    };

    struct Controller {
        std::int32_t id = 0;
        std::string az; ///< Empty if unknown.
        bool is_live = true;
    };

    struct Partition {
        PartitionKey key;
        base::TopicId topic_id;
        bool is_internal = false;
        std::int32_t leader = -1; ///< -1 if it is offline.
        std::vector<std::int32_t> replicas;
        std::vector<std::int32_t> isr;
        std::vector<std::int32_t> adding;
        std::vector<std::int32_t> removing;
        std::optional<std::int32_t> min_insync_replicas;
        std::optional<std::int64_t> size; ///< The size of one replica on a broker's disk.
        double bytes_in_rate = 0;

        bool is_moving() const { return !adding.empty() || !removing.empty(); }
    };

    std::vector<Broker> brokers;         ///< Sorted by ID. Includes those that only an assignment names.
    std::vector<Partition> partitions;   ///< Sorted by key.
    bool is_local = false;               ///< Brokers can be added and removed.
    std::vector<Controller> controllers; ///< Empty if they are unknown.
    IndirectLayout layout;               ///< Only of a local cluster.
    bool has_rates = true;               ///< False if every `bytes_in_rate` is unknown.
    bool created_by_msk = false;         ///< Its AZs are fixed.

    bool is_live(std::int32_t id) const;
    /// These return null if there is none.
    const Broker* find_broker(std::int32_t id) const;
    const Partition* find_partition(const PartitionKey& key) const;
};

Placement placement_of(const RowStore& rows);

/// Returns the brokers together with the added ones, which are live and empty, sorted by ID.
std::vector<Placement::Broker> brokers_with(const Placement& placement, const std::vector<NewBroker>& added);

/// Returns the placement once the plan has completed: new replicas are in sync, and the preferred leader of
/// each moved partition leads if it can. Moves of unknown partitions are ignored.
Placement placement_after(Placement placement, const ClusterPlan& plan);

/// Applies placement_after() to the AZs, brokers and assignments of the rows, as the input of what_if().
RowStore rows_after(RowStore rows, const ClusterPlan& plan);

/// Returns the AZ of a node's row, or an empty string for default_az and unknown_az of an external cluster.
std::string known_az(const RowStore& rows, const std::string& az);

/// Returns the ID for a new broker: the one above all others or, if that is too high, the lowest free one.
std::int32_t next_broker_id(const ClusterLayout& layout);

/// Adds the broker with as much storage as the largest one has, and its AZ if that is new. Returns the
/// storage size. Check the result with problems_of().
std::int64_t add_to_layout(ClusterLayout& layout, const NewBroker& broker);

} // namespace api
