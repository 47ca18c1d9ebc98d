// A histogram with logarithmic buckets, whose percentiles are accurate to 0.8 %. It allocates only the powers
// of two that occur. A value type; one thread. Source: HdrHistogram's layout.
#pragma once

#include <algorithm>
#include <bit>
#include <cstdint>
#include <vector>

namespace metrics {

class Histogram {
public:
    /// Negative numbers count as 0.
    void add(std::int64_t number) {
        const auto value = static_cast<std::uint64_t>(std::max<std::int64_t>(number, 0));
        const auto doubling = static_cast<std::size_t>(std::bit_width(value >> step_bits));
        if (doubling >= counts_.size() || counts_[doubling].empty()) make_room(doubling);
        ++counts_[doubling][(value >> (doubling - (doubling > 0))) % steps];
        ++count_;
        sum_ += static_cast<double>(value);
    }
    void add(const Histogram& other);

    std::int64_t count() const { return count_; }
    /// The statistics are 0 while the histogram is empty.
    double mean() const { return count_ > 0 ? sum_ / static_cast<double>(count_) : 0; }
    double deviation() const;
    /// `quantile` is 0 for the minimum, 0.99 for p99 and 1 for the maximum.
    double percentile(double quantile) const;

private:
    static constexpr unsigned step_bits = 6;
    static constexpr std::size_t steps = 1U << step_bits;
    static double middle(std::size_t doubling, std::size_t step);
    void make_room(std::size_t doubling);

    std::vector<std::vector<std::uint32_t>> counts_;
    std::int64_t count_ = 0;
    double sum_ = 0;
};

} // namespace metrics
