// Count, sum, minimum and maximum of some numbers, enough for every statistic. A value type; one thread.
#pragma once

#include "api/commands/metric_commands.h"

#include <algorithm>
#include <limits>

namespace metrics {

inline constexpr double no_value = std::numeric_limits<double>::quiet_NaN();

struct Tally {
    std::int64_t count = 0;
    double sum = 0, minimum = 0, maximum = 0;

    void add(double value) { add({1, value, value, value}); }
    void add(const Tally& other) {
        minimum = count > 0 ? std::min(minimum, other.minimum) : other.minimum;
        maximum = count > 0 ? std::max(maximum, other.maximum) : other.maximum;
        sum += other.sum;
        count += other.count;
    }
    double of(api::Statistic statistic) const {
        if (count == 0) return no_value;
        const double each[] = {sum / static_cast<double>(count), sum, minimum, maximum};
        return each[static_cast<std::size_t>(statistic)];
    }
};

} // namespace metrics
