#pragma once
// Predicts when the first broker's disk becomes full, from the average produce rate of each partition and the
// retention of its topic. No I/O; one thread. Source: Kafka's topic configs retention.ms, retention.bytes,
// segment.bytes and segment.ms.

#include "api/rows/row_store.h"

#include <functional>

namespace api {

struct DiskForecast {
    /// From best to worst.
    enum class Outcome {
        idle,                 ///< Nothing is being written.
        measuring,            ///< The writes are too recent to tell a burst from a lasting load.
        limited_by_retention, ///< Retention stops the growth before any disk is full.
        fills,                ///< A disk becomes full after `seconds`.
        full,                 ///< A disk is full now.
    };
    Outcome outcome = Outcome::idle;
    double seconds = 0;
};

/// Assumes that the rates stay as they are. Compaction of user topics is not predicted, because it depends on
/// the keys, so the forecast for a compacted topic is the earliest possible time.
/// `rate_of` returns the bytes per second of a partition. By default that is the rate in its row.
DiskForecast
forecast_disks(const RowStore& rows,
               const std::function<double(const PartitionRow&)>& rate_of = &PartitionRow::bytes_in_rate);

/// Forecasts from averaged rates. A row's rate covers one second, so it swings with every batch, and a
/// forecast of months would swing by months. Times are milliseconds on one clock.
class DiskForecaster {
public:
    /// Call it with the partitions that have changed, or are gone.
    void sample(const RowStore& rows, const std::vector<PartitionKey>& keys, std::int64_t now_ms);
    /// Uses the rates of the last five minutes without their busiest minute, so that a burst is not
    /// extrapolated over days. If the rates of the last ten seconds fill a disk within an hour, it uses
    /// those. A partition counts from 90 seconds after its first write until it has had none for a minute.
    DiskForecast forecast(const RowStore& rows, std::int64_t now_ms);

private:
    /// An exponentially weighted mean over time, without a bias toward zero at its start.
    struct Mean {
        double horizon_s = 0, sum = 0, weight = 0;
        void add(double value, double seconds);
    };
    /// A mean over the last ten periods of 30 seconds. It omits the busiest two, because a burst can fall
    /// into two periods.
    struct TrimmedMean {
        std::vector<double> periods; ///< The mean of each complete period, oldest first.
        double open_sum = 0, open_seconds = 0;
        void add(double value, double seconds);
        double mean() const; ///< 0 until there are three periods.
    };
    struct WriteRate {
        double latest = 0;
        std::int64_t sampled_ms = 0, written_ms = 0;
        Mean recent{10};
        TrimmedMean steady{};
    };
    void sample(const PartitionRow& row, std::int64_t now_ms);

    std::map<PartitionKey, WriteRate> rates_;
};

} // namespace api
