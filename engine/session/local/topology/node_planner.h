#pragma once
// NodePlanner decides which nodes a local cluster has and at which addresses, from its document and its data
// folder. It writes the result to the context's layout, plan, addresses and row. Thread: control.
// Source: decision 0026.

#include "io/net/range_claim.h"
#include "session/local/cluster_context.h"

namespace local {

class NodePlanner {
public:
    explicit NodePlanner(ClusterContext& cluster);

    /// Plans without locking or checking the data folder, to show a cluster that has not started yet.
    void preview();
    /// The same, after the layout of the stopped cluster was edited.
    void preview_edited(TopologyStore::StoredTopology edited);
    /// Returns what load() starts from, and changes nothing. It has the same requirements.
    base::Result<TopologyStore::StoredTopology> read_stored();
    /// The brokers that left the layout while the cluster was stopped, and are still registered. They have no
    /// replicas. REQUIRES: is_loaded().
    std::vector<std::int32_t> removed_brokers() const;

    /// Forgets the previous start. With `new_addresses`, the cluster gives up the addresses that it had.
    void reset(bool new_addresses);
    bool is_loaded() const { return stored_.has_value(); }
    /// Reconciles the document with the data folder. REQUIRES: the folder's lock is held and, if it is
    /// encrypted, its keyring is open.
    base::Result<> load();
    /// Chooses the addresses, and claims their range until release_addresses(). REQUIRES: is_loaded().
    base::Result<> plan();
    /// Keeps new clusters out of the range for a while after its release. Call it before the nodes listen.
    void mark_addresses_in_use();
    void release_addresses();

    /// Another cluster may take an address between planning and listening. Returns whether the start that
    /// failed with `error` should be repeated. The next plan() then chooses other addresses.
    bool retry_with_other_addresses(const base::Error& error);

private:
    void show_stored();

    ClusterContext& cluster_;
    api::ClusterLayout initial_layout_; ///< The document as it was opened, or the preset.
    AddressRegistry address_registry_;
    std::optional<TopologyStore::StoredTopology> stored_;
    net::RangeClaim claim_;
    std::int32_t range_in_use_ = 0;
    bool new_addresses_ = false;
    int retries_left_ = 0;
};

} // namespace local
