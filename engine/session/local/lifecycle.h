#pragma once
// Lifecycle starts and stops a local cluster, and calls the hooks of its services at each step.
// A start locks the data folder, plans the nodes, opens and starts them, waits until all brokers are
// online, and creates the resources of the document. A stop or a failed start tears down whatever exists.
// Thread: control.

#include "api/commands/lifecycle_commands.h"
#include "session/admin/admin_service.h"
#include "session/local/services/document_service.h"
#include "session/local/services/encryption_service.h"
#include "session/local/services/layout_service.h"
#include "session/local/topology/node_planner.h"

namespace local {

class Lifecycle final : public router::Service {
public:
    /// `on_stopped` is called after each stop or failed start, when all its requests have their responses.
    Lifecycle(ClusterContext& cluster, const ClusterApprovals& approvals, EncryptionService& encryption,
              DocumentService& document, admin::AdminService& admin, std::function<void()> on_stopped);

    void register_commands(router::CommandRouter& router) override;
    /// Publishes the nodes and addresses of the stopped cluster. REQUIRES: all commands are registered.
    void publish_initial_state();
    /// Stops the cluster if it runs. Then `on_stopped` is called, even if it did not.
    void stop();
    /// Stops the nodes, calls `replace_data` with the data folder still locked, and starts them again. The
    /// request gets the response of StartCluster. REQUIRES: the cluster is running.
    void restart(api::RequestId request_id, std::function<void()> replace_data);

private:
    using Step = void (Lifecycle::*)();

    void start(api::RequestId request_id, const api::StartCluster& command);
    void attempt_start();
    base::Result<> prepare();
    base::Result<> lock_and_load();
    void watch_free_space();
    base::Result<> check_free_space();
    /// Runs `operation` on all of `nodes`, and then `next` if it has succeeded.
    void run_step(const std::vector<NodeHost*>& nodes, Fleet::Operation operation, Step next);
    void open_other_nodes();
    void start_nodes();
    void await_online();
    void start_services();
    bool is_start_cancelled() const;
    void unregister_removed_brokers(std::vector<std::int32_t> brokers);
    void create_resources();
    void finish_start();
    void tick();

    void fail(const base::Error& error);
    /// Drains all services at the same time, and then stops the nodes.
    void tear_down();
    void stop_nodes();
    void finish_stop();
    void set_state(api::ClusterState state, std::string failure = {});

    ClusterContext& cluster_;
    const ClusterApprovals& approvals_;
    EncryptionService& encryption_;
    DocumentService& document_;
    admin::AdminService& admin_;
    std::function<void()> on_stopped_;
    std::function<void()> replace_data_; ///< Set during the teardown of restart().
    NodePlanner planner_;
    LayoutService layout_service_{cluster_, approvals_, encryption_, planner_};
    DataDirLock data_dir_lock_; ///< Held from the start of the cluster until it has stopped.
    std::vector<api::RequestId> start_requests_;
    std::vector<api::RequestId> stop_requests_;
    std::optional<base::Error> failure_; ///< The code `none` means that the start was cancelled by a stop.
    bool step_in_progress_ = false;
    bool retrying_ = false; ///< After the teardown, the cluster starts again.
    bool findings_reported_ = false;
    std::shared_ptr<const void> stop_step_; ///< From platform::shutdown_step().
    net::Timer tick_timer_;                 ///< Runs watch_free_space() during the start, and then tick().
};

} // namespace local
