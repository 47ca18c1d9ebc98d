#include "metrics/histogram.h"

#include <cmath>

namespace metrics {

void Histogram::make_room(std::size_t doubling) {
    if (doubling >= counts_.size()) counts_.resize(doubling + 1);
    counts_[doubling].resize(steps);
}

double Histogram::middle(std::size_t doubling, std::size_t step) {
    if (doubling == 0) return static_cast<double>(step);
    return std::ldexp(static_cast<double>(steps + step) + 0.5, static_cast<int>(doubling) - 1) - 0.5;
}

void Histogram::add(const Histogram& other) {
    for (std::size_t doubling = 0; doubling < other.counts_.size(); ++doubling) {
        if (other.counts_[doubling].empty()) continue;
        make_room(doubling);
        for (std::size_t step = 0; step < steps; ++step)
            counts_[doubling][step] += other.counts_[doubling][step];
    }
    count_ += other.count_;
    sum_ += other.sum_;
}

double Histogram::deviation() const {
    double squares = 0;
    for (std::size_t doubling = 0; doubling < counts_.size(); ++doubling) {
        for (std::size_t step = 0; step < counts_[doubling].size(); ++step) {
            if (const auto count = counts_[doubling][step])
                squares += count * std::pow(middle(doubling, step) - mean(), 2);
        }
    }
    return count_ > 1 ? std::sqrt(squares / static_cast<double>(count_ - 1)) : 0;
}

double Histogram::percentile(double quantile) const {
    auto left = std::max<std::int64_t>(
        1, static_cast<std::int64_t>(std::ceil(quantile * static_cast<double>(count_))));
    for (std::size_t doubling = 0; doubling < counts_.size(); ++doubling) {
        for (std::size_t step = 0; step < counts_[doubling].size(); ++step)
            if ((left -= counts_[doubling][step]) <= 0) return middle(doubling, step);
    }
    return 0;
}

} // namespace metrics
