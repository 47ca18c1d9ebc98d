#include "planner/placement.h"

#include "analysis/partition_state.h"
#include "analysis/what_if.h"
#include "api/rows/internal.h"
#include "api/rows/layout.h"
#include "planner/refusal.h"

#include <algorithm>
#include <cmath>

namespace api {
namespace {

/// An external broker can report any size. With this cap of 64 TiB, no realistic sum overflows.
constexpr std::int64_t max_replica_bytes = 1LL << 46;

Placement::Broker placed_broker(const RowStore& rows, const BrokerRow& row, const Reach& reach) {
    Placement::Broker broker;
    broker.id = row.id;
    broker.az = known_az(rows, row.az);
    broker.is_live = row.state == NodeState::online && reach.online(row.id);
    broker.is_disk_full = !reach.writes(row.id) || reach.is_volume_full(row.id);

    if (row.disk_size > 0) {
        broker.disk_used = row.disk_used;
        broker.disk_size = row.disk_size;
    }
    return broker;
}

Placement::Partition placed_partition(const PartitionRow& row, const Reach& reach) {
    Placement::Partition partition;
    partition.key = row.key;
    partition.is_internal = is_internal_topic(row.key.topic);
    partition.leader = reach.is_reachable(row.leader) ? row.leader : -1;
    partition.replicas = row.replicas;
    partition.isr = row.isr;
    partition.adding = row.adding;
    partition.removing = row.removing;
    partition.min_insync_replicas = row.min_insync_replicas;

    if (!row.size_unknown) partition.size = std::clamp<std::int64_t>(row.size, 0, max_replica_bytes);
    if (std::isfinite(row.bytes_in_rate)) partition.bytes_in_rate = std::max(row.bytes_in_rate, 0.0);
    return partition;
}

/// Adds an unknown broker as a dead one.
Placement::Broker& broker_entry(Placement& placement, std::int32_t id) {
    const auto found = std::ranges::lower_bound(placement.brokers, id, {}, &Placement::Broker::id);
    if (found != placement.brokers.end() && found->id == id) return *found;
    return *placement.brokers.insert(found, {.id = id, .is_live = false});
}

void complete_move(Placement& placement, Placement::Partition& partition,
                   const std::vector<std::int32_t>& to) {
    const auto change_disk = [&](std::int32_t id, int sign) {
        std::optional<std::int64_t>& used = broker_entry(placement, id).disk_used;
        if (used && partition.size)
            used = std::max<std::int64_t>(*used + sign * *partition.size, 0);
        else
            used.reset();
    };

    for (const std::int32_t id : partition.replicas)
        if (!contains(to, id)) change_disk(id, -1);

    std::vector<std::int32_t> isr;
    for (const std::int32_t id : to) {
        const bool is_new = !contains(partition.replicas, id);
        if (is_new) change_disk(id, 1);
        if (is_new || contains(partition.isr, id)) isr.push_back(id);
    }

    const auto electable = std::ranges::find_if(isr, [&](std::int32_t id) { return placement.is_live(id); });
    if (electable == isr.end())
        partition.leader = -1;
    else if (*electable == to.front() || !contains(to, partition.leader))
        partition.leader = *electable;

    partition.replicas = to;
    partition.isr = std::move(isr);
    partition.adding.clear();
    partition.removing.clear();
}

} // namespace

std::string known_az(const RowStore& rows, const std::string& az) {
    const bool is_placeholder = rows.cluster.external && (az == default_az || az == unknown_az);
    return is_placeholder ? std::string() : az;
}

std::optional<double> Placement::Broker::disk_usage(double more_bytes) const {
    if (!disk_used || disk_size.value_or(0) <= 0) return std::nullopt;
    return (static_cast<double>(*disk_used) + more_bytes) / static_cast<double>(*disk_size);
}

bool Placement::Broker::has_room_for(double bytes) const {
    constexpr double ample_free_bytes = 2.0 * (1 << 30), negligible_share = 0.02;
    if (is_disk_full) return false;

    const double added = bytes + static_cast<double>(incoming_bytes);
    if (disk_usage(added).value_or(0) <= max_planned_disk_percent / 100.0) return true;

    // Apache Kafka reports its whole file system, which other files may keep above the limit for good.
    const double free = static_cast<double>(*disk_size) - static_cast<double>(*disk_used);
    return free >= ample_free_bytes && added <= negligible_share * free;
}

const Placement::Broker* Placement::find_broker(std::int32_t id) const {
    const auto found = std::ranges::lower_bound(brokers, id, {}, &Broker::id);
    return found != brokers.end() && found->id == id ? &*found : nullptr;
}

const Placement::Partition* Placement::find_partition(const PartitionKey& key) const {
    const auto found = std::ranges::lower_bound(partitions, key, {}, &Partition::key);
    return found != partitions.end() && found->key == key ? &*found : nullptr;
}

bool Placement::is_live(std::int32_t id) const {
    const Broker* broker = find_broker(id);
    return broker && broker->is_live;
}

Placement placement_of(const RowStore& rows) {
    Placement placement;
    placement.is_local = rows.cluster.capabilities.local_cluster;
    placement.layout = rows.cluster.layout;
    placement.created_by_msk = rows.cluster.created_by_msk;

    const Reach reach(rows);
    for (const auto& [key, row] : rows.brokers) placement.brokers.push_back(placed_broker(rows, row, reach));
    for (const auto& [key, row] : rows.controllers) {
        const bool is_live = is_alive_node(rows, {NodeKind::controller, key.id});
        placement.controllers.push_back({key.id, known_az(rows, row.az), is_live});
    }

    // The rates of an external cluster need two polls, and are 0 until then.
    placement.has_rates = !rows.cluster.external;
    placement.partitions.reserve(rows.partitions.size());
    for (const auto& [key, row] : rows.partitions) {
        Placement::Partition& partition = placement.partitions.emplace_back(placed_partition(row, reach));
        placement.has_rates |= partition.bytes_in_rate > 0;

        const auto topic = rows.topics.find({key.topic});
        if (topic != rows.topics.end()) partition.topic_id = topic->second.id;

        for (const std::int32_t id : row.replicas) {
            Placement::Broker& broker = broker_entry(placement, id);
            if (contains(row.adding, id) && !contains(row.isr, id))
                broker.incoming_bytes += partition.size.value_or(0);
        }
    }
    return placement;
}

std::vector<Placement::Broker> brokers_with(const Placement& placement, const std::vector<NewBroker>& added) {
    std::vector<Placement::Broker> brokers = placement.brokers;
    ClusterLayout layout = *placement.layout;
    for (const NewBroker& broker : added) {
        if (placement.find_broker(broker.id)) continue;
        brokers.push_back(
            {.id = broker.id, .az = broker.az, .disk_used = 0, .disk_size = add_to_layout(layout, broker)});
    }

    std::ranges::sort(brokers, {}, &Placement::Broker::id);
    return brokers;
}

Placement placement_after(Placement placement, const ClusterPlan& plan) {
    placement.brokers = brokers_with(placement, plan.added_brokers);
    for (const NewBroker& broker : plan.added_brokers) add_to_layout(*placement.layout, broker);

    for (const PartitionMove& move : plan.moves) {
        const Placement::Partition* found = placement.find_partition(move.key);
        if (!found) continue;

        const auto index = static_cast<std::size_t>(found - placement.partitions.data());
        complete_move(placement, placement.partitions[index], move.to);
    }

    const auto is_removed = [&](const auto& broker) { return contains(plan.removed_brokers, broker.id); };
    std::erase_if(placement.brokers, is_removed);
    for (AzLayout& az : placement.layout->azs) std::erase_if(az.brokers, is_removed);
    return placement;
}

RowStore rows_after(RowStore rows, const ClusterPlan& plan) {
    const Placement after = placement_after(placement_of(rows), plan);

    for (const NewBroker& broker : plan.added_brokers) {
        rows.azs[broker.az].name = broker.az;

        BrokerRow& row = rows.brokers[{broker.id}];
        row.id = broker.id;
        row.az = broker.az;
        row.state = NodeState::online;
    }
    for (const std::int32_t id : plan.removed_brokers) rows.brokers.erase({id});

    for (const PartitionMove& move : plan.moves) {
        const Placement::Partition* partition = after.find_partition(move.key);
        if (!partition) continue;

        PartitionRow& row = rows.partitions[move.key];
        row.leader = partition->leader;
        row.replicas = partition->replicas;
        row.isr = partition->isr;
    }
    return rows;
}

std::int32_t next_broker_id(const ClusterLayout& layout) {
    std::set<std::int32_t> taken{0};
    for (const AzLayout& az : layout.azs)
        for (const BrokerLayout& broker : az.brokers) taken.insert(broker.id);
    if (*taken.rbegin() < max_broker_id) return *taken.rbegin() + 1;

    std::int32_t id = 1;
    while (taken.contains(id)) ++id;
    return id;
}

std::int64_t add_to_layout(ClusterLayout& layout, const NewBroker& broker) {
    std::int64_t size = layout.broker_count() == 0 ? BrokerLayout().storage_bytes : 0;
    for (const AzLayout& az : layout.azs)
        for (const BrokerLayout& other : az.brokers) size = std::max(size, other.storage_bytes);

    auto az = std::ranges::find(layout.azs, broker.az, &AzLayout::name);
    if (az == layout.azs.end()) az = layout.azs.insert(az, {broker.az, {}});
    az->brokers.push_back({broker.id, size});
    return size;
}

} // namespace api
