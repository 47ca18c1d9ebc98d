#include "ui/applications/groups/group_overview.h"

#include "analysis/progress.h"
#include "ui/applications/groups/assignment_timeline.h"
#include "ui/applications/groups/rebalance_inspector.h"
#include "ui/core/bridge/clock.h"
#include "ui/core/bridge/history.h"
#include "ui/core/bridge/replay.h"
#include "ui/core/charts/chart_set.h"

#include <QTimer>

#include <algorithm>
#include <ranges>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

const api::GroupRebalanced* rebalanceOf(const api::Event& event, const std::string& group) {
    const auto* rebalance = std::get_if<api::GroupRebalanced>(&event.body);
    return rebalance && rebalance->group == group ? rebalance : nullptr;
}

std::size_t assignedPartitionCount(const api::GroupRebalanced& event) {
    std::size_t count = 0;
    for (const api::RebalanceParticipant& part : event.members)
        for (const auto& [topic, partitions] : part.after) count += partitions.size();
    return count;
}

} // namespace

GroupOverview::GroupOverview(ClusterContext& cluster, QWidget* parent)
    : QWidget(parent), cluster_(cluster), charts_(new ChartSet(cluster, *this, std::chrono::seconds(2))),
      chartRow_(new QHBoxLayout), timelineCard_(new Card(tr("Who read which partition"), this)),
      timeline_(new AssignmentTimeline(history_, std::bind_front(&GroupOverview::lagText, this), this)),
      inspector_(new RebalanceInspector(this)) {
    timelineCard_->body()->addWidget(timeline_, 1);
    auto* content = new QWidget(this);
    QVBoxLayout* column = beginColumn(content);
    column->addLayout(chartRow_, 1);
    column->addWidget(timelineCard_, 2);
    beginColumn(this)->addWidget(withInspector(content, inspector_));

    connect(charts_, &ChartSet::spanChosen, this,
            [this] { cluster_.go(u"dashboards"_s, {u"group"_s, qt(group_)}); });
    connect(timeline_, &AssignmentTimeline::chosenChanged, this, &GroupOverview::showRebalance);
    connect(inspector_, &Inspector::closed, this, [this] { timeline_->choose(std::nullopt); });
    connect(inspector_, &RebalanceInspector::replayRequested, this, &GroupOverview::replayRebalance);
    connect(&History::of(cluster_.bridge()), &History::appended, this, &GroupOverview::addEvents);

    auto* poller = new PollerOf<api::DescribeGroupProgress>(cluster_, *this, [this] {
        return group_.empty() ? std::nullopt : std::optional(api::DescribeGroupProgress{group_});
    });
    poller->setInterval(std::chrono::seconds(1));
    poller->onResponse([this](const api::GroupProgressResponse& response) {
        if (!response.groups.empty() && response.groups.front().id == group_) progress_ = response;
        refresh();
    });
}

const api::GroupRow* GroupOverview::row() const {
    const auto found = cluster_.bridge().groups().find({group_});
    return found == cluster_.bridge().groups().end() ? nullptr : &found->second;
}

void GroupOverview::setGroup(const std::string& id) {
    if (std::exchange(group_, id) == id) return;

    showsShareGroup_.reset();
    progress_ = {};
    loadEvents();
}

void GroupOverview::setSpan(int seconds) {
    spanSeconds_ = seconds;
    charts_->setRange({.span = seconds});
    refresh();
}

void GroupOverview::chooseLatestRebalance() {
    if (hasRebalances()) timeline_->choose(history_.rebalances().size() - 1);
}

void GroupOverview::showCharts(bool isShareGroup) {
    if (std::exchange(showsShareGroup_, isShareGroup) == isShareGroup) return;

    const auto add = [this](const QString& title, const char* metric) {
        const api::Selection what{.metric = metric, .by = api::Dimension::none, .group = group_};
        chartRow_->addWidget(charts_->add({title.toStdString(), what}, chartRow_->parentWidget()), 1);
    };

    charts_->clear();
    timelineCard_->setVisible(!isShareGroup);
    if (isShareGroup) {
        add(tr("Records in flight"), "ShareRecordsInFlight");
        add(tr("Redelivered"), "ShareRedeliveriesPerSec");
    } else {
        add(tr("Lag"), "GroupLag");
        add(tr("Records read"), "GroupReadPerSec");
        add(tr("Records written"), "GroupWrittenPerSec");
    }
}

/// Loads only the latest events of a large group, so that opening it does not hold up the window.
void GroupOverview::loadEvents() {
    constexpr std::size_t maxPartitions = 10'000, leastCost = 50;
    const auto& events = History::of(cluster_.bridge()).events();

    std::size_t first = events.size(), partitions = 0;
    for (; first > 0 && partitions < maxPartitions; --first) {
        if (const auto* rebalance = rebalanceOf(events[first - 1], group_))
            partitions += std::max(leastCost, assignedPartitionCount(*rebalance));
    }

    timeline_->choose(std::nullopt);
    history_ = {};
    eventNumbers_.clear();
    hasAllEvents_ = first == 0;
    for (std::size_t index = first; index < events.size(); ++index) addEvent(index);

    timeline_->reload();
    refresh();
}

