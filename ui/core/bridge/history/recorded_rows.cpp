#include "ui/core/bridge/history/recorded_rows.h"

#include "api/rows/layout.h"
#include "ui/core/bridge/data_status.h"

#include <functional>
#include <tuple>

namespace ui {
namespace {

// ---- What is recorded of each row

template <class Row>
Row recordedPart(const Row& row) {
    return row;
}

api::ClusterRow recordedPart(const api::ClusterRow& row) {
    api::ClusterRow part;
    part.name = row.name;
    part.state = row.state;
    part.failure = row.failure;
    part.capabilities = row.capabilities;
    part.layout = row.layout;
    part.external = row.external;
    part.recoveries = row.recoveries;
    part.maintenance = row.maintenance;
    part.hanging = row.hanging;
    return part;
}

api::BrokerRow recordedPart(const api::BrokerRow& row) {
    api::BrokerRow part = row;
    part.clients = std::vector<api::ClientTraffic>();
    return part;
}

api::TopicRow recordedPart(const api::TopicRow& row) {
    api::TopicRow part;
    part.name = row.name;
    part.id = row.id;
    part.internal = row.internal;
    part.partitions = row.partitions;
    part.replication_factor = row.replication_factor;
    part.records_unknown = part.size_unknown = true;
    return part;
}

// ---- The members whose every change is recorded

auto replayedState(const api::AzRow& row) {
    return std::tie(row.subnet, row.cut);
}
auto replayedState(const api::BrokerRow& row) {
    return std::tie(row.az, row.address, row.state, row.frozen, row.disk, row.disk_size, row.volume_full);
}
auto replayedState(const api::ControllerRow& row) {
    return std::tie(row.az, row.address, row.state, row.frozen, row.disk, row.active, row.epoch, row.role);
}
auto replayedState(const api::LinkRow& row) {
    return std::tie(row.state);
}
auto replayedState(const api::FaultRow& row) {
    return std::tie(row.since_ms);
}
auto replayedState(const api::TopicRow& row) {
    return std::tie(row.id, row.partitions, row.replication_factor);
}

// ---- The members that are sampled

template <class Row>
auto sampledValues(const Row&) {
    return std::tuple();
}
auto sampledValues(const api::AzRow& row) {
    return std::tie(row.bytes_in_rate, row.bytes_out_rate);
}
auto sampledValues(const api::BrokerRow& row) {
    return std::tie(row.bytes_in_rate, row.bytes_out_rate, row.records_in_rate, row.disk_used,
                    row.connections);
}
auto sampledValues(const api::ControllerRow& row) {
    return std::tie(row.log_end_offset, row.high_watermark);
}
auto sampledValues(const api::LinkRow& row) {
    return std::tie(row.bytes_rate);
}

template <class Key, class Row>
void matchLiveRows(RowVersions<Key, Row>& versions, const std::map<Key, Row>& live, Moment moment,
                   bool samples) {
    const auto isSame = [samples](const Row& known, const Row& row) {
        if (replayedState(known) != replayedState(row)) return false;
        return !samples || sampledValues(known) == sampledValues(row);
    };
    versions.match(live, moment, isSame, [](const Row& row) { return recordedPart(row); });
}

bool isSameRecordedCluster(const api::ClusterRow& known, const api::ClusterRow& row) {
    const auto stepOf = [](const api::BrokerRecovery& it) { return std::pair(it.broker, it.step); };
    const auto restarted = [](const api::ClusterRow& it) {
        return it.maintenance ? it.maintenance->broker : -1;
    };
    return known.state == row.state && restarted(known) == restarted(row) && known.hanging == row.hanging &&
           known.layout->azs == row.layout->azs && known.external.has_value() == row.external.has_value() &&
           std::ranges::equal(known.recoveries, row.recoveries, {}, stepOf, stepOf);
}

void setRecordedNodeState(api::BrokerRow& row, api::NodeState state) {
    row.state = state;
    if (state != api::NodeState::offline && state != api::NodeState::starting) return;

    row.bytes_in_rate = row.bytes_out_rate = row.records_in_rate = 0;
    row.connections = 0;
}

void setRecordedNodeState(api::ControllerRow& row, api::NodeState state) {
    row.state = state;
    row.active = false;
    row.role = api::QuorumRole::unknown;
}

} // namespace

RecordedRows::Placement RecordedRows::Placement::of(const api::PartitionRow& row) {
    return {row.leader,     row.leader_epoch, row.min_insync_replicas,
            row.replicas,   row.isr,          row.adding,
            row.removing,   row.lost,         row.damaged,
            row.unreadable, row.move_stalled};
}

bool RecordedRows::Placement::describes(const api::PartitionRow& row) const {
    return leader == row.leader && leaderEpoch == row.leader_epoch && minIsr == row.min_insync_replicas &&
           replicas == row.replicas && isr == row.isr && adding == row.adding && removing == row.removing &&
           lost == row.lost && isDamaged == row.damaged && isUnreadable == row.unreadable &&
           isMoveStalled == row.move_stalled;
}

void RecordedRows::Placement::assignTo(api::PartitionRow& row) const {
    row.leader = leader;
    row.leader_epoch = leaderEpoch;
    row.min_insync_replicas = minIsr;
    row.replicas = replicas;
    row.isr = isr;
    row.adding = adding;
    row.removing = removing;

    row.lost = lost;
    row.damaged = isDamaged;
    row.unreadable = isUnreadable;
    row.move_stalled = isMoveStalled;
    row.offsets_unknown = row.size_unknown = true;
}

void RecordedRows::QuorumLeaders::observe(std::int32_t controller, std::int32_t itsEpoch) {
    if (itsEpoch <= epoch) return;
    epoch = itsEpoch;
    former = std::exchange(active, controller);
}

/// Applies one event to the latest versions. Brokers report a change after the controller has published its
/// row, so an event may find its change recorded already, or even a later one.
class RecordedRows::EventRecorder {
public:
    EventRecorder(RecordedRows& rows, const api::RowStore& live, Moment moment)
        : rows_(rows), live_(live), moment_(moment) {}

