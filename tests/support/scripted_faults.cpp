// ScriptedSession's reaction to injecting and clearing faults. Unlike the engine, it reacts immediately.

#include "support/scripted_session.h"

#include <algorithm>
#include <fmt/format.h>

namespace support {
namespace {

bool contains(const std::vector<std::int32_t>& ids, std::int32_t id) {
    return std::find(ids.begin(), ids.end(), id) != ids.end();
}

} // namespace

api::FaultKey ScriptedSession::add_fault(api::FaultRow row) {
    row.key = {++last_fault_};
    row.since_ms = now_ms();
    faults_[row.key] = row;
    feed_.put(row);
    feed_.event(api::FaultStarted{row}, now_ms());
    return row.key;
}

void ScriptedSession::lift(api::FaultKey key) {
    const auto found = faults_.find(key);
    if (found == faults_.end()) return;

    const api::FaultRow fault = found->second;
    faults_.erase(found);
    feed_.remove(key);
    feed_.event(api::FaultLifted{fault}, now_ms());

    if (fault.kind == api::FaultKind::az_cut) {
        publish_az_row(fault.az, false);
        for (auto& [id, broker] : brokers_)
            if (broker.az == fault.az) revive(id);
        for (api::ControllerRow& row : controllers_)
            if (row.az == fault.az) set_controller(row, api::NodeState::online);
    } else if (fault.kind == api::FaultKind::remote_store_unavailable) {
        publish_store_error({});
    } else if (fault.kind == api::FaultKind::link) {
        links_[{fault.az, fault.to_az}].state = {};
        publish_link_rows();
    } else if (fault.node && fault.node->kind == api::NodeKind::broker) {
        if (!brokers_.contains(fault.node->id)) return;

        api::BrokerRow& row = brokers_.at(fault.node->id);
        row.frozen = false;
        row.disk = api::DiskState::ok;
        if (row.state != api::NodeState::online) revive(row.id);
        feed_.put(row);
    } else if (fault.node) {
        for (api::ControllerRow& row : controllers_) {
            if (row.id == fault.node->id) {
                row.frozen = false;
                set_controller(row, api::NodeState::online);
            }
        }
    }
}

void ScriptedSession::publish_az_row(const std::string& name, bool cut) {
    cut_azs_[name] = cut;
    for (std::size_t a = 0; a < layout_.azs.size(); ++a) {
        if (layout_.azs[a].name == name)
            feed_.put(api::AzRow{name, fmt::format("127.10.{}.0/24", a + 1), 0, 0, cut});
    }
    publish_link_rows();
}

void ScriptedSession::publish_link_rows() {
    for (const api::AzLayout& from : layout_.azs) {
        for (const api::AzLayout& to : layout_.azs) {
            if (from.name == to.name) continue;

            api::LinkRow& row = links_[{from.name, to.name}];
            row.key = {from.name, to.name};
            const bool cut = cut_azs_[from.name] || cut_azs_[to.name] || row.state.cut;
            row.bytes_rate = cut || cluster_.state != api::ClusterState::running ? 0 : link_rate_;

            api::LinkRow shown = row;
            shown.state.cut = cut;
            feed_.put(shown);
        }
    }
}

void ScriptedSession::set_controller(api::ControllerRow& row, api::NodeState state) {
    row.state = state;
    row.state_since_ms = now_ms();

    const bool lost = state != api::NodeState::online;
    if (lost) row.role = api::QuorumRole::unknown;
    if (!lost) row.role = api::QuorumRole::follower;

    const bool was_active = row.active;
    if (lost) row.active = false;
    feed_.put(row);

    if (!lost || !was_active) return;
    for (api::ControllerRow& other : controllers_) {
        if (other.state != api::NodeState::online) continue;

        other.active = true;
        other.role = api::QuorumRole::leader;
        for (api::ControllerRow& each : controllers_) each.epoch = row.epoch + 1;
        feed_.put(other);
        feed_.event(api::ControllerElected{other.id, other.epoch}, now_ms());
        return;
    }
}

bool ScriptedSession::elects() const {
    const auto alive = std::count_if(controllers_.begin(), controllers_.end(), [](const auto& row) {
        return row.state == api::NodeState::online && !row.frozen;
    });
    return static_cast<std::size_t>(alive) > controllers_.size() / 2;
}

void ScriptedSession::fence(std::int32_t id, api::NodeState state, api::StateReason reason) {
    api::BrokerRow& broker = brokers_.at(id);

    // Without a quorum no controller can fence the broker, so the metadata stays stale.
    const bool has_quorum = elects();
    if (has_quorum || state == api::NodeState::offline) broker.state = state;
    broker.state_since_ms = now_ms();
    broker.bytes_in_rate = broker.bytes_out_rate = 0;
    broker.clients.clear();

    if (!has_quorum) return publish_count_rows();
    feed_.event(api::BrokerStateChanged{id, state, reason}, now_ms());

    for (auto& [key, row] : partitions_) {
        if (contains(row.isr, id) && row.isr.size() > 1) {
            const auto before = row.isr;
            std::erase(row.isr, id);
            row.progress.push_back({id, row.log_end_offset, 0, 0});
            feed_.event(api::IsrChanged{key.topic, key.partition, before, row.isr,
                                        api::IsrChangeReason::broker_fenced},
                        now_ms());
        }

        if (row.leader != id) continue;
        row.leader = -1;
        for (const std::int32_t candidate : row.replicas)
            if (row.leader < 0 && contains(row.isr, candidate) && candidate != id) row.leader = candidate;

        ++row.leader_epoch;
        std::erase_if(row.progress, [&](const api::ReplicaProgress& it) { return it.broker == row.leader; });
        feed_.event(api::LeaderChanged{key.topic, key.partition, id, row.leader, row.leader_epoch,
                                       api::LeaderChangeReason::broker_fenced},
                    now_ms());
    }

    publish_count_rows();
}

void ScriptedSession::revive(std::int32_t id) {
    api::BrokerRow& broker = brokers_.at(id);
    broker.state = api::NodeState::online;
    broker.state_since_ms = now_ms();
    feed_.event(api::BrokerStateChanged{id, api::NodeState::online, api::StateReason::caught_up}, now_ms());

    for (auto& [key, row] : partitions_) {
        if (!contains(row.replicas, id) || row.leader >= 0) continue;

        row.leader = id;
        row.isr = {id};
        ++row.leader_epoch;
        feed_.event(api::LeaderChanged{key.topic, key.partition, -1, id, row.leader_epoch,
                                       api::LeaderChangeReason::broker_returned},
                    now_ms());
    }

    publish_count_rows();
}

void ScriptedSession::catch_up() {
    for (auto& [key, row] : partitions_) {
        for (const std::int32_t id : row.replicas) {
            if (contains(row.isr, id) || brokers_.at(id).state != api::NodeState::online) continue;

            const auto before = row.isr;
            row.isr.push_back(id);
            feed_.event(
                api::IsrChanged{key.topic, key.partition, before, row.isr, api::IsrChangeReason::caught_up},
                now_ms());
        }

        for (api::ReplicaProgress& it : row.progress)
            if (contains(row.isr, it.broker)) it = {it.broker, row.log_end_offset, 0, 0};
        feed_.put(row);
    }
}

void ScriptedSession::set_lag(const api::PartitionKey& key, std::int32_t broker, std::int64_t lag,
                              std::int64_t behind_ms) {
    api::PartitionRow& row = partitions_.at(key);
    std::erase_if(row.progress, [&](const api::ReplicaProgress& it) { return it.broker == broker; });
    row.progress.push_back({broker, row.log_end_offset - lag, lag, behind_ms});
    row.observed_ms = now_ms();
    feed_.put(row);
}

void ScriptedSession::lose_records(const api::PartitionKey& key, std::int64_t records) {
    api::PartitionRow& row = partitions_.at(key);
    row.lost.committed += records;
    row.lost.at_ms = now_ms();
    feed_.put(row);
    feed_.event(api::RecordsLost{key.topic, key.partition, row.leader, row.high_watermark, records},
                now_ms());
}

void ScriptedSession::shrink(const api::PartitionKey& key, std::int32_t broker) {
    if (!partitions_.contains(key)) return; // The caller may not know yet that it was deleted.
    api::PartitionRow& row = partitions_.at(key);
    const auto before = row.isr;
    std::erase(row.isr, broker);
    feed_.put(row);
    feed_.event(api::IsrChanged{key.topic, key.partition, before, row.isr, api::IsrChangeReason::fell_behind},
                now_ms());
}

void ScriptedSession::publish_count_rows() {
    for (auto& [id, broker] : brokers_) broker.leaders = broker.replicas = 0;
    for (auto& [key, row] : partitions_) {
        for (const std::int32_t id : row.replicas) ++brokers_.at(id).replicas;
        // An offline broker does not report its state in the metadata.
        if (row.leader >= 0 && brokers_.at(row.leader).state != api::NodeState::offline)
            ++brokers_.at(row.leader).leaders;
        feed_.put(row);
    }

    for (auto& [id, broker] : brokers_) feed_.put(broker);
}

bool ScriptedSession::is_removed_broker(const api::NodeRef& node) const {
    return node.kind == api::NodeKind::broker && !brokers_.contains(node.id);
}

void ScriptedSession::lose(const api::NodeRef& node, api::FaultKind kind, api::NodeState state) {
    using api::FaultKind;
    if (is_removed_broker(node)) return;

    api::FaultRow row;
    row.kind = kind;
    row.node = node;
    add_fault(row);

    if (node.kind == api::NodeKind::broker) {
        brokers_.at(node.id).frozen = kind == FaultKind::node_frozen;
        fence(node.id, state, api::StateReason::connection_lost);
    }
    for (api::ControllerRow& it : controllers_) {
        if (node.kind == api::NodeKind::controller && it.id == node.id) {
            it.frozen = kind == FaultKind::node_frozen;
            set_controller(it, state);
        }
    }
}

void ScriptedSession::lose_power(const std::string& az) {
    const auto hit = [&](const std::string& other) { return az.empty() || az == other; };
    for (const api::ControllerRow& it : std::vector(controllers_)) {
        if (hit(it.az))
            lose({api::NodeKind::controller, it.id}, api::FaultKind::power_lost, api::NodeState::offline);
    }
    for (const auto& [id, broker] : std::map(brokers_)) {
        if (hit(broker.az))
            lose({api::NodeKind::broker, id}, api::FaultKind::power_lost, api::NodeState::offline);
    }
}

bool ScriptedSession::run_fault(const api::Command& command) {
    using api::FaultKind;
    if (const auto* kill = command.get_if<api::KillNode>()) {
        lose(kill->node, FaultKind::node_killed, api::NodeState::offline);
    } else if (const auto* stop = command.get_if<api::StopNode>()) {
        lose(stop->node, FaultKind::node_stopped, api::NodeState::offline);
    } else if (const auto* freeze = command.get_if<api::FreezeNode>()) {
        lose(freeze->node, FaultKind::node_frozen, api::NodeState::fenced);
    } else if (const auto* cut = command.get_if<api::CutAz>()) {
        api::FaultRow row;
        row.kind = FaultKind::az_cut;
        row.az = cut->az;
        add_fault(row);

        publish_az_row(cut->az, true);
        for (api::ControllerRow& it : controllers_)
            if (it.az == cut->az) set_controller(it, api::NodeState::fenced);
        for (auto& [id, broker] : brokers_)
            if (broker.az == cut->az) fence(id, api::NodeState::fenced, api::StateReason::session_expired);
    } else if (const auto* link = command.get_if<api::SetLink>()) {
        for (const bool back : {false, true}) {
            if (back && !link->both_ways) continue;

            const std::string& from = back ? link->to_az : link->from_az;
            const std::string& to = back ? link->from_az : link->to_az;
            links_[{from, to}].state = link->state;

            std::optional<api::FaultKey> old;
            for (const auto& [key, fault] : faults_)
                if (fault.kind == FaultKind::link && fault.az == from && fault.to_az == to) old = key;
            if (old) {
                faults_.erase(*old);
                feed_.remove(*old);
            }

            api::FaultRow row;
            row.kind = FaultKind::link;
            row.az = from;
            row.to_az = to;
            row.link = link->state;
            if (!link->state.ok()) add_fault(row);
        }

        publish_link_rows();
    } else if (const auto* disk = command.get_if<api::SetDisk>(); disk && !is_removed_broker(disk->node)) {
        api::FaultRow row;
        row.kind = disk->state == api::DiskState::full ? FaultKind::disk_full : FaultKind::disk_slow;
        row.node = disk->node;
        row.disk_delay_ms = disk->delay_ms;
        if (disk->state != api::DiskState::ok) add_fault(row);

        if (disk->node.kind == api::NodeKind::broker) {
            brokers_.at(disk->node.id).disk = disk->state;
            feed_.put(brokers_.at(disk->node.id));
        }
    } else if (const auto* one = command.get_if<api::LiftFault>()) {
        lift(one->fault);
    } else if (command.is<api::LiftAllFaults>()) {
        while (!faults_.empty()) lift(faults_.begin()->first);
    } else {
        return run_clear_fault(command);
    }

    return true;
}

/// Handles commands that clear a fault by its target, and cluster-wide commands.
bool ScriptedSession::run_clear_fault(const api::Command& command) {
    if (const auto* power = command.get_if<api::LosePower>()) {
        lose_power(power->az);
        return true;
    }

    if (command.is<api::DismissLosses>()) {
        for (auto& [key, row] : partitions_) {
            row.lost = {};
            feed_.put(row);
        }
        return true;
    }

    std::optional<api::NodeRef> node;
    std::string az;
    if (const auto* start = command.get_if<api::StartNode>()) node = start->node;
    if (const auto* thaw = command.get_if<api::ThawNode>()) node = thaw->node;
    if (const auto* heal = command.get_if<api::HealAz>()) az = heal->az;
    if (!node && az.empty()) return false;

    for (const auto& [key, fault] : faults_) {
        if ((node && fault.node == node) || (!az.empty() && fault.az == az)) {
            lift(key);
            break;
        }
    }
    return true;
}

} // namespace support
