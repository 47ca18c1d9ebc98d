#include "session/local/snapshot_builder.h"

#include "analysis/partition_state.h"

#include <algorithm>

namespace local {

SnapshotBuilder::SnapshotBuilder(api::RowStore nodes) : nodes_(std::move(nodes)), reach_(nodes_) {
    snapshot_.maintenance = nodes_.cluster.maintenance.has_value();
    for (const auto& [key, row] : nodes_.controllers)
        snapshot_.controller_is_active |= row.active && !row.frozen;
    for (const auto& [name, row] : nodes_.azs)
        if (row.cut) snapshot_.cut_azs.push_back(name);

    for (const auto& [key, row] : nodes_.brokers) {
        snapshot_.brokers.push_back(row);
        if (reach_.is_reachable(row.id)) continue;
        const bool is_cut = std::ranges::count(snapshot_.cut_azs, row.az) > 0;
        snapshot_.unreachable_brokers[row.id] = is_cut ? row.az : "";
    }
}

void SnapshotBuilder::add_topic(const std::string& name, const std::vector<api::PartitionRow>& partitions) {
    ++snapshot_.topics;
    topics_[name] = &partitions;

    for (const api::PartitionRow& row : partitions) {
        ++snapshot_.partitions;
        snapshot_.offline += row.leader < 0;
        snapshot_.non_preferred_leaders += row.leader >= 0 && row.leader != row.replicas.front();
        if (!row.adding.empty() || !row.removing.empty()) ++snapshot_.reassigning[row.leader];

        const api::PartitionState state = api::state_of(row, reach_);
        if (state != api::PartitionState::offline && state != api::PartitionState::writes_wait) continue;

        metrics::TopicOutage& outage = snapshot_.outages[name];
        ++(state == api::PartitionState::offline ? outage.offline : outage.writes_wait);
        if (outage.broker < 0) name_cause(outage, row);
    }
}

void SnapshotBuilder::add_group(const api::GroupRow& group) {
    snapshot_.groups.push_back(group);
    const auto add_partition = [this](const std::string& name, std::int32_t partition) {
        const auto topic = topics_.find(name);
        const auto index = static_cast<std::size_t>(partition);
        if (topic == topics_.end() || index >= topic->second->size()) return;

        const api::PartitionRow& row = (*topic->second)[index];
        snapshot_.logs.try_emplace(row.key, api::log_range_of(row));
    };

    for (const api::GroupOffset& place : group.offsets) add_partition(place.topic, place.partition);
    for (const api::GroupMember& member : group.assignments)
        for (const auto& [topic, partition] : member.partitions) add_partition(topic, partition);
}

/// Names the broker and the AZ that the partition is missing.
void SnapshotBuilder::name_cause(metrics::TopicOutage& outage, const api::PartitionRow& row) const {
    const auto& unreachable = snapshot_.unreachable_brokers;
    const auto missing =
        std::ranges::find_if(row.replicas, [&](std::int32_t id) { return unreachable.contains(id); });
    if (missing == row.replicas.end()) return;
    outage.broker = *missing;
    outage.cut_az = unreachable.at(*missing);
}

} // namespace local
