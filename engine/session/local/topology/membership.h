#pragma once
// Adds brokers, removes empty ones and grows their storage while the cluster runs. Thread: control.
// Source: api/commands/fault_commands.h.

#include "session/admin/admin_service.h"
#include "session/local/faults/node_commands.h"
#include "session/local/procedure.h"
#include "session/local/topology/node_plan.h"

namespace local {

class Membership {
public:
    /// The parts of the cluster that membership changes use and update.
    struct Cluster {
        Fleet& fleet;
        NodeCommands& nodes;
        ClusterStateAggregator& aggregator;
        router::Responder& responder;
        Waits& waits;
        admin::AdminService& admin;
        const api::ClusterRow& row;
        api::ClusterLayout& layout;
        NodePlan& plan;
        std::int32_t range; ///< The address range; -1 if all nodes share one address.
        std::function<base::Result<>()> save_topology; ///< Saves the layout and the plan durably.
        std::function<void()> on_brokers_changed;      ///< Called after brokers were added or removed.
        std::function<base::Result<>(node::Config&)> configure_tls; ///< Gives a new broker its certificates.
    };
    explicit Membership(Cluster cluster) : cluster_(std::move(cluster)) {}

    // Each of these responds to the request, now or later.
    void add(api::RequestId request_id, const api::AddBroker& command);
    void grow_storage(api::RequestId request_id, const api::GrowStorage& command);

    /// Fails if the broker could not be removed even if it were empty.
    base::Result<> check_removable(std::int32_t broker) const;
    /// Stops and unregisters the broker, and deletes its folder. Fails, and keeps it, if it has a replica.
    Procedure remove(std::int32_t broker);

private:
    // The steps that the procedures await. A stop of the cluster completes them before this object is
    // destroyed.
    AsyncStep execute(const admin::Operation& operation);
    AsyncStep stop_node(NodeHost& node);

    base::Result<> set_aside_old_folder(const std::filesystem::path& folder) const;
    base::Result<> add_az(api::ClusterLayout& layout, const api::AddBroker& command) const;
    /// `number` is the AZ's position, from 1.
    base::Result<node::Config> new_broker_config(const std::string& az, net::Az number,
                                                 const api::BrokerLayout& wanted) const;
    void drop_unused_azs();
    void roll_back_add(std::int32_t broker);

    Procedure stop_and_unregister(NodeHost& node);
    base::Result<> check_drained(std::int32_t broker) const;
    base::Result<> remove_from_topology(std::int32_t broker);
    void remove_folder(const std::filesystem::path& folder, AsyncStep::Done done);

    void reject_request(api::RequestId request_id, std::string message);

    Cluster cluster_;
    std::shared_ptr<bool> alive_ =
        std::make_shared<bool>(true); ///< Guards disk pool callbacks that complete after destruction.
};

} // namespace local
