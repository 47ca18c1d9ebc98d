#pragma once
// The planner's working copy of a placement, with running totals for each broker. Brokers, AZs and topics
// are indexes here, not IDs. Only this folder uses it. One thread at a time.

#include "planner/placement.h"

#include <algorithm>
#include <array>
#include <limits>

namespace api::planning {

using Index = std::size_t;
using Indexes = std::vector<Index>;
inline constexpr Index no_index = static_cast<Index>(-1);

/// Optional moves fill at most this share of Broker::capacity. Source: Cruise Control's
/// disk.capacity.threshold.
inline constexpr std::int64_t preferred_disk_percent = 80;

/// What a replica puts on its broker, most important first. Internal topics add no `user_replicas`.
enum Resource : Index { disk_bytes, write_rate, user_replicas, resource_count };
using Load = std::array<double, resource_count>;

inline bool has_index(const Indexes& indexes, Index index) {
    for (const Index entry : indexes)
        if (entry == index) return true;
    return false;
}

struct Partition {
    const Placement::Partition* source = nullptr;
    Index topic = 0;
    Load load{};
    Indexes original;           ///< The replicas before the plan.
    Indexes replicas;           ///< The preferred leader is first.
    Indexes slots;              ///< For each replica, the position in Broker::partitions.
    bool is_movable = false;    ///< The current change may move it.
    bool elects_leader = false; ///< The plan elects its preferred leader even if the replicas stay.

    bool is_on(Index broker) const { return has_index(replicas, broker); }
    bool was_on(Index broker) const { return has_index(original, broker); }
    /// How a move changes the number of copies in the plan: 1, 0 if it redirects one, or -1 if it undoes one.
    int added_copies(Index from, Index to) const { return int{was_on(from)} - int{was_on(to)}; }
};
using Partitions = std::vector<Partition*>;

struct Broker {
    Placement::Broker source;
    Index az = 0;
    bool is_drained = false;
    bool is_closed = false;   ///< It is cordoned, or has an offline log directory.
    bool is_excluded = false; ///< By the current change.
    Partitions partitions;
    std::vector<int> topic_replicas; ///< By topic.
    Load load{};
    double copied_bytes = 0; ///< What the plan copies to it.
    /// The disk space that other files leave for replicas. A disk of unknown size has no limit.
    double capacity = std::numeric_limits<double>::infinity();

    bool is_within(std::int64_t percent, double more_bytes = 0) const {
        return 100 * (load[disk_bytes] + more_bytes) <= capacity * static_cast<double>(percent);
    }
    bool is_usable() const { return source.is_live && !is_drained && !is_closed && !is_excluded; }
};

/// Replicas change only through the member functions, which keep the totals right.
class Model {
public:
    /// The AZ of the brokers without a known rack.
    static constexpr Index rackless = 0;

    /// `placement` must outlive the model.
    explicit Model(const Placement& placement);
    Model(const Model&) = delete;
    Model& operator=(const Model&) = delete;

    Index add_broker(const Placement::Broker& broker);
    /// Returns no_index for an unknown ID.
    Index index_of(std::int32_t broker_id) const;
    std::vector<std::int32_t> ids_of(const Indexes& indexes) const;
    Indexes usable_brokers() const;
    std::size_t az_count() const { return az_names_.size(); }
    /// Counts the racks that have a usable broker.
    std::size_t usable_rack_count() const;

    void move(Partition& partition, Index from, Index to);
    void assign(Partition& partition, const Indexes& replicas);
    /// Makes the replica the first, and keeps the order of the others.
    static void prefer_leader(Partition& partition, Index broker);

    /// Counts the partition's replicas in the AZ of `broker`, except the one on `ignored`.
    int replicas_in_az_of(const Partition& partition, Index broker, Index ignored) const;
    /// Whether the move leaves the live replicas in fewer AZs. A dead replica does not stand in for one.
    bool loses_live_az(const Partition& partition, Index from, Index to) const;
    /// Whether `to` lacks the partition, and the move leaves the spread over AZs at least as good.
    bool keeps_spread(const Partition& partition, Index from, Index to) const;
    /// Whether the disk stays within the hard limit while the plan runs.
    bool fits(const Partition& partition, Index broker) const;
    /// Whether it also ends within the preferred limit.
    bool has_room(const Partition& partition, Index broker) const;
    /// Whether the replica is in sync once the plan has run.
    bool can_lead(const Partition& partition, Index broker) const;

    std::vector<Broker> brokers;
    std::vector<Partition> partitions; ///< In the order of the placement.
    std::vector<Partitions> topics;

private:
    void attach(Partition& partition, Index position);
    void detach(Partition& partition, Index position);
    void account(const Partition& partition, Index broker, int sign);

    std::vector<std::string> az_names_{""};
    std::map<std::int32_t, Index> broker_indexes_;
};

} // namespace api::planning
