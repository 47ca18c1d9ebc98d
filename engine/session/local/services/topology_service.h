#pragma once
// TopologyService handles the commands that add, remove and resize brokers, throttled reassignments, and
// the export to Apache Kafka. Thread: control.

#include "session/local/services/fault_service.h"
#include "session/local/services/security_service.h"
#include "session/local/topology/membership.h"

#include <atomic>
#include <thread>

namespace local {

class TopologyService final : public ClusterService {
public:
    TopologyService(ClusterContext& cluster, const ClusterApprovals& approvals, admin::AdminService& admin,
                    FaultService& faults, SecurityService& security)
        : cluster_(cluster), approvals_(approvals), admin_(admin), faults_(faults), security_(security) {}

    /// REQUIRES: the admin commands are registered.
    void register_commands(router::CommandRouter& router) override;
    void start() override;
    void on_stopped() override { membership_.reset(); }

private:
    void export_to_kafka(api::RequestId request_id);

    ClusterContext& cluster_;
    const ClusterApprovals& approvals_;
    admin::AdminService& admin_;
    FaultService& faults_;
    SecurityService& security_;
    std::optional<Membership> membership_;
    std::atomic<bool> exporting_ = false;
    std::jthread export_thread_; ///< An export downloads all remote segments.
};

} // namespace local
