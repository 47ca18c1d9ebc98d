#pragma once
// The planner's input: where the replicas are and what they cost. It is a copy of the rows, so a plan can be
// computed on another thread. Sizes are bytes, and rates are per second. Pure; any thread.

#include "api/commands/plan_commands.h"
#include "api/rows/row_store.h"

namespace api {

struct Placement {
    struct Broker {
        std::int32_t id = 0;
        std::string az{};                  ///< Empty if it has no rack, or if that is unknown.
        bool is_live = true;               ///< It is online and reachable.
        std::vector<LogDirRow> log_dirs{}; ///< Empty if they are unknown.
        std::int32_t open_volumes = 1;     ///< The volumes among which Kafka divides new replicas.
        bool is_disk_full = false;         ///< It takes no writes, whatever `log_dirs` says.
        std::int64_t incoming_bytes = 0;   ///< What reassignments in progress may still copy to it.
        std::optional<std::int32_t> hidden_replicas = 0; ///< Unset if ACLs may hide some.
        std::int64_t in_sync_bytes = 0;                  ///< The known size of its in-sync replicas.

        /// The used share of the fullest volume, where 1 is full.
        std::optional<double> disk_usage() const;
        bool is_cordoned() const;

        /// What one volume must have room for if the broker gets `total` bytes, including a replica of
        /// `size`. Kafka chooses the directory by its number of partitions, so any may get that replica.
        double demand_per_volume(double total, double size) const;
        /// Returns a directory that takes new replicas and has no room for `demand`, or null.
        const LogDirRow* overfilled_log_dir(double demand) const;
        bool has_room_for(double total, double size) const {
            return !is_disk_full && !overfilled_log_dir(demand_per_volume(total, size));
        }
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
        std::vector<ReplicaCopy> copies{};

        bool is_moving() const { return !adding.empty() || !removing.empty(); }
    };

    std::vector<Broker> brokers;         ///< Sorted by ID. Includes those that only an assignment names.
    std::vector<Partition> partitions;   ///< Sorted by key.
    bool is_local = false;               ///< Brokers can be added and removed.
    std::vector<Controller> controllers; ///< Empty if they are unknown.
    IndirectLayout layout;               ///< Only of a local cluster.
    bool has_rates = true;               ///< False if every `bytes_in_rate` is unknown.
    bool created_by_msk = false;         ///< Its AZs are fixed.
    std::int32_t hidden_moves = 0;       ///< See ExternalRow.

    bool is_live(std::int32_t id) const;
    /// These return null if there is none.
    const Broker* find_broker(std::int32_t id) const;
    const Partition* find_partition(const PartitionKey& key) const;
};

enum class DiskLimit {
    planned, ///< For starting a copy: max_planned_disk_percent.
    running, ///< For continuing one: half of that reserve.
};

/// Whether the volume stays within the limit with that many more bytes. True if its size is unknown.
bool stays_within(DiskLimit limit, const LogDirRow& log_dir, double more_bytes);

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
