#pragma once
// The recent values of a sum of offsets that advances in steps, such as a consumer's commits. Times are
// milliseconds on one clock. A value; any thread.

#include <cstdint>
#include <optional>
#include <vector>

namespace api {

class OffsetHistory {
public:
    struct Sample {
        std::int64_t time_ms = 0;
        double offsets = 0; ///< Their sum, which clients could make overflow an integer.
    };

    struct Rate {
        double per_second = 0;
        std::int64_t span_ms = 0; ///< The time that it was measured over.
    };

    /// A sum that falls, or that has another number of `terms`, starts the history again.
    void add(std::size_t terms, Sample now);

    /// Measures from one step to another over about the last `window_ms`, so that a steady consumer has a
    /// steady rate. Unset until there are two steps.
    std::optional<Rate> rate(std::int64_t window_ms, std::int64_t now_ms) const;
    /// The shorter of the last two times between steps, because a single pause is no habit. Unset until there
    /// are two steps.
    std::optional<std::int64_t> interval_ms() const;
    double growth_since(std::int64_t time_ms) const;

    /// When the offsets were first seen, which is not when they were reached.
    const Sample& first() const { return first_; }
    const Sample& last() const { return steps_.empty() ? first_ : steps_.back(); }

private:
    std::optional<std::size_t> terms_;
    Sample first_;
    std::vector<Sample> steps_; ///< Oldest first. Older ones are thinned out.
};

} // namespace api
