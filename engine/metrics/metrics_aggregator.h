// Accumulates the brokers' samples and turns them into the points of MSK's metrics. No clock or I/O; one
// thread.
#pragma once

#include "api/commands/metric_commands.h"
#include "api/rows/group_rows.h"
#include "metrics/group_metrics.h"
#include "metrics/remote_metrics.h"

namespace metrics {

/// A count with moving average rates, like Kafka's meters.
struct Meter {
    std::int64_t count = 0, seconds = 0;
    double rate = 0;                  ///< Rate in the last sample.
    std::array<double, 3> averages{}; ///< Over 1, 5 and 15 minutes.
    void mark(std::int64_t amount, std::int32_t in_seconds);
};

/// Memory and disk usage in bytes.
struct MachineStats {
    std::int64_t resident = 0, total = 0, free = 0, available = 0, buffered = 0, cached = 0;
    std::int64_t swap_total = 0, swap_free = 0;
    std::int64_t disk_used = 0, disk_free = 0; ///< The data folder's file system.
};

/// The partitions of a topic that cannot respond to clients.
struct TopicOutage {
    std::int64_t offline = 0;     ///< Those without a reachable leader.
    std::int64_t writes_wait = 0; ///< Those whose writes with acks=all wait for an unreachable replica.
    std::int32_t broker = -1;     ///< An unreachable broker that holds one of them, or -1.
    std::string cut_az;           ///< That broker's AZ, if it is cut off.
};

/// Cluster-wide state that no single broker has.
struct ClusterSnapshot {
    bool controller_is_active = false;
    std::int64_t topics = 0, partitions = 0, offline = 0, non_preferred_leaders = 0;
    std::vector<api::BrokerRow> brokers;
    std::vector<api::GroupRow> groups;
    std::vector<std::string> cut_azs;
    std::map<std::int32_t, std::int64_t> reassigning; ///< Partitions that are being reassigned, by leader.
    /// Of the partitions that `groups` have or are assigned. Their ends stay while a partition has no leader.
    std::map<api::PartitionKey, api::LogRange> logs;
    /// Those that do not respond to clients, each with its AZ if that is cut off.
    std::map<std::int32_t, std::string> unreachable_brokers;
    std::map<std::string, TopicOutage> outages; ///< By topic.
    bool maintenance = false;                   ///< A rolling restart is in progress.
};

struct BrokerMetrics {
    using RemoteLevels = std::array<std::int64_t, remote_gauges.size()>; ///< Indexed like remote_gauges.
    struct Topic {
        Meter bytes_in, records_in, bytes_out;
        std::int64_t size = 0, replicas = 0;
        std::vector<Meter> remote_rates; ///< Indexed like remote_meters. Empty until the topic is tiered.
        RemoteLevels remote_levels{};
    };
    struct Requests {
        Meter meter;
        RequestTimes newer, older; ///< Two windows of 30 seconds.
    };

    Sample last;                           ///< The last sample, without its replicas.
    std::int32_t seconds_since_sample = 0; ///< Seconds since the last sample.
    std::array<Meter, static_cast<std::size_t>(Counter::end)> meters;
    std::map<std::string_view, Requests> requests;
    std::map<api::PartitionKey, ReplicaSample> replicas;
    std::map<std::string, Topic> topics;
    std::int64_t size = 0, leaders = 0, under_replicated = 0, at_min_isr = 0, under_min_isr = 0;
    RemoteLevels remote_levels{};

    const Meter& operator[](Counter which) const { return meters[static_cast<std::size_t>(which)]; }
    /// The fraction of the last sample's interval in which no request was handled.
    double handler_idle() const;
};

class MetricsAggregator {
public:
    void take(Sample reading);
    /// Call once per second. A broker that sent no sample gets no points.
    void tick(ClusterSnapshot snapshot, const MachineStats& machine, std::int64_t now_ms = 0);

    /// The last second's points. Per-partition points come last.
    const std::vector<api::Point>& points() const { return points_; }
    const std::map<std::int32_t, BrokerMetrics>& brokers() const { return brokers_; }
    const ClusterSnapshot& snapshot() const { return snapshot_; }
    const GroupMetrics& groups() const { return groups_; }
    const MachineStats& machine() const { return machine_; }
    /// Returns nullopt if no broker has reported that it leads the partition.
    std::optional<std::int64_t> high_watermark(const api::PartitionKey& key) const;

private:
    /// A group's consumption rate on one partition.
    struct ConsumptionRate {
        std::int64_t offset = 0;
        std::int64_t step = 0, commit_interval_s = 1; ///< Records and seconds between the last two commits.
        std::int64_t seconds_since_commit = 0;        ///< Seconds since the last commit.
    };
    /// `previous` is the last snapshot's high watermarks.
    void add_lags(const std::map<api::PartitionKey, api::LogRange>& previous);
    void add_group_progress(std::int64_t now_ms);
    void add_share_groups();

    std::map<std::int32_t, BrokerMetrics> brokers_;
    GroupMetrics groups_;
    ClusterSnapshot snapshot_;
    MachineStats machine_;
    std::map<std::pair<std::string, api::PartitionKey>, ConsumptionRate> consumption_rates_;
    std::vector<api::Point> points_;
};

} // namespace metrics
