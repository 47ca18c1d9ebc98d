#pragma once
// Adds and removes brokers, grows their storage and reassigns partitions while the cluster runs. A broker is
// drained before it is removed, and a reassignment's throttle is removed when it completes. Thread: control.
// Source: KIP-455; api/commands/fault_commands.h.

#include "session/admin/admin_service.h"
#include "session/admin/reassignment_throttle.h"
#include "session/local/faults/node_commands.h"
#include "session/local/procedure.h"
#include "session/local/topology/node_plan.h"

namespace local {

/// Plans the reassignments that drain `leaving` (api::plan_drain). Fails if a partition has more replicas
/// than there are other brokers. Pure.
base::Result<std::vector<client::Reassignment>> drain_plan(const std::vector<api::PartitionRow>& partitions,
                                                           const std::vector<api::BrokerRow>& brokers,
                                                           std::int32_t leaving);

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
    void remove(api::RequestId request_id, const api::RemoveBroker& command);
    void grow_storage(api::RequestId request_id, const api::GrowStorage& command);
    void reassign(api::RequestId request_id, const api::ReassignPartitions& command);

    /// Removes this throttle and those of earlier processes, once their reassignments have ended.
    void clear_throttle(admin::ReassignmentThrottle throttled = {});

private:
    using Moves = std::vector<client::Reassignment>;
    using Condition = std::function<bool()>;

    // The steps that the procedures await. A stop of the cluster completes them before this object is
    // destroyed.
    AsyncStep execute(const admin::Operation& operation);
    AsyncStep wait_until(const Condition& condition);
    AsyncStep stop_node(NodeHost& node);

    Procedure run_reassignment(api::ReassignPartitions command);
    Procedure start_moves(const Moves& moves, std::int64_t throttle);
    Condition completion_check(Moves moves) const;
    base::Result<> check_moved(const Moves& moves) const;

    std::int32_t next_free_broker_id() const;
    base::Result<> add_az(api::ClusterLayout& layout, const api::AddBroker& command) const;
    /// `number` is the AZ's position, from 1.
    base::Result<node::Config> new_broker_config(const std::string& az, net::Az number,
                                                 const api::BrokerLayout& wanted) const;
    void drop_unused_azs();
    void roll_back_add(std::int32_t broker);

    base::Result<Moves> plan_removal(std::int32_t broker) const;
    Procedure run_removal(std::int32_t broker, Moves moves, std::int64_t throttle);
    Procedure drain(std::int32_t broker, const Moves& moves, std::int64_t throttle);
    Procedure stop_and_unregister(NodeHost& node);
    base::Result<> check_drained(std::int32_t broker) const;
    base::Result<> remove_from_topology(std::int32_t broker);
    void remove_folder(const std::filesystem::path& folder, AsyncStep::Done done);

    void reject_request(api::RequestId request_id, std::string message);

    Cluster cluster_;
    std::int32_t leaving_broker_ = -1;
    std::shared_ptr<bool> alive_ =
        std::make_shared<bool>(true); ///< Guards disk pool callbacks that complete after destruction.
};

} // namespace local
