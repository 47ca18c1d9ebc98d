#include "session/local/overload_detector.h"

#include <algorithm>
#include <utility>

namespace local {
namespace {

// Two thresholds keep the report from flickering.
constexpr std::int32_t overload_begins_percent = 30;
constexpr std::int32_t overload_ends_percent = 10;

} // namespace

std::int32_t OverloadDetector::sample(base::Instant now, base::Duration stalled) {
    const base::Duration lost = stalled - std::exchange(stalled_, stalled);
    const auto previous = std::exchange(sampled_at_, now);
    if (previous && now > *previous) {
        std::shift_left(stall_percentages_.begin(), stall_percentages_.end(), 1);
        stall_percentages_.back() =
            static_cast<std::int32_t>(std::min<std::int64_t>(100 * lost / (now - *previous), 100));
    }

    auto sorted = stall_percentages_;
    std::ranges::sort(sorted);
    const std::int32_t median = sorted[sorted.size() / 2];

    overloaded_ = median >= (overloaded_ ? overload_ends_percent : overload_begins_percent);
    return overloaded_ ? median / 10 * 10 : 0;
}

} // namespace local
