#include "ui/core/bridge/group_lags.h"

#include "analysis/progress.h"
#include "ui/core/bridge/clock.h"

#include <algorithm>
#include <numeric>
#include <utility>

namespace ui {

namespace {
constexpr qint64 min_trend_series_ms = 5'000; // A shorter series shows no reliable trend.
}

GroupLags& GroupLags::of(SessionBridge& bridge) {
    if (auto* found = bridge.findChild<GroupLags*>(QString(), Qt::FindDirectChildrenOnly)) return *found;
    return *new GroupLags(bridge);
}

GroupLags::GroupLags(SessionBridge& bridge) : QObject(&bridge), bridge_(bridge) {
    timer_.setSingleShot(true);
    connect(&timer_, &QTimer::timeout, this, &GroupLags::update);

    connect(&bridge, &SessionBridge::reset, this, [this] {
        seriesByGroup_.clear();
        commitRates_ = {};
        lastUpdateMs_ = 0;
    });

    connect(&bridge, &SessionBridge::groupsChanged, this, [this] {
        commitRates_.sample(bridge_.groups(), monotonicMs());
        updateSoon();
    });
    connect(&bridge, &SessionBridge::partitionsChanged, this, &GroupLags::updateSoon);
}

/// Throttles updates, because changes arrive far more often than a trend needs.
void GroupLags::updateSoon() {
    if (timer_.isActive() || (bridge_.groups().empty() && seriesByGroup_.empty())) return;
    const qint64 due = lastUpdateMs_ + interval_ms - monotonicMs();
    timer_.start(static_cast<int>(std::clamp<qint64>(due, 0, interval_ms)));
}

void GroupLags::update() {
    const qint64 nowMs = monotonicMs();
    if (nowMs < lastUpdateMs_ + interval_ms) return;
    lastUpdateMs_ = nowMs;
    const auto& groups = bridge_.groups();
    const auto gone = [&](const auto& it) { return !groups.contains({it.first}); };
    std::erase_if(seriesByGroup_, gone);
    std::erase_if(partitionCounts_, gone);
    std::erase_if(offlineCounts_, gone);

    const auto isOffline = [this](const api::GroupOffset& place) {
        const auto found = bridge_.partitions().find({place.topic, place.partition});
        return found != bridge_.partitions().end() && found->second.leader < 0;
    };
    for (const auto& [key, row] : groups) {
        // A partition's first commit makes its lag visible. Restart the series so that this is not seen as
        // growth.
        if (std::exchange(partitionCounts_[key.id], row.offsets.size()) != row.offsets.size())
            seriesByGroup_.erase(key.id);

        // An offline partition leaves the sum, which must not look as if the group were catching up.
        const auto lag = api::lag_of(bridge_.rows(), row.offsets).records();
        const auto offline = std::ranges::count_if(row.offsets, isOffline);
        if (lag && std::exchange(offlineCounts_[key.id], offline) != offline) seriesByGroup_.erase(key.id);

        // A lag that is unknown only for a moment does not end the series.
        if (lag)
            extend(seriesByGroup_[key.id], *lag, nowMs);
        else if (const Line* line = find(key.id); line && nowMs - line->back().timeMs > min_trend_series_ms)
            seriesByGroup_.erase(key.id);
    }
}

void GroupLags::extend(Line& line, qint64 lag, qint64 nowMs) const {
    // No report means no change, so fill the gap with the last value.
    while (!line.empty() && line.back().timeMs + 2 * interval_ms <= nowMs) {
        const qint64 at = std::max(line.back().timeMs + interval_ms, nowMs - window_ms);
        line.push_back({at, line.back().lag});
    }
    line.push_back({nowMs, lag});
    while (line.front().timeMs < nowMs - window_ms) line.pop_front();
}

const GroupLags::Line* GroupLags::find(const std::string& group) const {
    const auto found = seriesByGroup_.find(group);
    return found == seriesByGroup_.end() ? nullptr : &found->second;
}

std::optional<qint64> GroupLags::trend(const Line& line) {
    if (line.size() < 4 || line.back().timeMs - line.front().timeMs < min_trend_series_ms)
        return std::nullopt;

    // Commits are periodic, so comparing single points would show false trends.
    const auto half = std::ssize(line) / 2;
    const auto mean = [](auto from, auto to) {
        const auto sum = std::accumulate(from, to, qint64{0},
                                         [](qint64 all, const LagPoint& point) { return all + point.lag; });
        return sum / std::max<qint64>(1, to - from);
    };

    return mean(line.end() - half, line.end()) - mean(line.begin(), line.begin() + half);
}

} // namespace ui
