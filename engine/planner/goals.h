#pragma once
// The planner's goals, most important first. Each changes only movable partitions, obeys the hard rules, and
// keeps what the goals before it have reached. A result of true means that something changed. Only this
// folder uses them. Source: decision 0156.

#include "planner/model.h"
#include "planner/refusal.h"

namespace api::planning {

// ---- replica_goals.cpp

/// Returns the best usable broker for a replica that replaces the one on `from`, or for an additional one if
/// that is no_index. The result can break a hard rule if every broker does. It is no_index if all usable
/// brokers have the partition. `favorite` wins among the brokers that are equally safe.
Index best_target(const Model& model, const Partition& partition, Index from, Index favorite = no_index);

PlanRefusal lacks_brokers(const Model& model, const Partition& partition, std::size_t needed);

/// Moves the replicas on `brokers` to their best targets. After a refusal, some may have moved.
std::optional<PlanRefusal> evacuate(Model& model, Partition& partition, const Indexes& brokers,
                                    Index favorite);

/// Returns the replica that the partition misses least: a dead one, then one that is out of sync.
Index most_dispensable_replica(const Model& model, const Partition& partition);

/// Spreads the partition over the AZs as evenly as the brokers allow.
bool repair_spread(Model& model, Partition& partition);

/// Moves replicas off the disks that are nearly full.
bool relieve_full_disks(Model& model);

/// For each broker that lacked the room for its share of a topic, one partition that did not fit.
using FullBrokers = std::map<Index, const Partition*>;

/// Moves replicas until no broker can pass one to a broker that has two fewer of that topic.
bool even_out_topics(Model& model, FullBrokers& full_brokers);

// ---- load_goals.cpp

enum class Copies { may_add, redirect_only };

/// Evens out each Resource between the AZs, and between the brokers of each AZ.
bool even_out_load(Model& model, Copies copies);

/// How far the load of a broker is from its AZ's mean, or that of an AZ from the cluster's.
struct Deviation {
    Resource resource = disk_bytes;
    double amount = 0;
    double mean = 0;

    /// Whether it is a reason for a plan. even_out_load() aims well below this, so that drift is none.
    bool is_excessive() const;
};
/// The distance from `mean` at which even_out_load() stops.
double load_target(Resource resource, double mean);

std::vector<Deviation> load_deviations(const Model& model);

/// Whether an excessive deviation has become clearly smaller.
bool is_clear_improvement(const std::vector<Deviation>& before, const std::vector<Deviation>& after);

// ---- peer_goal.cpp

/// Makes each broker share its partitions with many others, so that its failure loads them all a little. It
/// adds no copy to the plan, and less than a tenth of its bytes.
void spread_peers(Model& model, Copies copies);

// ---- packing.cpp

/// Rearranges the AZ's largest replicas so that each broker's bytes are within `tolerance` of `mean`. Changes
/// nothing unless it finds a way.
bool repack_az(Model& model, Index az, double mean, double tolerance);

// ---- leader_goals.cpp: these only reorder replicas.

/// Evens out the preferred leaders of each topic, then of all user topics and of all internal ones.
bool even_out_leaders(Model& model);

/// Exchanges leaders to relieve the brokers that producers write most to. Returns whether the gain is larger
/// than the noise of the rates.
bool even_out_leader_traffic(Model& model);

} // namespace api::planning
