#include "ui/core/bridge/history.h"

#include <QDateTime>
#include <algorithm>

namespace ui {
namespace {

/// Compares only what a replay shows. Offsets and rates change constantly and do not cause a new frame.
bool sameForReplay(const api::PartitionRow& a, const api::PartitionRow& b) {
    return a.leader == b.leader && a.isr == b.isr && a.replicas == b.replicas &&
           a.leader_epoch == b.leader_epoch;
}
bool sameForReplay(const api::BrokerRow& a, const api::BrokerRow& b) {
    return a.state == b.state && a.frozen == b.frozen && a.disk == b.disk && a.leaders == b.leaders &&
           a.replicas == b.replicas;
}
bool sameForReplay(const api::ControllerRow& a, const api::ControllerRow& b) {
    return a.state == b.state && a.active == b.active && a.epoch == b.epoch && a.role == b.role &&
           a.frozen == b.frozen && a.disk == b.disk;
}
bool sameForReplay(const api::AzRow& a, const api::AzRow& b) {
    return a.cut == b.cut && a.subnet == b.subnet;
}
bool sameForReplay(const api::LinkRow& a, const api::LinkRow& b) {
    return a.state == b.state;
}

using PartitionRows = decltype(api::RowStore::partitions);

template <class Map, class Rows>
bool collectChangedRows(const Map& now, const Map& before, Rows& out) {
    for (const auto& [key, row] : now) {
        const auto old = before.find(key);
        if (old == before.end() || !sameForReplay(old->second, row)) out.push_back(row);
    }
    return !out.empty();
}

/// Like `collectChangedRows`, but merges the two maps in one pass, which is faster than thousands of lookups.
void collectChangedPartitions(const PartitionRows& now, const PartitionRows& before,
                              std::vector<api::PartitionRow>& out) {
    auto old = before.begin();
    for (const auto& [key, row] : now) {
        while (old != before.end() && old->first < key) ++old;
        if (old == before.end() || old->first != key || !sameForReplay(old->second, row)) out.push_back(row);
    }
}

} // namespace

History& History::of(SessionBridge& bridge) {
    if (auto* found = bridge.findChild<History*>(QString(), Qt::FindDirectChildrenOnly)) return *found;
    return *new History(bridge);
}

History::History(SessionBridge& bridge) : QObject(&bridge), bridge_(bridge) {
    // The rows and events of one drain form one frame.
    timer_.setSingleShot(true);
    timer_.setInterval(0);
    connect(&timer_, &QTimer::timeout, this, &History::record);

    const auto soon = [this] { drainTimeMs(); };
    connect(&bridge_, &SessionBridge::eventsArrived, this, &History::onEvents);
    connect(&bridge_, &SessionBridge::reset, this, [this] { pendingChangedKeys_.clear(); });

    connect(&bridge_, &SessionBridge::clusterChanged, this, soon);
    connect(&bridge_, &SessionBridge::azsChanged, this, soon);
    connect(&bridge_, &SessionBridge::brokersChanged, this, soon);
    connect(&bridge_, &SessionBridge::controllersChanged, this, soon);
    connect(&bridge_, &SessionBridge::linksChanged, this, soon);
    connect(&bridge_, &SessionBridge::faultsChanged, this, soon);
    connect(&bridge_, &SessionBridge::partitionsChanged, this,
            [this, soon](const std::vector<api::PartitionKey>& changed,
                         const std::vector<api::PartitionKey>& gone) {
                pendingChangedKeys_.insert(pendingChangedKeys_.end(), changed.begin(), changed.end());
                pendingRemovedKeys_.insert(pendingRemovedKeys_.end(), gone.begin(), gone.end());
                soon();
            });

    baseSnapshot_ = lastRecordedRows_ = bridge_.rows();
    baseMs_ = lastFrameMs_ = QDateTime::currentMSecsSinceEpoch();
}

qint64 History::drainTimeMs() {
    if (currentDrainMs_ == 0) {
        currentDrainMs_ = std::max(lastFrameMs_, QDateTime::currentMSecsSinceEpoch());
        if (!timer_.isActive()) timer_.start();
    }
    return currentDrainMs_;
}

qint64 History::receivedMs(quint64 number) const {
    if (number < firstEventNumber_ || number - firstEventNumber_ >= receivedAt_.size()) return baseMs_;
    return receivedAt_[number - firstEventNumber_];
}

void History::onEvents(const std::vector<api::Event>& events, quint64 dropped) {
    dropped_ += dropped;

    for (const api::Event& event : events) {
        events_.push_back(event);
        receivedAt_.push_back(bridge_.isFullBatch() && event.time_ms < baseMs_ ? 0 : drainTimeMs());

        if (const auto* moved = std::get_if<api::LeaderChanged>(&event.body))
            leaderChanges_[{moved->topic, moved->partition}] = event;
        if (const auto* gone = std::get_if<api::TopicDeleted>(&event.body)) {
            std::erase_if(leaderChanges_,
                          [&](const auto& entry) { return entry.first.topic == gone->topic; });
        }
    }

    while (events_.size() > max_events) {
        events_.pop_front();
        receivedAt_.pop_front();
        ++firstEventNumber_;
    }

    emit appended(static_cast<int>(events.size()));
}

const api::Event* History::lastLeaderChange(const api::PartitionKey& key) const {
    const auto found = leaderChanges_.find(key);
    return found == leaderChanges_.end() ? nullptr : &found->second;
}

std::size_t History::Frame::rows() const {
    return 1 + azs.size() + brokers.size() + controllers.size() + links.size() + faults.size() +
           partitions.size() + gonePartitions.size();
}

bool History::changed(Frame& frame) const {
    const api::RowStore& now = bridge_.rows();
    bool any = false;
    if (now.cluster.state != lastRecordedRows_.cluster.state) {
        frame.cluster = now.cluster;
        any = true;
    }

    any = collectChangedRows(now.azs, lastRecordedRows_.azs, frame.azs) || any;
    any = collectChangedRows(now.brokers, lastRecordedRows_.brokers, frame.brokers) || any;
    any = collectChangedRows(now.controllers, lastRecordedRows_.controllers, frame.controllers) || any;
    any = collectChangedRows(now.links, lastRecordedRows_.links, frame.links) || any;

    const bool sameFaults = std::equal(now.faults.begin(), now.faults.end(), lastRecordedRows_.faults.begin(),
                                       lastRecordedRows_.faults.end(),
                                       [](const auto& a, const auto& b) { return a.first == b.first; });
    if (!sameFaults) {
        frame.faultsReplaced = true;
        for (const auto& [key, fault] : now.faults) frame.faults.push_back(fault);
        any = true;
    }

    if (pendingChangedKeys_.size() > now.partitions.size() / 8) {
        collectChangedPartitions(now.partitions, lastRecordedRows_.partitions, frame.partitions);
    } else {
        for (const api::PartitionKey& key : pendingChangedKeys_) {
            const auto row = now.partitions.find(key);
            if (row == now.partitions.end()) continue;
            const auto old = lastRecordedRows_.partitions.find(key);
            if (old == lastRecordedRows_.partitions.end() || !sameForReplay(old->second, row->second))
                frame.partitions.push_back(row->second);
        }
    }

    for (const api::PartitionKey& key : pendingRemovedKeys_)
        if (!now.partitions.contains(key)) frame.gonePartitions.push_back(key);

    return any || !frame.partitions.empty() || !frame.gonePartitions.empty();
}

void History::record() {
    Frame frame;
    frame.timeMs = drainTimeMs();
    currentDrainMs_ = 0;

    const bool any = changed(frame);
    pendingChangedKeys_.clear();
    pendingRemovedKeys_.clear();
    if (!any) return;

    lastFrameMs_ = frame.timeMs;
    apply(frame, lastRecordedRows_);
    recordedRows_ += frame.rows();
    frames_.push_back(std::move(frame));
    pruneOldFrames();
}

void History::pruneOldFrames() {
    while (!frames_.empty() &&
           (frames_.front().timeMs < lastFrameMs_ - keep_ms || recordedRows_ > max_rows)) {
        apply(frames_.front(), baseSnapshot_);
        baseMs_ = frames_.front().timeMs;
        recordedRows_ -= frames_.front().rows();
        frames_.pop_front();
    }
}

void History::apply(const Frame& frame, api::RowStore& rows) {
    if (frame.cluster) rows.cluster = *frame.cluster;

    for (const api::AzRow& row : frame.azs) rows.azs[row.name] = row;
    for (const api::BrokerRow& row : frame.brokers) rows.brokers[{row.id}] = row;
    for (const api::ControllerRow& row : frame.controllers) rows.controllers[{row.id}] = row;
    for (const api::LinkRow& row : frame.links) rows.links[row.key] = row;

    if (frame.faultsReplaced) rows.faults.clear();
    for (const api::FaultRow& row : frame.faults) rows.faults[row.key] = row;

    for (const api::PartitionKey& key : frame.gonePartitions) rows.partitions.erase(key);
    for (const api::PartitionRow& row : frame.partitions) rows.partitions[row.key] = row;
}

api::RowStore History::at(qint64 timeMs) const {
    api::RowStore rows = baseSnapshot_;
    for (const Frame& frame : frames_) {
        if (frame.timeMs > timeMs) break;
        apply(frame, rows);
    }
    return rows;
}

} // namespace ui