    template <class Other>
    bool operator()(const Other&) {
        return true;
    }

    bool operator()(const api::ClusterStateChanged& event) {
        if (live_.cluster.state == event.state) {
            rows_.recordAll(live_, moment_);
            return true;
        }

        edit(rows_.cluster_, 0, [&](api::ClusterRow& row) { row.state = event.state; });
        return false;
    }

    bool operator()(const api::FaultStarted& event) {
        rows_.faults_.set(event.fault.key, moment_, event.fault);
        applyFault(event.fault, true);
        return true;
    }

    bool operator()(const api::FaultLifted& event) {
        rows_.faults_.remove(event.fault.key, moment_);
        applyFault(event.fault, false);
        return true;
    }

    bool operator()(const api::BrokerStateChanged& event) {
        addBroker(event.broker);
        return edit(rows_.brokers_, api::BrokerKey{event.broker}, [&](api::BrokerRow& row) {
            // The controller also fences a broker that is known to be down.
            const bool isDown = row.state == api::NodeState::offline && !live_.cluster.external;
            if (event.state == api::NodeState::fenced && isDown) return;

            setRecordedNodeState(row, event.state);
            row.state_since_ms = moment_ / moments_per_ms;
            row.state_reason = event.reason;
            row.session_ms = event.session_ms;
        });
    }

    bool operator()(const api::BrokerAdded& event) { return addBroker(event.broker); }

    bool operator()(const api::BrokerRemoved& event) {
        rows_.brokers_.remove({event.broker}, moment_);
        return true;
    }

