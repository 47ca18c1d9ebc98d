#include "analysis/offset_history.h"

#include <algorithm>

namespace api {

void OffsetHistory::add(std::size_t terms, Sample now) {
    if (terms != terms_ || now.offsets < last().offsets || now.time_ms < last().time_ms) {
        terms_ = terms;
        first_ = now;
        steps_.clear();
        return;
    }
    if (now.offsets == last().offsets) return;

    constexpr std::size_t max_steps = 128;
    if (steps_.size() == max_steps) {
        // Dropping the step with the closest neighbors, relative to its age, keeps every window accurate.
        const auto gap = [&](std::size_t i) {
            return static_cast<double>(steps_[i + 1].time_ms - steps_[i - 1].time_ms) /
                   static_cast<double>(now.time_ms - steps_[i].time_ms + 1);
        };

        std::size_t densest = 1;
        for (std::size_t i = 2; i + 1 < steps_.size(); ++i)
            if (gap(i) < gap(densest)) densest = i;
        steps_.erase(steps_.begin() + static_cast<std::ptrdiff_t>(densest));
    }
    steps_.push_back(now);
}

std::optional<std::int64_t> OffsetHistory::interval_ms() const {
    if (steps_.size() < 2) return std::nullopt;

    const auto last = steps_.end() - 1;
    const std::int64_t latest_ms = last->time_ms - last[-1].time_ms;
    return steps_.size() == 2 ? latest_ms : std::min(latest_ms, last[-1].time_ms - last[-2].time_ms);
}

std::optional<OffsetHistory::Rate> OffsetHistory::rate(std::int64_t window_ms, std::int64_t now_ms) const {
    if (steps_.size() < 2) return std::nullopt;

    // Silence counts only when a step is overdue. Two steps do not establish a long interval.
    const std::int64_t usual_ms = steps_.size() > 2 ? *interval_ms() : std::min(*interval_ms(), window_ms);
    const std::int64_t silence_ms = now_ms - last().time_ms;
    const std::int64_t idle_ms = std::max(window_ms, 2 * usual_ms);
    if (silence_ms > idle_ms) return Rate{.span_ms = silence_ms};
    // It is not known when the work for the first step after a pause began.
    if (last().time_ms - steps_.end()[-2].time_ms > idle_ms) return std::nullopt;

    const auto from =
        std::ranges::lower_bound(steps_.begin(), steps_.end() - 2, now_ms - window_ms, {}, &Sample::time_ms);
    const std::int64_t span_ms = std::max(last().time_ms, now_ms - usual_ms) - from->time_ms;
    const double seconds = static_cast<double>(std::max<std::int64_t>(span_ms, 1000)) / 1000;
    return Rate{(last().offsets - from->offsets) / seconds, span_ms};
}

double OffsetHistory::growth_since(std::int64_t time_ms) const {
    const auto later = std::ranges::upper_bound(steps_, time_ms, {}, &Sample::time_ms);
    return last().offsets - (later == steps_.begin() ? first_ : later[-1]).offsets;
}

} // namespace api
