#include "metrics/producer_history.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

namespace metrics {

void ProducerHistory::Window::add_partitions(const std::string& topic,
                                             const std::vector<std::int64_t>& counts) {
    if (counts.empty() || (partition_records.size() == max_topics && !partition_records.contains(topic)))
        return;

    std::vector<std::int64_t>& sums = partition_records[topic];
    sums.resize(std::max(sums.size(), counts.size()));
    std::transform(counts.begin(), counts.end(), sums.begin(), sums.begin(), std::plus());
}

void ProducerHistory::add(const ClientSample& sample) {
    if (sample.produce_version) acks_ = sample.weak_acks.value_or(-1);
    if (!sample.produce_version && sample.produced.empty()) return;

    is_producing_ = true;
    newer_.retriable_batches += sample.retriable_batches;
    newer_.codecs |= sample.codecs;
    newer_.latency.add(sample.produce_latency);

    for (const auto& [topic, flow] : sample.produced) {
        records_ += flow.records;
        newer_.records += flow.records;
        newer_.batches += flow.batches;
        newer_.bytes += flow.bytes;
        newer_.add_partitions(topic, flow.partition_records);
    }
}

void ProducerHistory::tick() {
    constexpr std::int32_t window_s = 15;
    if (std::exchange(is_producing_, false) && ++newer_.seconds == window_s)
        older_ = std::exchange(newer_, {});
    if (newer_.seconds + older_.seconds == 0) return;

    last_seconds_.push_back(std::exchange(records_, 0));
    if (std::ssize(last_seconds_) > window_s + 1) last_seconds_.pop_front();
}

std::optional<api::ProducerStats> ProducerHistory::stats() const {
    if (last_seconds_.empty()) return std::nullopt;

    api::ProducerStats stats{.records = newer_.records + older_.records,
                             .batches = newer_.batches + older_.batches,
                             .bytes = newer_.bytes + older_.bytes,
                             .acks = acks_,
                             .retries = newer_.retriable_batches + older_.retriable_batches};

    // The client may have begun late in its first second.
    constexpr std::int64_t min_rate_seconds = 3;
    if (const auto seconds = std::ssize(last_seconds_) - 1; seconds >= min_rate_seconds) {
        stats.record_rate = std::accumulate(last_seconds_.begin() + 1, last_seconds_.end(), 0.0) /
                            static_cast<double>(seconds);
    }

    for (int codec = 0; codec <= std::to_underlying(api::Compression::zstd); ++codec) {
        if (((newer_.codecs | older_.codecs) >> codec & 1) != 0)
            stats.compression.push_back(static_cast<api::Compression>(codec));
    }

    Window both = older_;
    both.latency.add(newer_.latency);
    for (const auto& [topic, counts] : newer_.partition_records) both.add_partitions(topic, counts);
    stats.partition_records = std::move(both.partition_records);

    // With acks=0, the client waits for nothing.
    if (both.latency.count() > 0 && acks_ != 0) {
        stats.latency_p50_us = std::llround(both.latency.percentile(0.5) / 1000);
        stats.latency_p99_us = std::llround(both.latency.percentile(0.99) / 1000);
    }
    return stats;
}

} // namespace metrics
