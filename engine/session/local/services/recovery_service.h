#pragma once
// RecoveryService replaces brokers that have failed, as MSK does. Thread: control. Source: the MSK Developer
// Guide, "Amazon MSK: How it works".
//
// A broker has failed while it has the fault node_killed, node_frozen or volume_lost. Its recovery is in
// ClusterRow::recoveries from then until it is in sync again, and goes through these steps:
//
//   detected -> replacing -> catching_up -> recovered
//                  |  ^
//                  v  |
//                 failed
//
// Each tick compares the step with the faults, so whatever the user does in between wins: a broker that is
// started, stopped or removed by hand, or loses power, leaves the list. One that fails again starts over.

#include "session/local/services/encryption_service.h"
#include "session/local/services/fault_service.h"

namespace local {

class RecoveryService final : public ClusterService {
public:
    RecoveryService(ClusterContext& cluster, const EncryptionService& encryption, FaultService& faults)
        : cluster_(cluster), encryption_(encryption), faults_(faults) {}

    void register_commands(router::CommandRouter& router) override;
    void tick() override;
    void on_stopping() override;

private:
    void advance(NodeHost& node);
    void replace(NodeHost& node);
    /// Publishes the step as an event and in the cluster's row.
    void enter(api::BrokerRecovery recovery, api::RecoveryStep step);
    void forget(std::int32_t broker);
    const api::BrokerRecovery* find(std::int32_t broker) const;

    ClusterContext& cluster_;
    const EncryptionService& encryption_;
    FaultService& faults_;
    std::map<std::int32_t, base::Instant> due_; ///< When a detected or failed broker is replaced.
    std::set<std::int32_t> replacing_;          ///< Brokers whose start has not completed yet.
};

} // namespace local
