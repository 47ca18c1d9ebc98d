#include "planner/model.h"

#include "analysis/log_dirs.h"
#include "analysis/partition_state.h"

namespace api::planning {
namespace {

Index position_of(const Partition& partition, Index broker) {
    return static_cast<Index>(std::ranges::find(partition.replicas, broker) - partition.replicas.begin());
}

} // namespace

Model::Model(const Placement& placement) {
    partitions.reserve(placement.partitions.size());
    for (const Placement::Partition& source : placement.partitions) {
        if (topics.empty() || partitions.back().source->key.topic != source.key.topic) topics.emplace_back();

        Partition& partition = partitions.emplace_back();
        partition.source = &source;
        partition.topic = topics.size() - 1;
        partition.load[disk_bytes] = static_cast<double>(source.size.value_or(0));
        partition.load[write_rate] = source.bytes_in_rate;
        partition.load[user_replicas] = source.is_internal ? 0 : 1;
        topics.back().push_back(&partition);
    }

    for (const Placement::Broker& broker : placement.brokers) add_broker(broker);

    for (Partition& partition : partitions) {
        for (const std::int32_t id : partition.source->replicas) {
            Index broker = index_of(id);
            if (broker == no_index) broker = add_broker({.id = id, .is_live = false});
            if (!partition.was_on(broker)) partition.original.push_back(broker);
        }
        assign(partition, partition.original);
    }

    // The capacity so far is the free space.
    for (Broker& broker : brokers) broker.capacity += broker.load[disk_bytes];
}

Index Model::add_broker(const Placement::Broker& source) {
    Broker& broker = brokers.emplace_back();
    broker.source = source;
    broker.topic_replicas.resize(topics.size());
    broker.is_closed = source.is_cordoned() || failed_log_dir(source.log_dirs);

    // The volumes fill at the same pace, so the one with the least room limits them all.
    for (const LogDirRow& log_dir : source.log_dirs) {
        if (log_dir.size <= 0 || log_dir.cordoned) continue;

        const auto free = static_cast<double>(log_dir.size - log_dir.used - source.incoming_bytes);
        broker.capacity = std::min(broker.capacity, free * source.open_volumes);
    }

    broker.az = static_cast<Index>(std::ranges::find(az_names_, source.az) - az_names_.begin());
    if (broker.az == az_names_.size()) az_names_.push_back(source.az);

    broker_indexes_[source.id] = brokers.size() - 1;
    return brokers.size() - 1;
}

Index Model::index_of(std::int32_t broker_id) const {
    const auto found = broker_indexes_.find(broker_id);
    return found == broker_indexes_.end() ? no_index : found->second;
}

std::vector<std::int32_t> Model::ids_of(const Indexes& indexes) const {
    std::vector<std::int32_t> ids;
    ids.reserve(indexes.size());
    for (const Index broker : indexes) ids.push_back(brokers[broker].source.id);
    return ids;
}

Indexes Model::usable_brokers() const {
    Indexes usable;
    for (Index broker = 0; broker < brokers.size(); ++broker)
        if (brokers[broker].is_usable()) usable.push_back(broker);
    return usable;
}

std::size_t Model::usable_rack_count() const {
    std::set<Index> racks;
    for (const Index broker : usable_brokers()) racks.insert(brokers[broker].az);
    racks.erase(rackless);
    return racks.size();
}

void Model::move(Partition& partition, Index from, Index to) {
    const Index position = position_of(partition, from);
    detach(partition, position);
    partition.replicas[position] = to;
    attach(partition, position);
}

void Model::assign(Partition& partition, const Indexes& replicas) {
    for (Index position = 0; position < partition.replicas.size(); ++position) detach(partition, position);

    partition.replicas = replicas;
    partition.slots.resize(replicas.size());
    for (Index position = 0; position < replicas.size(); ++position) attach(partition, position);
}

void Model::prefer_leader(Partition& partition, Index broker) {
    for (Index position = position_of(partition, broker); position > 0; --position) {
        std::swap(partition.replicas[position], partition.replicas[position - 1]);
        std::swap(partition.slots[position], partition.slots[position - 1]);
    }
}

int Model::replicas_in_az_of(const Partition& partition, Index broker, Index ignored) const {
    int count = 0;
    for (const Index replica : partition.replicas)
        if (replica != ignored && brokers[replica].az == brokers[broker].az) ++count;
    return count;
}

bool Model::loses_live_az(const Partition& partition, Index from, Index to) const {
    const auto has_live_neighbor = [&](Index broker) {
        return std::ranges::any_of(partition.replicas, [&](Index replica) {
            return replica != from && brokers[replica].source.is_live &&
                   brokers[replica].az == brokers[broker].az;
        });
    };
    return brokers[from].source.is_live && has_live_neighbor(to) && !has_live_neighbor(from);
}

bool Model::keeps_spread(const Partition& partition, Index from, Index to) const {
    if (partition.is_on(to)) return false;
    if (brokers[from].az == brokers[to].az) return true;

    // A broker without a rack may be in any AZ.
    if (brokers[from].az == rackless || brokers[to].az == rackless) return false;
    return replicas_in_az_of(partition, to, from) <= replicas_in_az_of(partition, from, from) &&
           !loses_live_az(partition, from, to);
}

bool Model::fits(const Partition& partition, Index index) const {
    const Broker& broker = brokers[index];
    const double size = partition.load[disk_bytes];
    return partition.was_on(index) || broker.source.has_room_for(broker.copied_bytes + size, size);
}

bool Model::has_room(const Partition& partition, Index broker) const {
    return fits(partition, broker) &&
           brokers[broker].is_within(preferred_disk_percent, partition.load[disk_bytes]);
}

bool Model::can_lead(const Partition& partition, Index broker) const {
    if (!brokers[broker].source.is_live) return false;
    return !partition.was_on(broker) || contains(partition.source->isr, brokers[broker].source.id);
}

void Model::attach(Partition& partition, Index position) {
    const Index broker = partition.replicas[position];
    partition.slots[position] = brokers[broker].partitions.size();
    brokers[broker].partitions.push_back(&partition);
    account(partition, broker, 1);
}

void Model::detach(Partition& partition, Index position) {
    const Index broker = partition.replicas[position];
    const Index slot = partition.slots[position];

    // The broker's last partition takes the free slot.
    Partitions& held = brokers[broker].partitions;
    Partition& last = *held.back();
    last.slots[position_of(last, broker)] = slot;
    held[slot] = &last;
    held.pop_back();

    account(partition, broker, -1);
}

void Model::account(const Partition& partition, Index index, int sign) {
    Broker& broker = brokers[index];
    broker.topic_replicas[partition.topic] += sign;
    for (Index resource = 0; resource < resource_count; ++resource)
        broker.load[resource] += sign * partition.load[resource];

    if (!partition.was_on(index)) broker.copied_bytes += sign * partition.load[disk_bytes];
}

} // namespace api::planning
