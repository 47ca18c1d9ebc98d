#pragma once
// Keeps the replica placement of a cluster in its clone, and compares the placement of two clusters. Pure;
// any thread.

#include "api/commands/plan_commands.h"
#include "api/documents/resource_diff.h"

#include <array>
#include <set>

namespace api {

/// An internal topic whose leaders are the coordinators, so its placement decides whom a fault affects.
struct CoordinatorTopic {
    const char* name;
    const char* setting_prefix; ///< Of the broker settings with which the cluster creates it.
    std::int8_t key_type;       ///< In FindCoordinator.
};
inline constexpr std::array<CoordinatorTopic, 3> coordinator_topics{
    {{"__consumer_offsets", "offsets.topic.", 0},
     {"__transaction_state", "transaction.state.log.", 1},
     {"__share_group_state", "share.coordinator.state.topic.", 2}}};

/// Whether a clone keeps the topic's placement, and a comparison shows it.
bool has_kept_placement(std::string_view topic);

/// From the IDs of a cluster's brokers to those of a local cluster.
using BrokerIdMap = std::map<std::int32_t, std::int32_t>;
/// Keeps each ID that is valid locally. Another gets its last two digits, or else the lowest free ID.
BrokerIdMap local_broker_ids(const std::set<std::int32_t>& ids);

/// The part of clone_of() that sets `clone.placement` and the settings of the coordinators' topics, and notes
/// what differs. `ids` may map several brokers to one. REQUIRES: `clone` has its layout and its topics.
void keep_placement(const ResourcesResponse& dump, const BrokerIdMap& ids, LocalDocument& clone);

/// Gives a clone's plan the IDs of `original_brokers`, and removes what only the clone has. Each move keeps
/// its old replicas, so check_plan() refuses a plan that no longer fits.
ClusterPlan plan_for_original(ClusterPlan plan, const std::set<std::int32_t>& original_brokers);

/// Fails if records are in an offline partition, for which a copy would wait for minutes.
base::Result<> check_records_readable(const ResourcesResponse& dump);
/// Why a clone does not get the consumer groups. Empty if it does, or if the original has none.
std::string omitted_groups_note(const ResourcesResponse& dump, bool copies_records);

struct PlacementDifferences {
    /// The fields are named like "replicas.0". Partitions that only one side has are not compared.
    std::vector<ResourceChange> topics;
    std::vector<FieldChange> brokers; ///< Such as "az.3", for a broker of both sides. The ID is the left one.
    /// From left to right, the brokers that were matched although their IDs differ, as in a clone.
    BrokerIdMap renumbered;
};
/// Finds nothing if a side is a document.
PlacementDifferences compare_placement(const ComparedBrokers& left, const ComparedBrokers& right);
/// Adds the differences of the topics to those of compare_resources(), so that each topic has one entry.
void merge_placement(const PlacementDifferences& placement, std::vector<ResourceChange>& changes);
/// Such as "0 = 3, 1001 = 1".
std::string broker_ids_text(const BrokerIdMap& ids);

} // namespace api
