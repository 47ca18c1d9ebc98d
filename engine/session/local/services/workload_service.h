#pragma once
// WorkloadService runs the load generators of a local cluster. They keep running while the cluster is
// stopped, as real applications would. Thread: control.

#include "services/workload/load_generators.h"
#include "session/local/services/security_service.h"

namespace local {

class WorkloadService final : public ClusterService {
public:
    WorkloadService(ClusterContext& cluster, SecurityService& security);

    void register_commands(router::CommandRouter& router) override;
    void start() override { update_client_config(); }
    void on_stopped() override { load_generators_.clear_target(); }
    void on_brokers_changed() override { update_client_config(); }

    /// Kills all load generators without waiting for them.
    void kill_all() { load_generators_.kill_all(); }

private:
    void update_client_config();

    ClusterContext& cluster_;
    SecurityService& security_;
    workload::LoadGenerators load_generators_;
};

} // namespace local
