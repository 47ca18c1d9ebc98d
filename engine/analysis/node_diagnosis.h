#pragma once
// Finds the root cause of a node's failure, and the state of the controller quorum, from the rows. Pure; any
// thread.

#include "api/rows/row_store.h"

namespace api {

enum class NodeCondition {
    none,
    killed,
    stopped,
    frozen,
    power_lost,
    volume_lost,
    cut_off, ///< Its AZ is isolated.
    disk_full,
    fenced,
    offline,
    maintenance, ///< Down for a rolling restart.
    behind,      ///< Replicas only: the broker runs but has not caught up.
    apart,       ///< Replicas only: the broker runs but cannot reach the leader.
};

struct NodeDiagnosis {
    NodeRef node;
    NodeCondition condition = NodeCondition::none;
    std::optional<std::int64_t> since_ms;
    std::optional<FaultKey> fault;             ///< The injected fault that caused it, if any.
    StateReason reason = StateReason::unknown; ///< why it was fenced
    std::int32_t session_ms = 0;               ///< For session_expired: the time without a heartbeat.
};

/// Returns the condition `none` for a healthy node. If a `fenced` broker has a fault, it is a slow disk.
NodeDiagnosis diagnose_node(const RowStore& rows, const NodeRef& node);

/// Describes the step in one English sentence.
std::string recovery_message(const BrokerRecovery& recovery);

/// The controllers that can take part in elections.
struct Quorum {
    std::int32_t alive = 0;
    std::int32_t total = 0; ///< 0 if the controllers are unknown.
    bool active = false;    ///< One of the live controllers is the leader.
    std::int32_t majority() const { return total / 2 + 1; }
    /// Whether leader elections and ISR changes are possible.
    bool elects() const { return total == 0 || alive >= majority(); }
};
Quorum quorum_of(const RowStore& rows);

/// Returns the fault that isolates the AZ, or null.
const FaultRow* find_az_isolation_fault(const RowStore& rows, const std::string& az);

} // namespace api
