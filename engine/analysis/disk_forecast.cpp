#include "analysis/disk_forecast.h"

#include "api/rows/layout.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <numeric>

namespace api {
namespace {

/// A replica grows at `rate` bytes per second for `seconds`. After that, retention keeps its size constant.
struct ReplicaGrowth {
    double seconds = 0;
    double rate = 0;
};

double retention_check_seconds(const ClusterLayout& layout) {
    std::int64_t ms = 300'000;
    const auto set = layout.broker_config.find("log.retention.check.interval.ms");
    if (set != layout.broker_config.end())
        std::from_chars(set->second.data(), set->second.data() + set->second.size(), ms);
    return static_cast<double>(ms) / 1000;
}

/// The largest size in bytes that a replica reaches on its broker; infinite if nothing limits it.
double max_replica_size(const TopicRow& topic, const PartitionRow& partition, double rate,
                        double check_seconds) {
    // Brokers delete whole segments, and only at each retention check.
    const double segment = std::min(static_cast<double>(topic.segment_bytes),
                                    rate * static_cast<double>(topic.segment_ms) / 1000);
    const double overshoot = segment + rate * check_seconds;

    // The coordinators' topics have few keys, so compaction leaves little but the active segment.
    if (topic.cleanup_policy.find("delete") == std::string::npos)
        return topic.internal ? overshoot : HUGE_VAL;

    double retained = HUGE_VAL;
    if (topic.retention_ms >= 0) retained = rate * static_cast<double>(topic.retention_ms) / 1000;
    if (topic.retention_bytes >= 0) retained = std::min(retained, static_cast<double>(topic.retention_bytes));
    double size = retained + overshoot;

    // Local retention deletes only segments that have been copied, and does not wait for the retention check.
    if (topic.remote_storage && (!partition.remote || partition.remote->store_error.empty())) {
        if (topic.local_retention_ms >= 0)
            size = std::min(size, rate * static_cast<double>(topic.local_retention_ms) / 1000 + segment);
        if (topic.local_retention_bytes >= 0)
            size = std::min(size, static_cast<double>(topic.local_retention_bytes) + segment);
    }

    return size;
}

/// Seconds until the replicas have used `free` bytes; infinite if they stop growing before that.
double seconds_to_fill(std::vector<ReplicaGrowth> replicas, double free) {
    std::ranges::sort(replicas, {}, &ReplicaGrowth::seconds);
    double rate = 0, elapsed = 0;
    for (const ReplicaGrowth& replica : replicas) rate += replica.rate;

    for (const ReplicaGrowth& replica : replicas) {
        const double growth = rate * (replica.seconds - elapsed);
        if (growth >= free) return elapsed + free / rate;

        free -= growth;
        elapsed = replica.seconds;
        rate -= replica.rate;
    }

    return HUGE_VAL;
}

} // namespace

DiskForecast forecast_disks(const RowStore& rows, const std::function<double(const PartitionRow&)>& rate_of) {
    using Outcome = DiskForecast::Outcome;
    const double check_seconds = retention_check_seconds(*rows.cluster.layout);

    std::map<std::int32_t, std::vector<ReplicaGrowth>> by_broker;
    for (const auto& [key, partition] : rows.partitions) {
        const double rate = rate_of(partition);
        if (rate <= 0) continue;
        const auto topic = rows.topics.find({key.topic});
        if (topic == rows.topics.end()) continue;

        const double room = max_replica_size(topic->second, partition, rate, check_seconds) -
                            static_cast<double>(partition.size);
        for (const std::int32_t id : partition.replicas)
            by_broker[id].push_back({std::max(0.0, room) / rate, rate});
    }

    double soonest = HUGE_VAL;
    for (const auto& [key, broker] : rows.brokers) {
        if (broker.disk == DiskState::full || broker.volume_full) return {Outcome::full};
        if (broker.disk_size <= 0) continue;

        const auto free = static_cast<double>(broker.disk_size - broker.disk_used);
        if (free <= 0) return {Outcome::full};
        if (const auto growing = by_broker.find(key.id); growing != by_broker.end())
            soonest = std::min(soonest, seconds_to_fill(growing->second, free));
    }

    if (std::isfinite(soonest)) return {Outcome::fills, soonest};
    return {by_broker.empty() ? Outcome::idle : Outcome::limited_by_retention};
}

void DiskForecaster::Mean::add(double value, double seconds) {
    const double share = -std::expm1(-seconds / horizon_s);
    sum += share * (value - sum);
    weight += share * (1 - weight);
}

void DiskForecaster::TrimmedMean::add(double value, double seconds) {
    constexpr double period_s = 30;
    constexpr std::size_t max_periods = 10;

    double left = std::min(seconds, period_s * (max_periods + 1));
    while (open_seconds + left >= period_s) {
        const double taken = period_s - open_seconds;
        periods.push_back((open_sum + value * taken) / period_s);
        if (periods.size() > max_periods) periods.erase(periods.begin());

        left -= taken;
        open_sum = open_seconds = 0;
    }

    open_sum += value * left;
    open_seconds += left;
}

double DiskForecaster::TrimmedMean::mean() const {
    constexpr std::ptrdiff_t omitted = 2;
    const std::ptrdiff_t kept = std::ssize(periods) - omitted;
    if (kept <= 0) return 0;

    std::vector<double> sorted = periods;
    std::ranges::sort(sorted);
    return std::accumulate(sorted.begin(), sorted.begin() + kept, 0.0) / static_cast<double>(kept);
}

void DiskForecaster::sample(const PartitionRow& row, std::int64_t now_ms) {
    constexpr std::int64_t max_pause_ms = 60'000;
    auto found = rates_.find(row.key);
    if (found == rates_.end() && row.bytes_in_rate <= 0) return;
    if (found == rates_.end()) found = rates_.emplace(row.key, WriteRate{0, now_ms, now_ms}).first;

    WriteRate& rate = found->second;
    // A row is reported only when it changes, so its last rate has held until now.
    const double seconds = static_cast<double>(std::max<std::int64_t>(0, now_ms - rate.sampled_ms)) / 1000;
    rate.recent.add(rate.latest, seconds);
    rate.steady.add(rate.latest, seconds);

    if (rate.latest > 0) rate.written_ms = now_ms;
    if (now_ms - rate.written_ms > max_pause_ms) {
        if (row.bytes_in_rate <= 0) return void(rates_.erase(found));
        rate = {.written_ms = now_ms};
    }

    rate.latest = row.bytes_in_rate;
    rate.sampled_ms = now_ms;
}

void DiskForecaster::sample(const RowStore& rows, const std::vector<PartitionKey>& keys,
                            std::int64_t now_ms) {
    for (const PartitionKey& key : keys) {
        if (const auto row = rows.partitions.find(key); row != rows.partitions.end())
            sample(row->second, now_ms);
        else
            rates_.erase(key);
    }
}

DiskForecast DiskForecaster::forecast(const RowStore& rows, std::int64_t now_ms) {
    std::erase_if(rates_, [&](const auto& entry) { return !rows.partitions.contains(entry.first); });
    for (const auto& [key, row] : rows.partitions) sample(row, now_ms);

    const auto forecast_with = [&](auto rate_of) {
        return forecast_disks(rows, [&](const PartitionRow& row) {
            const auto found = rates_.find(row.key);
            return found == rates_.end() ? 0.0 : rate_of(found->second);
        });
    };

    const DiskForecast soon = forecast_with([](const WriteRate& rate) {
        return rate.recent.weight > 0 ? rate.recent.sum / rate.recent.weight : rate.latest;
    });
    const bool is_urgent = soon.outcome == DiskForecast::Outcome::fills && soon.seconds < 3600;
    if (is_urgent) return soon;

    const DiskForecast steady = forecast_with([](const WriteRate& rate) { return rate.steady.mean(); });
    return steady.outcome < soon.outcome ? DiskForecast{DiskForecast::Outcome::measuring} : steady;
}

} // namespace api
