#include "analysis/reach.h"

#include "analysis/node_diagnosis.h"

namespace api {
namespace {

/// A fault takes effect before the broker's row says that it is offline.
bool is_down(NodeCondition condition) {
    return condition == NodeCondition::killed || condition == NodeCondition::stopped ||
           condition == NodeCondition::frozen || condition == NodeCondition::power_lost ||
           condition == NodeCondition::volume_lost;
}

} // namespace

Reach::Reach(const RowStore& rows) {
    std::map<std::string, AzNumber> numbers;
    const auto number_of = [&](const std::string& az) {
        return numbers.try_emplace(az, numbers.size()).first->second;
    };
    const Broker client{.az = number_of(outside)};

    std::set<std::string> isolated_azs;
    for (const auto& [name, az] : rows.azs)
        if (az.cut || find_az_isolation_fault(rows, name)) isolated_azs.insert(name);

    // TCP needs both directions, because the sender stalls without acknowledgements.
    for (const auto& [key, fault] : rows.faults) {
        if (fault.kind != FaultKind::link || (!fault.link.cut && fault.link.loss < 1)) continue;
        dead_links_.insert({number_of(fault.az), number_of(fault.to_az)});
        dead_links_.insert({number_of(fault.to_az), number_of(fault.az)});
    }

    // Without an active controller, no broker can register.
    const Quorum quorum = quorum_of(rows);
    const bool elects = quorum.elects() && (quorum.total == 0 || quorum.active);

    for (const auto& [key, row] : rows.brokers) {
        // A starting broker serves no clients until it has registered. With a working quorum, it gets
        // partitions only after that.
        const bool up = row.state != NodeState::offline && (row.state != NodeState::starting || elects);

        Broker& entry = brokers_[key.id];
        entry.az = number_of(row.az);
        entry.is_az_isolated = isolated_azs.contains(row.az);
        entry.runs = up && !is_down(diagnose_node(rows, {NodeKind::broker, key.id}).condition);
        entry.is_reachable = entry.runs && connected(entry, client);
        entry.online = row.state == NodeState::online || row.state == NodeState::stopping;
        entry.writes = row.disk != DiskState::full;
        entry.volume_full = row.volume_full;
    }
}

const Reach::Broker* Reach::find(std::int32_t id) const {
    const auto found = brokers_.find(id);
    return found == brokers_.end() ? nullptr : &found->second;
}

bool Reach::connected(const Broker& broker, const Broker& other) const {
    if (broker.az == other.az) return true;
    if (broker.is_az_isolated || other.is_az_isolated) return false;
    return !dead_links_.contains({broker.az, other.az});
}

bool Reach::is_reachable(std::int32_t broker) const {
    const Broker* entry = find(broker);
    return !entry || entry->is_reachable;
}

bool Reach::online(std::int32_t broker) const {
    const Broker* entry = find(broker);
    return !entry || (entry->is_reachable && entry->online);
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
    return from->runs && to->runs && to->writes && connected(*from, *to);
}

} // namespace api
