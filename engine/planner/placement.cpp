#include "planner/placement.h"

#include "analysis/log_dirs.h"
#include "analysis/partition_state.h"
#include "analysis/reassignments.h"
#include "analysis/what_if.h"
#include "api/rows/internal.h"
#include "api/rows/layout.h"
#include "planner/refusal.h"

#include <algorithm>
#include <cmath>
#include <functional>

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

    broker.log_dirs = log_dirs_of(row);

    std::vector<LogDirRow> open = broker.log_dirs;
    std::erase_if(open, std::mem_fn(&LogDirRow::cordoned));
    broker.open_volumes = std::max(static_cast<std::int32_t>(distinct_volumes(open).size()), 1);

    const bool has_listed_all = broker.is_live && !row.log_dirs.empty() && !failed_log_dir(row.log_dirs);
    broker.hidden_replicas = row.hidden_replicas;
    if (!has_listed_all && hidden_replicas(rows) != 0) broker.hidden_replicas.reset();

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
    partition.copies = row.copies;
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

/// Assumes that the replicas that come or go are divided evenly among the volumes.
void change_disks(Placement::Broker& broker, std::optional<std::int64_t> size, int sign) {
    for (LogDirRow& log_dir : broker.log_dirs) {
        if (!size) log_dir.size = 0;
        if (!size || (log_dir.cordoned && !broker.is_cordoned())) continue;

        log_dir.used = std::max<std::int64_t>(log_dir.used + sign * *size / broker.open_volumes, 0);
    }
}

void complete_move(Placement& placement, Placement::Partition& partition,
                   const std::vector<std::int32_t>& to) {
    for (const std::int32_t id : partition.replicas)
        if (!contains(to, id)) change_disks(broker_entry(placement, id), partition.size, -1);

    std::vector<std::int32_t> isr;
    for (const std::int32_t id : to) {
        const bool is_new = !contains(partition.replicas, id);
        if (is_new) change_disks(broker_entry(placement, id), partition.size, 1);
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

bool stays_within(DiskLimit limit, const LogDirRow& log_dir, double more_bytes) {
    constexpr double ample_free_bytes = 2.0 * (1 << 30), negligible_share = 0.02;
    if (log_dir.size <= 0) return true;

    const double strictness = limit == DiskLimit::planned ? 1 : 0.5;
    const auto free = static_cast<double>(log_dir.size - log_dir.used);
    const double reserve = static_cast<double>(log_dir.size) * (100 - max_planned_disk_percent) / 100;
    if (free - more_bytes >= strictness * reserve) return true;

    // Apache Kafka reports its whole file system, which other files may keep above the limit for good.
    return free >= strictness * ample_free_bytes && strictness * more_bytes <= negligible_share * free;
}

std::optional<double> Placement::Broker::disk_usage() const {
    std::optional<double> fullest;
    for (const LogDirRow& log_dir : log_dirs)
        if (log_dir.size > 0) fullest = std::max(fullest.value_or(0), volume_usage(log_dir));

    return fullest;
}

bool Placement::Broker::is_cordoned() const {
    return !log_dirs.empty() && std::ranges::all_of(log_dirs, &LogDirRow::cordoned);
}

double Placement::Broker::demand_per_volume(double total, double size) const {
    return static_cast<double>(incoming_bytes) + std::max(total / open_volumes, size);
}

const LogDirRow* Placement::Broker::overfilled_log_dir(double demand) const {
    for (const LogDirRow& log_dir : log_dirs)
        if (!log_dir.cordoned && !stays_within(DiskLimit::planned, log_dir, demand)) return &log_dir;
    return nullptr;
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
    if (rows.cluster.external) placement.hidden_moves = rows.cluster.external->hidden_moves;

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
            if (contains(row.isr, id)) broker.in_sync_bytes += partition.size.value_or(0);
            if (!contains(row.adding, id)) continue;

            const double missing = 1 - fraction_copied(row, id).value_or(0);
            broker.incoming_bytes += std::llround(missing * static_cast<double>(partition.size.value_or(0)));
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
            {.id = broker.id, .az = broker.az, .log_dirs = {{.size = add_to_layout(layout, broker)}}});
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
