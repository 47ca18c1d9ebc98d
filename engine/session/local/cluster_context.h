#pragma once
// ClusterContext is the state that the services of a local cluster share. Thread: control; `feed`, `state`
// and `control.post()` may be used from any thread.

#include "io/net/liveness_clock.h"
#include "io/net/network_rules.h"
#include "platform/posix_disk.h"
#include "session/local/cluster_service.h"
#include "session/local/cluster_state_aggregator.h"
#include "session/local/data_dir.h"
#include "session/local/embedded_cluster.h"
#include "session/local/faults/fault_registry.h"
#include "session/local/security/encrypted_disk.h"
#include "session/local/topology/addresses.h"
#include "session/local/topology/fleet.h"
#include "session/local/topology/node_plan.h"
#include "session/local/topology/topology_store.h"
#include "session/local/waits.h"

namespace local {

struct ClusterContext {
    ClusterContext(api::ClusterLayout initial_layout, EmbeddedOptions initial_options,
                   router::Responder::Sink sink);

    /// A precondition that fails unless the cluster is running.
    router::Precondition when_running() const;
    /// Fails with `invalid_argument` while any node exists.
    base::Result<> check_stopped() const;

    /// The configuration that `broker` runs with. It differs from the plan until the broker has restarted.
    const node::Config& active_config(const node::Config& broker) const;
    std::vector<node::Config> active_broker_configs() const;
    /// Makes the layout and the plan durable.
    base::Result<> save_topology();
    /// Applies a change that needs no new plan to the layout and the row, and saves it. A stopped cluster
    /// reloads its layout when it starts, so the caller must then apply the change again.
    base::Result<> change_layout(const std::function<void(api::ClusterLayout&)>& change);

    /// Recomputes the parts of `row` that follow from the layout and from the services.
    void refresh_row();
    /// Removes the bootstrap addresses from `row`, because nothing listens there.
    void clear_addresses();
    void publish_row() { feed.put(row); }
    /// Refreshes the row, notifies the services and publishes the row.
    void brokers_changed();
    /// All current rows.
    api::Batch all_rows() const;

    api::ClusterLayout layout;
    EmbeddedOptions options;
    base::SystemClock clock;
    platform::PosixDisk posix_disk;
    EncryptedDisk encrypted_disk{posix_disk}; ///< Passes data through until the cluster is unlocked.
    storage::FaultDisk fault_disk{encrypted_disk};
    DataDir data_dir{fault_disk, options.data_dir};
    TopologyStore topology_store{encrypted_disk, options.document, options.adapt_defaults};

    api::Feed feed;
    ClusterStateAggregator state{feed, clock};
    FaultRegistry faults{feed, clock, state};
    router::Responder responder;
    router::CommandRouter commands{responder};
    std::vector<ClusterService*> services;

    api::ClusterRow row;
    base::Uuid cluster_id;
    base::TimestampMs restored_ms = 0; ///< As in node::Config.
    Addresses addresses;
    NodePlan plan;
    std::string public_host; ///< Empty if the cluster listens on loopback only.
    std::shared_ptr<net::NetworkRules> network_rules = std::make_shared<net::NetworkRules>();
    std::shared_ptr<node::ReservedNames> reserved_names = std::make_shared<node::ReservedNames>();
    std::optional<Fleet> fleet; ///< Exists from the start of the first node until the last one has stopped.

    // The loop is declared after everything that its pending handlers refer to.
    net::Loop control{"control", std::make_shared<net::LivenessClock>(), net::LivenessRole::reader};
    Waits waits{control};
};

} // namespace local