    bool operator()(const api::ControllerElected& event) {
        rows_.quorum_.observe(event.controller, event.epoch);
        for (const api::ControllerKey& key : rows_.controllers_.keys()) {
            edit(rows_.controllers_, key, [&](api::ControllerRow& row) {
                if (row.active) row.role = api::QuorumRole::unknown;
                row.active = key.id == event.controller;
                if (!row.active) return;

                row.role = api::QuorumRole::leader;
                row.epoch = event.epoch;
            });
        }
        return true;
    }

    bool operator()(const api::LeaderChanged& event) {
        const api::PartitionKey key{event.topic, event.partition};
        const Placement* known = rows_.partitions_.latest(key);
        if (!known) return false;
        if (known->leader == event.to) return true;
        if (event.epoch < known->leaderEpoch) return false;

        return edit(rows_.partitions_, key, [&](Placement& placement) {
            placement.leader = event.to;
            placement.leaderEpoch = event.epoch;
        });
    }

    bool operator()(const api::IsrChanged& event) {
        const api::PartitionKey key{event.topic, event.partition};
        const Placement* known = rows_.partitions_.latest(key);
        if (!known) return false;

        if (std::ranges::is_permutation(known->isr, event.before))
            return edit(rows_.partitions_, key, [&](Placement& placement) { placement.isr = event.after; });

        // It is still true if the brokers that it moved have not moved back.
        const auto isAsReported = [&](std::int32_t id) {
            const auto reported = std::ranges::count(event.after, id);
            return reported == std::ranges::count(event.before, id) ||
                   reported == std::ranges::count(known->isr, id);
        };
        return std::ranges::all_of(event.before, isAsReported) &&
               std::ranges::all_of(event.after, isAsReported);
    }

    bool operator()(const api::ReassignmentChanged& event) {
        const api::PartitionKey key{event.topic, event.partition};
        if (event.step != api::ReassignmentStep::started) {
            // The event does not name the new leader and ISR.
            rows_.recordPartition(live_, moment_, key);
            return true;
        }

        // A small partition is copied before the next drain, so no row ever shows its move.
        return edit(rows_.partitions_, key, [&](Placement& placement) {
            if (!placement.adding.empty() || !placement.removing.empty()) return;

            for (const std::int32_t id : placement.replicas)
                if (std::ranges::count(event.replicas, id) == 0) placement.removing.push_back(id);
            for (const std::int32_t id : event.replicas)
                if (std::ranges::count(placement.replicas, id) == 0) placement.adding.push_back(id);

            placement.replicas = event.replicas;
            std::ranges::copy(placement.removing, std::back_inserter(placement.replicas));
        });
    }

    bool operator()(const api::RecordsLost& event) {
        edit(rows_.partitions_, api::PartitionKey{event.topic, event.partition}, [&](Placement& placement) {
            placement.lost.committed = std::max(placement.lost.committed, event.records);
            placement.lost.at_ms = moment_ / moments_per_ms;
        });
        return true;
    }

    bool operator()(const api::TopicCreated& event) { return addTopic(event.topic, event.partitions); }
    bool operator()(const api::PartitionsAdded& event) { return addTopic(event.topic, event.partitions); }

    bool operator()(const api::TopicDeleted& event) {
        rows_.topics_.remove({event.topic}, moment_);
        for (api::PartitionKey key{event.topic, 0}; rows_.partitions_.latest(key); ++key.partition)
            rows_.partitions_.remove(key, moment_);
        return true;
    }

private:
    /// Returns false if there is no such row.
    template <class Key, class Value, class Change>
    bool edit(RowVersions<Key, Value>& versions, const Key& key, const Change& change) {
        const Value* known = versions.latest(key);
        if (!known) return false;

        Value value = *known;
        change(value);
        versions.set(key, moment_, std::move(value));
        return true;
    }

    bool addBroker(std::int32_t id) {
        if (rows_.brokers_.latest({id})) return true;
        const auto broker = live_.brokers.find({id});
        if (broker == live_.brokers.end()) return false;

        rows_.brokers_.set({id}, moment_, recordedPart(broker->second));
        const auto az = live_.azs.find(broker->second.az);
        if (az != live_.azs.end() && !rows_.azs_.latest(az->first))
            rows_.azs_.set(az->first, moment_, az->second);
        return true;
    }

