#pragma once
// LocalAdminService connects the AdminService to the brokers of a local cluster, over the inter-broker
// listener. It also does routine administration: it elects the preferred leaders after a start, unregisters
// removed brokers and detects hanging transactions. Thread: control.

#include "session/admin/admin_service.h"
#include "session/local/cluster_context.h"

namespace local {

/// The options of a connection that the brokers trust like a node. REQUIRES: the cluster has its fleet.
client::ConnectionOptions trusted_connection_options(ClusterContext& cluster);

class LocalAdminService final : public ClusterService {
public:
    LocalAdminService(ClusterContext& cluster, admin::AdminService& admin)
        : cluster_(cluster), admin_(admin) {}

    void register_commands(router::CommandRouter& router) override { admin_.register_commands(router); }
    void start() override;
    void tick() override;
    void stop() override;
    void on_stopped() override { cluster_.row.hanging.clear(); }
    void on_brokers_changed() override;

    /// The options of a client that the brokers trust like a node. REQUIRES: start() was called.
    client::ClusterOptions client_options() const;

private:
    void connect();
    std::vector<net::Endpoint> broker_endpoints() const;
    void elect_preferred_leaders();
    void unregister_removed_brokers();
    void detect_hanging_transactions();

    ClusterContext& cluster_;
    admin::AdminService& admin_;
    std::string listener_; ///< The listener that the admin client uses. Empty while it is disconnected.
    /// The last stable offsets of partitions with an open transaction, at the previous check.
    std::map<api::PartitionKey, std::int64_t> stable_offsets_;
    base::Instant next_check_{};
};

} // namespace local
