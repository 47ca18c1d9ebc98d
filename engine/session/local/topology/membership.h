#pragma once
// Adds and removes brokers, grows their storage and reassigns partitions while the cluster runs. A broker is
// drained before it is removed, and a reassignment's throttle is removed when it completes. Thread: control.
// Source: KIP-455; api/commands/fault_commands.h.

#include "session/admin/admin_service.h"
#include "session/admin/reassignment_throttle.h"
#include "session/local/faults/node_commands.h"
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
    std::int32_t next_free_broker_id() const;
    base::Result<node::Config> new_broker_config(const std::string& az,
                                                 const api::BrokerLayout& wanted) const;
    void roll_back_add(std::int32_t broker);
    using Done = std::function<void(const base::Result<>&)>;
    void move(std::vector<client::Reassignment> moves, std::int64_t throttle, Done accepted);
    std::function<bool()> completion_check(std::vector<client::Reassignment> moves) const;
    void await_reassignment(api::RequestId request_id, const std::vector<client::Reassignment>& moves,
                            std::function<bool()> ended);
    void await_drained(api::RequestId request_id, std::int32_t broker, std::function<bool()> ended);
    base::Result<> check_drained(std::int32_t broker) const;
    void decommission(api::RequestId request_id, std::int32_t broker);
    void remove_broker_state(api::RequestId request_id, std::int32_t broker);
    base::Result<> remove_from_topology(std::int32_t broker);
    void remove_folder(const std::filesystem::path& folder, std::function<void()> done);
    void finish_removal(api::RequestId request_id, const base::Result<>& result);
    void reject_request(api::RequestId request_id, std::string message);

    Cluster cluster_;
    std::int32_t leaving_broker_ = -1;
    std::shared_ptr<bool> alive_ =
        std::make_shared<bool>(true); ///< Guards disk pool callbacks that complete after destruction.
};

} // namespace local