    bool addTopic(const std::string& name, std::int32_t partitions) {
        const auto topic = live_.topics.find({name});
        if (topic == live_.topics.end() || topic->second.partitions != partitions) return false;

        rows_.topics_.set({name}, moment_, recordedPart(topic->second));
        for (api::PartitionKey key{name, 0}; key.partition < partitions; ++key.partition)
            rows_.recordPartition(live_, moment_, key);
        return true;
    }

    void applyFault(const api::FaultRow& fault, bool isActive) {
        if (fault.node) return applyNodeFault(fault, isActive);

        if (fault.kind == api::FaultKind::az_cut)
            edit(rows_.azs_, fault.az, [&](api::AzRow& row) { row.cut = isActive; });
        for (const api::LinkKey& key : rows_.links_.keys()) {
            if (key.from_az == fault.az || key.to_az == fault.az)
                edit(rows_.links_, key, [&](api::LinkRow& row) { row.state = linkState(key); });
        }
    }

    void applyNodeFault(const api::FaultRow& fault, bool isActive) {
        using Kind = api::FaultKind;
        const auto change = [&](auto& row) {
            if (fault.kind == Kind::node_frozen) row.frozen = isActive;
            if (fault.kind == Kind::disk_slow)
                row.disk = isActive ? api::DiskState::slow : api::DiskState::ok;
            if (fault.kind == Kind::disk_full)
                row.disk = isActive ? api::DiskState::full : api::DiskState::ok;

            const bool isDown = row.state == api::NodeState::offline;
            if (!api::stops_node(fault.kind) || isDown == isActive) return;
            setRecordedNodeState(row, isActive ? api::NodeState::offline : api::NodeState::starting);
            row.state_since_ms = moment_ / moments_per_ms;
        };

        if (fault.node->kind == api::NodeKind::broker)
            edit(rows_.brokers_, api::BrokerKey{fault.node->id}, change);
        else
            edit(rows_.controllers_, api::ControllerKey{fault.node->id}, change);
    }

    api::LinkState linkState(const api::LinkKey& link) const {
        api::LinkState state;
        bool isIsolated = false;
        for (const api::FaultKey& key : rows_.faults_.keys()) {
            const api::FaultRow& fault = *rows_.faults_.latest(key);
            if (fault.kind == api::FaultKind::link && api::LinkKey{fault.az, fault.to_az} == link)
                state = fault.link;
            if (fault.kind == api::FaultKind::az_cut)
                isIsolated |= fault.az == link.from_az || fault.az == link.to_az;
        }

        state.cut |= isIsolated;
        return state;
    }

