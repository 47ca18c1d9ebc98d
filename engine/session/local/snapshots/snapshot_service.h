#pragma once
// SnapshotService handles the commands of api/commands/snapshot_commands.h. Thread: control.

#include "api/commands/snapshot_commands.h"
#include "session/local/cluster_context.h"
#include "session/router/job_queue.h"

namespace local {

class Lifecycle;
class WorkloadService;

class SnapshotService final : public ClusterService {
public:
    SnapshotService(ClusterContext& cluster, Lifecycle& lifecycle, WorkloadService& workload)
        : cluster_(cluster), lifecycle_(lifecycle), workload_(workload) {}

    void register_commands(router::CommandRouter& router) override;
    base::Result<> prepare() override;
    /// The jobs rely on the cluster's lock of the data folder.
    void on_stopping() override { jobs_.fail_all("The cluster has stopped or restarted. Try again."); }

private:
    void handle(api::RequestId request_id, api::Command command);
    void list(api::RequestId request_id);
    void restore_running(api::RequestId request_id, const std::string& name);
    void restart_with(api::RequestId request_id, const std::string& name);

    ClusterContext& cluster_;
    Lifecycle& lifecycle_;
    WorkloadService& workload_;
    router::JobQueue jobs_{cluster_.control, cluster_.responder, "snapshots"};
};

} // namespace local
