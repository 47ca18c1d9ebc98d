#include "ui/core/bridge/rate_history.h"

namespace ui {

RateHistory& RateHistory::of(SessionBridge& bridge) {
    if (auto* found = bridge.findChild<RateHistory*>(QString(), Qt::FindDirectChildrenOnly)) return *found;
    return *new RateHistory(bridge);
}

RateHistory::RateHistory(SessionBridge& bridge) : QObject(&bridge), bridge_(bridge) {
    connect(&bridge_, &SessionBridge::applicationsChanged, this, &RateHistory::record);
    record();
}

const std::deque<RatePoint>& RateHistory::find(std::int32_t application) const {
    static const std::deque<RatePoint> none;
    const auto found = rates_.find(application);
    return found == rates_.end() ? none : found->second;
}

void RateHistory::record() {
    const auto& all = bridge_.applications();
    std::erase_if(rates_, [&](const auto& known) { return !all.contains({known.first}); });

    for (const auto& [key, row] : all) {
        if (row.reported_ms == 0) continue; // It has not started yet.
        std::deque<RatePoint>& line = rates_[key.id];
        if (!line.empty() && line.back().timeMs > row.reported_ms) line.clear(); // The clock was set back.
        if (!line.empty() && line.back().timeMs == row.reported_ms) continue;

        line.push_back({row.reported_ms, row.rate});
        // Keep one point before the window, so that the line starts at the left edge.
        while (line.size() > 2 && line[1].timeMs < row.reported_ms - window_ms) line.pop_front();
    }
}

} // namespace ui
