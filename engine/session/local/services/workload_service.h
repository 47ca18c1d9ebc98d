#pragma once
// WorkloadService runs the load generators of a local cluster. They keep running while the cluster is
// stopped, as real applications would. Thread: control.

#include "services/load_generators/load_generators.h"
#include "session/local/services/security_service.h"

namespace local {

class WorkloadService final : public ClusterService {
public:
    WorkloadService(ClusterContext& cluster, SecurityService& security);

    void register_commands(router::CommandRouter& router) override;
    void start() override { resume(); }
    void on_stopped() override { load_generators_.clear_target(); }
    void on_brokers_changed() override { update_client_config(); }

    bool has_generator(const std::string& name) const { return load_generators_.has_name(name); }
    /// Kills all load generators without waiting for them.
    void kill_all() { load_generators_.kill_all(); }

    /// Call this before the generators' listener changes. librdkafka cannot change a client's protocol, and a
    /// client that is cut off can neither deliver its records nor leave its group. Calls `done` when all have
    /// closed their clients, after a few seconds, or when the cluster stops.
    void suspend(std::function<void()> done);
    /// Lets the generators connect to the present listener.
    void resume();

private:
    void update_client_config();

    ClusterContext& cluster_;
    SecurityService& security_;
    workload::LoadGenerators load_generators_;
};

} // namespace local
