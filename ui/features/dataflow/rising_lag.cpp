#include "ui/features/dataflow/rising_lag.h"

#include "ui/core/bridge/health.h"

namespace ui {

/// Lag swings between commits, so the lows are compared: those of the last three periods of ten seconds.
bool isLagRising(const GroupLags::Line* line) {
    constexpr std::ptrdiff_t period = 10'000 / GroupLags::interval_ms;
    if (!line || std::ssize(*line) < 3 * period) return false;

    const auto low = [&](std::ptrdiff_t ago) {
        return std::ranges::min_element(line->end() - (ago + 1) * period, line->end() - ago * period, {},
                                        &LagPoint::lag)
            ->lag;
    };
    const qint64 oldestHigh =
        std::ranges::max_element(line->end() - 3 * period, line->end() - 2 * period, {}, &LagPoint::lag)->lag;
    return low(0) > low(1) && low(1) > low(2) && low(0) > oldestHigh;
}

LagProgress lagProgress(const GroupLags::Line* line) {
    constexpr std::ptrdiff_t points = 30'000 / GroupLags::interval_ms;
    if (!line || line->empty()) return LagProgress::unknown;
    if (isLagRising(line)) return LagProgress::rising;
    if (line->back().lag == 0) return LagProgress::keepingUp;
    if (std::ssize(*line) < points) return LagProgress::unknown;

    const bool neverFell = std::ranges::is_sorted(line->end() - points, line->end(), {}, &LagPoint::lag);
    return neverFell ? LagProgress::notFalling : LagProgress::keepingUp;
}

bool isFallingBehind(SessionBridge& bridge, const api::GroupRow& group) {
    if (group.members == 0 || bridge.cluster().external)
        return isLagRising(GroupLags::of(bridge).find(group.id));

    const auto isBehind = [&group](const api::Client& it) { return it.health.group == group.id; };
    return std::ranges::any_of(Health::of(bridge).clients(), isBehind);
}

} // namespace ui
