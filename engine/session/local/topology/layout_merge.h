#pragma once
// Applies the edits of a cluster file to the layout that the cluster last ran with. It is a three-way merge
// of the file's keys, so it covers every setting that a file can hold. A key is a name such as
// "network_rules", "listeners.scram" or "broker_config.num.partitions". Pure; any thread.
// Source: decision 0146.

#include "api/rows/layout.h"

#include <set>

namespace local {

struct BrokerPlacement {
    std::string az;
    api::BrokerLayout broker;
    bool operator==(const BrokerPlacement&) const = default;
};
/// By broker ID.
std::map<std::int32_t, BrokerPlacement> broker_placements_of(const api::ClusterLayout& layout);

struct LayoutEdit {
    api::ClusterLayout before, after; ///< The file at the previous run, and now.
    /// The keys that only the edited file names. They count as edited even if they have the default value.
    std::set<std::string> added_keys{};
};

/// Returns `current` with the edited keys, brokers and firewall rules. Fails with `invalid_config` if the
/// resulting settings contradict each other.
base::Result<api::ClusterLayout> apply_edit(const api::ClusterLayout& current, const LayoutEdit& edit);

/// The keys that the text of a cluster file names. Empty if it cannot be parsed.
std::set<std::string> named_keys(std::string_view document_text);
/// The keys whose values differ.
std::set<std::string> differing_keys(const api::ClusterLayout& one, const api::ClusterLayout& other);
/// Returns the keys whose change may admit more clients, or give clients more rights.
std::vector<std::string> widened_keys(const api::ClusterLayout& before, const api::ClusterLayout& after);

} // namespace local