void GroupOverview::addEvents(int count) {
    constexpr std::size_t maxRebalances = 400;
    if (eventNumbers_.size() > maxRebalances) return loadEvents();

    const auto& events = History::of(cluster_.bridge()).events();
    const auto fresh = std::views::iota(
        events.size() - std::min(events.size(), static_cast<std::size_t>(count)), events.size());
    const auto matters = [&](std::size_t index) {
        return rebalanceOf(events[index], group_) ||
               std::holds_alternative<api::ClusterStateChanged>(events[index].body);
    };
    if (std::ranges::none_of(fresh, matters)) return;

    for (const std::size_t index : fresh) addEvent(index);
    timeline_->reload();
    refresh();
}

void GroupOverview::addEvent(std::size_t index) {
    const History& events = History::of(cluster_.bridge());
    const api::Event& event = events.events()[index];

    // The state of an external cluster is only that of our connection.
    const auto* change = std::get_if<api::ClusterStateChanged>(&event.body);
    if (change && !cluster_.isExternal())
        history_.set_running(event.time_ms, change->state == api::ClusterState::running);

    const api::GroupRebalanced* rebalance = rebalanceOf(event, group_);
    if (!rebalance) return;

    history_.add(event.time_ms, *rebalance);
    eventNumbers_.resize(history_.rebalances().size());
    eventNumbers_.back() = events.firstNumber() + index;
}

void GroupOverview::refresh() {
    const api::GroupRow* group = row();
    showCharts(group && group->type == "share");

    // In a rebalance, the row is ahead of the event that will explain it.
    if (group && group->state == "Stable" && !hasRebalances()) {
        const std::size_t before = history_.partitions().size();
        history_.add_unchanged(group->assignments);
        if (history_.partitions().size() != before) timeline_->reload();
    }

    // Nothing is drawn for a time that nobody watched, or before the group had members.
    const qint64 nowMs = wallMs();
    qint64 knownSinceMs = History::of(cluster_.bridge()).start() / moments_per_ms;
    if (!cluster_.isExternal() && cluster_.bridge().cluster().loaded_at_ms > 0)
        knownSinceMs = std::min<qint64>(knownSinceMs, cluster_.bridge().cluster().loaded_at_ms);
    if (hasRebalances()) {
        const qint64 firstMs = history_.rebalances().front().from_ms;
        const auto hadReader = [](const auto& entry) { return entry.second.front().member.has_value(); };
        const bool reachesBack = hasAllEvents_ && std::ranges::any_of(history_.partitions(), hadReader);
        knownSinceMs = reachesBack ? std::min(knownSinceMs, firstMs) : firstMs;
    }

    timeline_->setTimes(std::max(knownSinceMs, nowMs - spanSeconds_ * qint64{1000}), nowMs);
    if (inspector_->isVisible()) showRebalance();
}

QString GroupOverview::lagText(const api::PartitionKey& partition) const {
    const api::GroupRow* group = row();
    if (!group) return format::none;

    const auto keyOf = [](const api::GroupOffset& it) { return std::tie(it.topic, it.partition); };
    const auto commits =
        std::ranges::equal_range(group->offsets, std::tie(partition.topic, partition.partition), {}, keyOf);
    const auto lag = commits.empty() ? std::nullopt : api::lag_of(cluster_.bridge().rows(), commits.front());
    return lag ? format::number(*lag) : QString(format::none);
}

std::optional<std::int64_t> GroupOverview::refetchedIn(std::size_t rebalance) const {
    // The members fetch within moments, and the brokers report that a second or two later.
    constexpr qint64 reportedMs = 3'000, lastFetchMs = 15'000;
    const auto& all = history_.rebalances();
    const qint64 fromMs = all[rebalance].from_ms, endMs = all[rebalance].until_ms;
    if (progress_.refetches_since_ms.value_or(INT64_MAX) > fromMs || wallMs() < endMs + reportedMs)
        return std::nullopt;

    const qint64 nextMs = rebalance + 1 < all.size() ? all[rebalance + 1].from_ms : INT64_MAX;
    std::int64_t records = 0;
    for (const api::Refetch& it : progress_.refetches)
        if (it.time_ms >= fromMs && it.time_ms < std::min(nextMs, endMs + lastFetchMs)) records += it.records;
    return records;
}

void GroupOverview::showRebalance() {
    const std::optional<std::size_t> chosen = timeline_->chosen();
    if (chosen) {
        inspector_->set(history_.rebalances()[*chosen], refetchedIn(*chosen),
                        Replay::of(cluster_.bridge()).canShowEvent(eventNumbers_[*chosen]));
    }
    inspector_->setVisible(chosen.has_value());
}

void GroupOverview::replayRebalance() {
    const std::optional<std::size_t> chosen = timeline_->chosen();
    if (!chosen || history_.partitions().empty()) return;

    const auto& moved = history_.rebalances()[*chosen].moved;
    const std::string& topic =
        moved.empty() ? history_.partitions().begin()->first.topic : moved.begin()->topic;
    Replay::of(cluster_.bridge()).showEvent(eventNumbers_[*chosen]);
    cluster_.go(u"home"_s, {u"topic"_s, qt(topic), u"group"_s, qt(group_)});
}

} // namespace ui
