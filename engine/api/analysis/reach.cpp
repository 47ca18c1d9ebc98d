#include "api/analysis/reach.h"

#include "api/analysis/node_diagnosis.h"

namespace api {
namespace {

bool is_down(NodeCondition condition) {
    return condition == NodeCondition::killed || condition == NodeCondition::stopped ||
           condition == NodeCondition::frozen || condition == NodeCondition::power_lost ||
           condition == NodeCondition::volume_lost || condition == NodeCondition::offline ||
           condition == NodeCondition::maintenance;
}

} // namespace

Reach::Reach(const RowStore& rows) {
    for (const auto& [name, az] : rows.azs)
        if (az.cut || find_az_isolation_fault(rows, name)) isolated_azs_.insert(name);
    for (const auto& [key, fault] : rows.faults) {
        if (fault.kind == FaultKind::link && (fault.link.cut || fault.link.loss >= 1))
            dead_links_.insert({fault.az, fault.to_az});
    }

    // Without an active controller, no broker can register.
    const Quorum quorum = quorum_of(rows);
    const bool elects = quorum.elects() && (quorum.total == 0 || quorum.active);

    for (const auto& [key, row] : rows.brokers) {
        // A starting broker serves no clients until it has registered. With a working quorum, it gets
        // partitions only after that.
        const bool up = row.state != NodeState::offline && (row.state != NodeState::starting || elects);

        Broker& entry = brokers_[key.id];
        entry.az = row.az;
        entry.runs = up && !is_down(diagnose_node(rows, {NodeKind::broker, key.id}).condition);
        entry.online = row.state == NodeState::online || row.state == NodeState::stopping;
        entry.writes = row.disk != DiskState::full;
        entry.volume_full = row.volume_full;
    }
}

const Reach::Broker* Reach::find(std::int32_t id) const {
    const auto found = brokers_.find(id);
    return found == brokers_.end() ? nullptr : &found->second;
}

bool Reach::connected(const std::string& az, const std::string& other) const {
    if (az == other) return true;
    if (isolated_azs_.contains(az) || isolated_azs_.contains(other)) return false;
    // TCP needs both directions, because the sender stalls without acknowledgements.
    return !dead_links_.contains({az, other}) && !dead_links_.contains({other, az});
}

bool Reach::is_reachable(std::int32_t broker) const {
    const Broker* entry = find(broker);
    return !entry || (entry->runs && connected(entry->az, outside));
}

bool Reach::online(std::int32_t broker) const {
    const Broker* entry = find(broker);
    return is_reachable(broker) && (!entry || entry->online);
}

bool Reach::writes(std::int32_t broker) const {
    const Broker* entry = find(broker);
    return !entry || entry->writes;
}

bool Reach::is_volume_full(std::int32_t broker) const {
    const Broker* entry = find(broker);
    return entry && entry->volume_full;
}

bool Reach::follows(std::int32_t follower, std::int32_t leader) const {
    const Broker* from = find(leader);
    const Broker* to = find(follower);
    if (!from || !to) return true;
    return from->runs && to->runs && to->writes && connected(from->az, to->az);
}

} // namespace api
