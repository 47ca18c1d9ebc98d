#include "session/local/services/recovery_service.h"

#include <algorithm>
#include <fmt/format.h>

namespace local {

using api::FaultKind;
using api::RecoveryStep;

namespace {

/// A partition without a leader has no replica to copy from, so it does not delay the recovery.
bool has_caught_up(const ClusterStateAggregator& state, api::NodeRef broker) {
    return state.online(broker) &&
           std::ranges::none_of(state.rows().partitions, [&](const api::PartitionRow& row) {
               return row.leader >= 0 && std::ranges::count(row.replicas, broker.id) > 0 &&
                      std::ranges::count(row.isr, broker.id) == 0;
           });
}

/// MSK cannot start an instance in an AZ that is cut off or has no power.
bool is_az_down(const ClusterContext& cluster, const std::string& az) {
    return cluster.faults.find_for_az(az) ||
           std::ranges::any_of(cluster.fleet->all(), [&](const NodeHost* node) {
               return node->config().rack == az &&
                      cluster.faults.find_for_node(FaultKind::power_lost, node->ref());
           });
}

base::Result<> set_automatic_recovery(ClusterContext& cluster, const api::SetAutomaticRecovery& command) {
    if (command.delay_ms && (*command.delay_ms < 0 || *command.delay_ms > api::max_recovery_delay_ms)) {
        return base::Error(base::ErrorCategory::invalid_argument,
                           "The delay of the recovery must be between 0 and one hour.");
    }

    const auto saved = cluster.change_layout([&](api::ClusterLayout& layout) {
        layout.automatic_recovery = command.enabled;
        layout.recovery_delay_ms = command.delay_ms.value_or(layout.recovery_delay_ms);
    });

    cluster.publish_row();
    return saved;
}

} // namespace

void RecoveryService::register_commands(router::CommandRouter& router) {
    router.add_immediate<api::SetAutomaticRecovery>(
        cluster_.when_running(), [this](const api::SetAutomaticRecovery& command) {
            if (auto saved = set_automatic_recovery(cluster_, command); !saved) return saved;
            // Brokers that are waiting get the new delay, or stay down.
            for (const auto& [broker, due] : std::map(due_)) forget(broker);
            tick();
            return base::Result<>();
        });
}

void RecoveryService::tick() {
    for (const api::BrokerRecovery& recovery : std::vector(cluster_.row.recoveries))
        if (!cluster_.fleet->node({api::NodeKind::broker, recovery.broker})) forget(recovery.broker);
    for (NodeHost* node : cluster_.fleet->brokers())
        if (!node->busy() && !replacing_.contains(node->ref().id)) advance(*node);
}

void RecoveryService::on_stopping() {
    cluster_.row.recoveries.clear();
    due_.clear();
}

void RecoveryService::advance(NodeHost& node) {
    const api::NodeRef ref = node.ref();
    const auto has = [&](FaultKind kind) { return cluster_.faults.find_for_node(kind, ref) != nullptr; };
    const bool new_volume = has(FaultKind::volume_lost);
    const bool has_failed = (new_volume || has(FaultKind::node_killed) || has(FaultKind::node_frozen)) &&
                            !has(FaultKind::node_stopped) && !has(FaultKind::power_lost);

    const api::BrokerRecovery* recovery = find(ref.id);
    const bool is_catching_up = recovery && recovery->step == RecoveryStep::catching_up;
    if (!has_failed && is_catching_up && node.state() == NodeHost::State::up) {
        if (has_caught_up(cluster_.state, ref)) enter(*recovery, RecoveryStep::recovered);
        return;
    }

    if (!has_failed || !cluster_.layout.automatic_recovery || node.being_removed()) return forget(ref.id);
    if (!recovery || is_catching_up || recovery->new_volume != new_volume)
        enter({.broker = ref.id, .new_volume = new_volume}, RecoveryStep::detected);
    if (cluster_.control.turn_time() >= due_.at(ref.id) && !is_az_down(cluster_, node.config().rack))
        replace(node);
}

void RecoveryService::replace(NodeHost& node) {
    const std::int32_t broker = node.ref().id;
    replacing_.insert(broker);
    enter(*find(broker), RecoveryStep::replacing);

    const auto done = [this, broker](const base::Result<>& result) {
        replacing_.erase(broker);
        if (!find(broker)) return;

        api::BrokerRecovery recovery = *find(broker);
        if (result) return enter(recovery, RecoveryStep::catching_up);

        recovery.failure = result.error().detail;
        enter(recovery, RecoveryStep::failed);
    };

    // A frozen broker can still be thawed, so it is not killed for a replacement that cannot read its data.
    const auto restartable = encryption_.check_restartable();
    restartable ? faults_.nodes()->replace(node, done) : done(restartable);
}

void RecoveryService::enter(api::BrokerRecovery recovery, RecoveryStep step) {
    constexpr std::int64_t min_retry_delay_ms = 5000;

    recovery.step = step;
    recovery.delay_ms = 0;
    due_.erase(recovery.broker);
    if (step != RecoveryStep::failed) recovery.failure.clear();

    if (step == RecoveryStep::detected || step == RecoveryStep::failed) {
        recovery.delay_ms = std::max(cluster_.layout.recovery_delay_ms,
                                     step == RecoveryStep::failed ? min_retry_delay_ms : 0);
        due_[recovery.broker] = cluster_.control.turn_time() + std::chrono::milliseconds(recovery.delay_ms);
    }

    std::erase_if(cluster_.row.recoveries, [&](const auto& it) { return it.broker == recovery.broker; });
    if (step != RecoveryStep::recovered) cluster_.row.recoveries.push_back(recovery);

    cluster_.state.event(recovery);
    cluster_.publish_row();
}

void RecoveryService::forget(std::int32_t broker) {
    due_.erase(broker);
    if (std::erase_if(cluster_.row.recoveries, [&](const auto& it) { return it.broker == broker; }) > 0)
        cluster_.publish_row();
}

const api::BrokerRecovery* RecoveryService::find(std::int32_t broker) const {
    const auto found = std::ranges::find(cluster_.row.recoveries, broker, &api::BrokerRecovery::broker);
    return found == cluster_.row.recoveries.end() ? nullptr : &*found;
}

} // namespace local
