#include "profile/time_buckets.h"

#include <algorithm>
#include <numeric>

namespace profile {
namespace {

constexpr std::int64_t max_histogram_bars = 150;
constexpr std::size_t max_counted_series = 4096;
/// With the last step, all valid times fit.
constexpr std::int64_t histogram_steps_ms[] = {1,
                                               5,
                                               10,
                                               50,
                                               100,
                                               500,
                                               second_ms,
                                               5 * second_ms,
                                               10 * second_ms,
                                               30 * second_ms,
                                               minute_ms,
                                               5 * minute_ms,
                                               10 * minute_ms,
                                               30 * minute_ms,
                                               hour_ms,
                                               2 * hour_ms,
                                               6 * hour_ms,
                                               12 * hour_ms,
                                               day_ms,
                                               7 * day_ms,
                                               28 * day_ms,
                                               364 * day_ms,
                                               3640 * day_ms,
                                               36400 * day_ms};

} // namespace

void TimeBuckets::widen_step() {
    ++step_;
    for (const auto& [from_ms, bucket] : std::exchange(buckets_, {})) {
        const TimeSpan span = zone_.step_at(std::max<std::int64_t>(0, from_ms), histogram_steps_ms[step_]);
        Bucket& merged = buckets_[span.from_ms];
        merged.to_ms = span.to_ms;
        merged.count += bucket.count;

        merged.by_series.resize(std::max(merged.by_series.size(), bucket.by_series.size()));
        for (std::size_t i = 0; i < bucket.by_series.size(); ++i) merged.by_series[i] += bucket.by_series[i];
    }
}

TimeBuckets::Buckets::iterator TimeBuckets::bucket_at(std::int64_t ms) {
    if (const auto next = buckets_.upper_bound(ms);
        next != buckets_.begin() && ms < std::prev(next)->second.to_ms)
        return std::prev(next);

    const auto is_too_fine = [&] {
        const std::int64_t from_ms = std::min(ms, buckets_.begin()->first);
        const std::int64_t to_ms = std::max(ms, buckets_.rbegin()->first);
        return (to_ms - from_ms) / histogram_steps_ms[step_] >= max_histogram_bars;
    };
    while (!buckets_.empty() && is_too_fine()) widen_step();

    const TimeSpan span = zone_.step_at(ms, histogram_steps_ms[step_]);
    return buckets_.try_emplace(span.from_ms, Bucket{.to_ms = span.to_ms}).first;
}

void TimeBuckets::add(std::int64_t ms, TypedText series) {
    if (last_used_ == buckets_.end() || ms < last_used_->first || ms >= last_used_->second.to_ms)
        last_used_ = bucket_at(ms);
    Bucket& bucket = last_used_->second;
    ++bucket.count;
    if (series.type == ValueType::missing) return;

    const std::uint64_t hash = hash_of(series);
    auto found = series_index_.find(hash);
    if (found == series_index_.end()) {
        if (series_.size() >= max_counted_series) return;

        const std::string_view shown = shown_part(series.text);
        found = series_index_.emplace(hash, series_.size()).first;
        series_.push_back({{series.type, std::string(shown), shown.size() < series.text.size()}});
    }

    const std::size_t index = found->second;
    if (bucket.by_series.size() <= index) bucket.by_series.resize(index + 1);
    ++bucket.by_series[index];
    ++series_[index].count;
}

Histogram TimeBuckets::histogram() const {
    Histogram result;
    if (buckets_.empty()) return result;

    std::vector<std::size_t> shown(series_.size());
    std::ranges::iota(shown, std::size_t{0});
    std::ranges::sort(shown, [this](std::size_t a, std::size_t b) {
        if (series_[a].count != series_[b].count) return series_[a].count > series_[b].count;
        return compare_values(series_[a].value.view(), series_[b].value.view()) < 0;
    });
    shown.resize(std::min(shown.size(), Histogram::max_series));
    for (const std::size_t index : shown) result.series.push_back({series_[index].value});

    const auto add_bar = [&](std::int64_t from_ms, const Bucket& bucket) {
        result.bars.push_back({from_ms, bucket.to_ms});
        result.counts.push_back(bucket.count);
        for (std::size_t i = 0; i < shown.size(); ++i) {
            result.series[i].counts.push_back(shown[i] < bucket.by_series.size() ? bucket.by_series[shown[i]]
                                                                                 : 0);
        }
    };

    for (const auto& [from_ms, bucket] : buckets_) {
        while (!result.bars.empty() && result.bars.back().to_ms < from_ms) {
            const std::int64_t gap_ms = result.bars.back().to_ms;
            add_bar(gap_ms,
                    {.to_ms = std::min(from_ms, zone_.step_at(gap_ms, histogram_steps_ms[step_]).to_ms)});
        }
        add_bar(from_ms, bucket);
    }
    return result;
}

} // namespace profile
