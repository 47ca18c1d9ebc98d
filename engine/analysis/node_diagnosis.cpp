#include "analysis/node_diagnosis.h"

namespace api {
namespace {

std::optional<NodeCondition> condition_of_fault(FaultKind kind) {
    switch (kind) {
    case FaultKind::node_killed:
        return NodeCondition::killed;
    case FaultKind::node_stopped:
        return NodeCondition::stopped;
    case FaultKind::node_frozen:
        return NodeCondition::frozen;
    case FaultKind::power_lost:
        return NodeCondition::power_lost;
    case FaultKind::volume_lost:
        return NodeCondition::volume_lost;
    case FaultKind::disk_full:
        return NodeCondition::disk_full;
    default:
        return std::nullopt;
    }
}

struct NodeStatus {
    std::string az;
    NodeState state = NodeState::online;
    bool frozen = false;
    std::optional<std::int64_t> since_ms;
};

std::optional<NodeStatus> status_of(const RowStore& rows, const NodeRef& node) {
    if (node.kind == NodeKind::broker) {
        const auto found = rows.brokers.find({node.id});
        if (found == rows.brokers.end()) return std::nullopt;
        const BrokerRow& row = found->second;
        return NodeStatus{row.az, row.state, row.frozen, row.state_since_ms};
    }

    const auto found = rows.controllers.find({node.id});
    if (found == rows.controllers.end()) return std::nullopt;
    const ControllerRow& row = found->second;
    return NodeStatus{row.az, row.state, row.frozen, row.state_since_ms};
}

const FaultRow* fault_of_node(const RowStore& rows, const NodeRef& node) {
    const FaultRow* full = nullptr;
    for (const auto& [key, fault] : rows.faults) {
        if (fault.node != node || !condition_of_fault(fault.kind)) continue;
        // Node faults take precedence over a full disk.
        if (fault.kind != FaultKind::disk_full) return &fault;
        full = &fault;
    }
    return full;
}

void attach_slow_disk_fault(const RowStore& rows, NodeDiagnosis& diagnosis) {
    for (const auto& [key, fault] : rows.faults) {
        if (fault.kind != FaultKind::disk_slow || fault.node != diagnosis.node) continue;
        diagnosis.fault = key;
        diagnosis.since_ms = fault.since_ms;
    }
}

} // namespace

const FaultRow* find_az_isolation_fault(const RowStore& rows, const std::string& az) {
    for (const auto& [key, fault] : rows.faults)
        if (fault.kind == FaultKind::az_cut && fault.az == az) return &fault;
    return nullptr;
}

NodeDiagnosis diagnose_node(const RowStore& rows, const NodeRef& node) {
    NodeDiagnosis diagnosis;
    diagnosis.node = node;
    const auto status = status_of(rows, node);
    if (!status) return diagnosis;

    diagnosis.since_ms = status->since_ms;
    if (const FaultRow* fault = fault_of_node(rows, node)) {
        diagnosis.condition = *condition_of_fault(fault->kind);
        diagnosis.since_ms = fault->since_ms;
        diagnosis.fault = fault->key;
        if (diagnosis.condition != NodeCondition::disk_full) return diagnosis;
    }

    const auto az = rows.azs.find(status->az);
    const FaultRow* cut = find_az_isolation_fault(rows, status->az);
    if (cut || (az != rows.azs.end() && az->second.cut)) {
        diagnosis.condition = NodeCondition::cut_off;
        if (cut) {
            diagnosis.since_ms = cut->since_ms;
            diagnosis.fault = cut->key;
        }
        return diagnosis;
    }
    if (diagnosis.condition == NodeCondition::disk_full) return diagnosis;

    if (status->frozen)
        diagnosis.condition = NodeCondition::frozen;
    else if (status->state == NodeState::fenced)
        diagnosis.condition = NodeCondition::fenced;
    else if (status->state == NodeState::offline)
        diagnosis.condition = NodeCondition::offline;

    const auto& maintenance = rows.cluster.maintenance;
    // Brokers and controllers share one range of IDs.
    if (diagnosis.condition == NodeCondition::offline && maintenance && node.id == maintenance->broker)
        diagnosis.condition = NodeCondition::maintenance;

    if (const auto broker = rows.brokers.find({node.id});
        diagnosis.condition == NodeCondition::fenced && broker != rows.brokers.end()) {
        diagnosis.reason = broker->second.state_reason;
        diagnosis.session_ms = broker->second.session_ms;
        // A broker that cannot write requests fencing.
        if (diagnosis.reason == StateReason::unknown) attach_slow_disk_fault(rows, diagnosis);
    }

    return diagnosis;
}

std::string recovery_message(const BrokerRecovery& recovery) {
    const std::string broker = "Broker " + std::to_string(recovery.broker);

    switch (recovery.step) {
    case RecoveryStep::detected:
        return broker + " has failed, and will be replaced.";
    case RecoveryStep::replacing:
        return broker + " is being replaced.";
    case RecoveryStep::catching_up:
        return broker + (recovery.new_volume ? " was replaced, and is refilling its new volume."
                                             : " was replaced, and is catching up.");
    case RecoveryStep::recovered:
        return broker + " is in sync again.";
    case RecoveryStep::failed:
        break;
    }
    return broker + " could not be replaced: " + recovery.failure;
}

Quorum quorum_of(const RowStore& rows) {
    Quorum quorum;
    quorum.total = static_cast<std::int32_t>(rows.controllers.size());
    for (const auto& [key, row] : rows.controllers) {
        if (diagnose_node(rows, {NodeKind::controller, key.id}).condition != NodeCondition::none) continue;
        ++quorum.alive;
        quorum.active = quorum.active || row.active;
    }
    return quorum;
}

} // namespace api