    RecordedRows& rows_;
    const api::RowStore& live_;
    Moment moment_;
};

void RecordedRows::recordNodes(const api::RowStore& live, Moment moment, Measurements measurements) {
    const bool samples = measurements == Measurements::sampled;

    // An external cluster's row says which of the measurements are known.
    const api::ClusterRow* known = cluster_.latest(0);
    const qint64 timeMs = moment / moments_per_ms;
    const bool isSame = known && isSameRecordedCluster(*known, live.cluster) &&
                        isMetadataStale(*known, timeMs) == isMetadataStale(live.cluster, timeMs);
    if (!isSame || (samples && live.cluster.external)) cluster_.set(0, moment, recordedPart(live.cluster));

    matchLiveRows(azs_, live.azs, moment, samples);
    matchLiveRows(brokers_, live.brokers, moment, samples);
    matchLiveRows(controllers_, live.controllers, moment, samples);
    matchLiveRows(links_, live.links, moment, samples);
    matchLiveRows(faults_, live.faults, moment, samples);

    if (!isRunning()) quorum_ = {}; // A temporary cluster starts again at the first epoch.
    for (const auto& [key, controller] : live.controllers)
        if (controller.active) quorum_.observe(controller.id, controller.epoch);
}

void RecordedRows::recordTopics(const api::RowStore& live, Moment moment) {
    matchLiveRows(topics_, live.topics, moment, false);
}

void RecordedRows::recordPartitions(const api::RowStore& live, Moment moment) {
    partitions_.match(live.partitions, moment, std::mem_fn(&Placement::describes), &Placement::of);
}

void RecordedRows::recordPartition(const api::RowStore& live, Moment moment, const api::PartitionKey& key) {
    const auto row = live.partitions.find(key);
    if (row == live.partitions.end()) return partitions_.remove(key, moment);

    const Placement* known = partitions_.latest(key);
    if (!known || !known->describes(row->second)) partitions_.set(key, moment, Placement::of(row->second));
}

void RecordedRows::recordAll(const api::RowStore& live, Moment moment) {
    recordNodes(live, moment, Measurements::sampled);
    recordTopics(live, moment);
    recordPartitions(live, moment);
}

bool RecordedRows::recordEvent(const api::RowStore& live, Moment moment, const api::EventBody& event) {
    return std::visit(EventRecorder(*this, live, moment), event);
}

bool RecordedRows::isRunning() const {
    const api::ClusterRow* cluster = cluster_.latest(0);
    return cluster && cluster->state == api::ClusterState::running;
}

std::optional<api::FaultRow> RecordedRows::faultOf(const api::NodeRef& node) const {
    const auto azOf = [](const auto* row) { return row ? row->az : std::string(); };
    const std::string az = node.kind == api::NodeKind::broker ? azOf(brokers_.latest({node.id}))
                                                              : azOf(controllers_.latest({node.id}));

    // The oldest one came first. A slow disk or an impaired link may or may not be to blame.
    for (const api::FaultKey& key : faults_.keys()) {
        const api::FaultRow& fault = *faults_.latest(key);
        const bool disablesNode = fault.node == node && fault.kind != api::FaultKind::disk_slow;
        const bool isolatesAz = fault.kind == api::FaultKind::az_cut && fault.az == az;
        if (disablesNode || isolatesAz) return fault;
    }
    return std::nullopt;
}

void RecordedRows::seek(PastRows& past, Moment to) const {
    if (past.moment < forgottenBefore_) past = {};
    const Moment from = std::exchange(past.moment, to);
    api::RowStore& rows = past.rows;

    const auto copy = [](auto& row, const auto&, const auto& value) { row = value; };
    std::map<int, api::ClusterRow> cluster;
    cluster_.seek(cluster, 0, to, copy);
    rows.cluster = std::move(cluster[0]);

    azs_.seek(rows.azs, from, to, copy);
    brokers_.seek(rows.brokers, from, to, copy);
    controllers_.seek(rows.controllers, from, to, copy);
    links_.seek(rows.links, from, to, copy);
    faults_.seek(rows.faults, from, to, copy);
    topics_.seek(rows.topics, from, to, copy);

    const auto place = [](api::PartitionRow& row, const api::PartitionKey& key, const Placement& placement) {
        row.key = key;
        placement.assignTo(row);
    };
    partitions_.seek(rows.partitions, from, to, place);
}

void RecordedRows::shift(Moment by) {
    const auto shiftAll = [by](auto&... versions) { (versions.shift(by), ...); };
    shiftAll(cluster_, azs_, brokers_, controllers_, links_, faults_, topics_, partitions_);
    forgottenBefore_ += by;
}

void RecordedRows::forgetBefore(Moment moment) {
    forgottenBefore_ = moment;
    const auto forget = [moment](auto&... versions) { (versions.forgetBefore(moment), ...); };
    forget(cluster_, azs_, brokers_, controllers_, links_, faults_, topics_, partitions_);
}

std::size_t RecordedRows::added() const {
    const auto sum = [](const auto&... versions) { return (versions.added() + ...); };
    return sum(cluster_, azs_, brokers_, controllers_, links_, faults_, topics_, partitions_);
}

} // namespace ui
