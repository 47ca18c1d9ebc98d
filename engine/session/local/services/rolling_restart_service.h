#pragma once
// RollingRestartService restarts the nodes one at a time: for maintenance, or to apply listeners and
// settings that nodes read only at startup. Thread: control. Source: decision 0050.

#include "session/local/services/encryption_service.h"
#include "session/local/services/fault_service.h"
#include "session/local/services/security_service.h"
#include "session/local/topology/maintenance.h"

namespace local {

class WorkloadService;

class RollingRestartService final : public ClusterService {
public:
    struct Dependencies {
        const ClusterApprovals& approvals;
        const EncryptionService& encryption;
        AccountService& account;
        SecurityService& security;
        FaultService& faults;
        WorkloadService& workload;
    };
    RollingRestartService(ClusterContext& cluster, Dependencies services)
        : cluster_(cluster), services_(services) {}

    void register_commands(router::CommandRouter& router) override;
    void start() override;
    void tick() override;
    void on_stopping() override;
    void on_stopped() override;

    /// Fails unless all nodes are up and no other rolling restart is in progress.
    base::Result<> check_can_apply() const;
    /// Saves `wanted` and restarts the nodes with it. Responds when the last one is back.
    /// `approves_reach`: the user has just chosen the reach in `wanted`.
    void apply(api::RequestId request_id, api::ClusterLayout wanted, bool approves_reach = false);

private:
    void start_maintenance(api::RequestId request_id, const api::StartMaintenance& command);
    void switch_listeners(api::RequestId request_id, const api::SwitchListeners& command);
    base::Result<> switch_listeners_while_stopped(const api::ListenerPlan& plan);
    /// Fails also if a new port is in use, because the broker would not come back.
    base::Result<NodePlan> plan_for(const api::ClusterLayout& wanted, const std::string& public_host);
    /// Calls `done` when the cluster is healthy, or with an error when the restart or the cluster is stopped.
    void await_healthy(NodeHost::Done done);
    void restart_nodes(bool with_controllers);
    void restart_controllers(std::size_t first, NodeHost::Done done);
    void finish(const api::ResponseBody& outcome);
    void update_outdated_nodes();

    ClusterContext& cluster_;
    Dependencies services_;
    std::optional<Maintenance> maintenance_;
    std::optional<api::RequestId> pending_change_; ///< The request whose layout is being applied.
    bool stop_requested_ = false; ///< Stops the controller restarts, which Maintenance does not cover.
};

} // namespace local
