#include "ui/core/bridge/history.h"

#include "ui/core/bridge/clock.h"
#include "ui/core/bridge/data_status.h"
#include "ui/core/bridge/history/client_watch.h"
#include "ui/core/bridge/history/recorded_clients.h"

#include <algorithm>
#include <numeric>

namespace ui {
namespace {

std::optional<double> totalBytesIn(const api::RowStore& rows, qint64 nowMs) {
    const bool isRunning = rows.cluster.state == api::ClusterState::running;
    if (!isRunning || !isBytesInKnown(rows.cluster) || isMetadataStale(rows.cluster, nowMs))
        return std::nullopt;

    double total = 0;
    for (const auto& [key, broker] : rows.brokers) total += broker.bytes_in_rate;
    return total;
}

bool isInFaultPeriod(const api::RowStore& rows) {
    if (!rows.cluster.external) return !rows.faults.empty();
    return std::ranges::any_of(rows.brokers,
                               [](const auto& it) { return it.second.state != api::NodeState::online; });
}

/// Returns indexes into `events`. A poll reports its partitions first, but a broker's change explains theirs.
std::vector<std::size_t> recordingOrder(const std::vector<api::Event>& events, bool arePolled) {
    std::vector<std::size_t> order(events.size());
    std::iota(order.begin(), order.end(), 0);

    const auto isOfBroker = [&](std::size_t index) {
        return std::holds_alternative<api::BrokerStateChanged>(events[index].body);
    };
    if (arePolled) std::ranges::stable_partition(order, isOfBroker);
    return order;
}

} // namespace

History& History::of(SessionBridge& bridge) {
    if (auto* found = bridge.findChild<History*>(QString(), Qt::FindDirectChildrenOnly)) return *found;
    return *new History(bridge);
}

History::History(SessionBridge& bridge)
    : QObject(&bridge), bridge_(bridge), openedMs_(wallMs()), clients_(std::make_unique<RecordedClients>()) {
    sampleTimer_.setSingleShot(true);
    sampleTimer_.setInterval(1000);
    connect(&sampleTimer_, &QTimer::timeout, this, &History::sample);

    connect(&bridge_, &SessionBridge::reset, this, [this] { touched_ = {true, true, {}}; });
    connect(&bridge_, &SessionBridge::topicsChanged, this, [this] { touched_.topics = true; });
    connect(
        &bridge_, &SessionBridge::partitionsChanged, this,
        [this](const std::vector<api::PartitionKey>& changed, const std::vector<api::PartitionKey>& gone) {
            touch(changed);
            touch(gone);
        });
    connect(&bridge_, &SessionBridge::eventsArrived, this, &History::onEvents);
    connect(&bridge_, &SessionBridge::drained, this, &History::onDrained);

    rows_.recordAll(bridge_.rows(), nextMoment(openedMs_));
    checkpoints_ = {{latest_, rows_.added()}};
    hasRows_ = !bridge_.brokers().empty();
}

History::~History() = default;

void History::followClock(qint64 nowMs) {
    constexpr qint64 tolerance_ms = 1000;
    if (nowMs + tolerance_ms >= latest_ / moments_per_ms) return;

    const qint64 byMs = nowMs - latest_ / moments_per_ms;
    const Moment by = byMs * moments_per_ms;
    rows_.shift(by);
    logs_.shift(by);
    clients_->shift(by);
    steps_.shift(by);
    latest_ += by;

    for (Checkpoint& checkpoint : checkpoints_) checkpoint.moment += by;
    for (EventPosition& position : positions_)
        if (position.moment != 0) position.moment += by;
    for (Throughput& sample : throughput_) sample.timeMs += byMs;
    for (FaultPeriod& period : faultPeriods_) {
        period.fromMs += byMs;
        if (period.untilMs) *period.untilMs += byMs;
    }

    emit shifted();
}

// ---- Reading

History::EventPosition History::positionOf(quint64 number) const {
    if (number < firstEventNumber_ || number - firstEventNumber_ >= positions_.size()) return {};
    return positions_[number - firstEventNumber_];
}

Moment History::present() const {
    return std::max<Moment>(latest_, wallMs() * moments_per_ms);
}

void History::seek(PastRows& past, Moment moment) const {
    rows_.seek(past, std::clamp(moment, start(), latest_));
    logs_.seek(past.rows, past.moment);
    clients_->seek(past.rows, past.moment);
}

// ---- Recording

/// The order holds even if the clock is set back, or if the cluster's machine has another time.
Moment History::nextMoment(qint64 timeMs) {
    const qint64 plausibleMs = std::clamp<qint64>(timeMs, 0, wallMs());
    latest_ = std::max<Moment>(latest_ + 1, plausibleMs * moments_per_ms);
    return latest_;
}

void History::touch(const std::vector<api::PartitionKey>& keys) {
    // One pass over all partitions is faster than many lookups.
    const std::size_t maxLookups = bridge_.partitions().size() / 8;
    touched_.allPartitions |= touched_.partitions.size() + keys.size() > maxLookups;
    if (!touched_.allPartitions)
        touched_.partitions.insert(touched_.partitions.end(), keys.begin(), keys.end());
}

void History::onEvents(const std::vector<api::Event>& events, quint64 dropped) {
    followClock(wallMs());
    dropped_ += dropped;

    // The events lead from the previous rows to these only if none is missing. A poll sees no order at all.
    const bool isFull = bridge_.isFullBatch();
    if (isFull || dropped > 0 || bridge_.cluster().external) recordTouchedRows();
    if (dropped > 0) steps_.addGap(latest_);

    std::vector<EventPosition> positions(events.size());
    for (const std::size_t index : recordingOrder(events, bridge_.cluster().external.has_value())) {
        if (isFull && events[index].time_ms < openedMs_) continue;
        positions[index] = isFull || dropped > 0 ? EventPosition{latest_, 0} : record(events[index]);
    }

    for (std::size_t index = 0; index < events.size(); ++index) keep(events[index], positions[index]);
    emit appended(static_cast<int>(events.size()));
}

History::EventPosition History::record(const api::Event& event) {
    const Moment moment = nextMoment(event.time_ms);
    const std::size_t versions = rows_.added();
    const bool isShown = rows_.recordEvent(bridge_.rows(), moment, event.body);

    // The rows have the last word, so that a misread event cannot outlast its drain.
    if (rows_.added() != versions) touched_.topics = touched_.allPartitions = true;
    if (std::holds_alternative<api::FaultStarted>(event.body)) recordFaultPeriod(true);
    if (const auto* rebalance = std::get_if<api::GroupRebalanced>(&event.body))
        clients_->recordRebalance(*rebalance, moment);

    // The state of an external cluster is only that of the connection to it.
    if (bridge_.cluster().external && std::holds_alternative<api::ClusterStateChanged>(event.body))
        return {moment, 0};
    if (isShown) return {moment, steps_.add(event, moment, rows_)};

    constexpr qint64 max_row_delay_ms = 1000;
    const bool isRecent = std::abs(wallMs() - event.time_ms) < max_row_delay_ms;
    if (isRecent && std::holds_alternative<api::TopicCreated>(event.body)) earlyEvents_.push_back(event);
    return {moment, 0};
}

void History::keep(const api::Event& event, const EventPosition& position) {
    events_.push_back(event);
    positions_.push_back(position);
    if (events_.size() > max_events) {
        events_.pop_front();
        positions_.pop_front();
        ++firstEventNumber_;
    }

    if (const auto* gone = std::get_if<api::TopicDeleted>(&event.body)) {
        std::erase_if(earlyEvents_, [&](const api::Event& early) {
            return std::get<api::TopicCreated>(early.body).topic == gone->topic;
        });
    }
}

void History::onDrained() {
    followClock(wallMs());
    for (const api::Event& event : std::exchange(earlyEvents_, {})) record(event);
    recordTouchedRows();
    recordFaultPeriod(isInFaultPeriod(bridge_.rows()));

    prune();
    if (!sampleTimer_.isActive()) sampleTimer_.start();
}

void History::recordTouchedRows() {
    const api::RowStore& live = bridge_.rows();
    const Moment moment = nextMoment(wallMs());
    const Touched touched = std::exchange(touched_, {});

    rows_.recordNodes(live, moment, RecordedRows::Measurements::ignored);
    if (touched.topics) rows_.recordTopics(live, moment);
    if (touched.allPartitions) {
        rows_.recordPartitions(live, moment);
    } else {
        for (const api::PartitionKey& key : touched.partitions) rows_.recordPartition(live, moment, key);
    }

    // Until its first rows arrive, a cluster is unknown rather than empty.
    if (hasRows_) return;
    hasRows_ = !live.brokers.empty();
    checkpoints_ = {{moment, rows_.added()}};
    steps_.forgetBefore(moment);
}

void History::recordFaultPeriod(bool isFaulty) {
    const qint64 timeMs = latest_ / moments_per_ms;
    const bool wasFaulty = !faultPeriods_.empty() && !faultPeriods_.back().untilMs;

    if (isFaulty && !wasFaulty) faultPeriods_.push_back({timeMs, std::nullopt});
    if (!isFaulty && wasFaulty) faultPeriods_.back().untilMs = timeMs;
}

void History::sample() {
    const qint64 nowMs = wallMs();
    rows_.recordNodes(bridge_.rows(), nextMoment(nowMs), RecordedRows::Measurements::sampled);
    logs_.sample(bridge_.rows(), latest_, shownTopic_);
    throughput_.push_back({latest_ / moments_per_ms, totalBytesIn(bridge_.rows(), nowMs)});

    ClientWatch& watch = ClientWatch::of(bridge_);
    clients_->sample(bridge_.rows(), watch.observe(), latest_);
    watch.pollIfDue();
}

void History::prune() {
    const Checkpoint now{latest_, rows_.added()};
    if (now.versions != checkpoints_.back().versions) checkpoints_.push_back(now);

    // Forgetting visits every row, so it waits until there is enough to forget.
    constexpr Moment slack = 30'000 * moments_per_ms;
    const Moment oldest = now.moment - keep_ms * moments_per_ms;
    const auto keptVersions = [&] { return now.versions - checkpoints_.front().versions; };
    if (start() > oldest - slack && keptVersions() <= max_versions) return;

    while (keptVersions() > max_versions - max_versions / 20) checkpoints_.pop_front();
    while (checkpoints_.size() > 1 && checkpoints_[1].moment <= oldest) checkpoints_.pop_front();
    checkpoints_.front().moment = std::max(start(), oldest);

    rows_.forgetBefore(start());
    logs_.forgetBefore(start());
    clients_->forgetBefore(start());
    steps_.forgetBefore(start());

    const qint64 startMs = start() / moments_per_ms;
    while (throughput_.size() > 1 && throughput_[1].timeMs <= startMs) throughput_.pop_front();
    std::erase_if(faultPeriods_, [&](const FaultPeriod& it) { return it.untilMs && *it.untilMs < startMs; });
}

} // namespace ui
