// The metrics of an external cluster: those that follow from its polled rows, completed by those that were
// scraped from its brokers. A value that is unknown or stale has no point. No clock or I/O; one thread.
// Source: decision 0070.
#pragma once

#include "api/commands/metric_commands.h"
#include "api/rows/row_store.h"
#include "metrics/group_metrics.h"

#include <set>

namespace metrics {

/// How current the rows of an external cluster are. A broker that is down does not affect the others.
struct RowFreshness {
    /// Only the statuses of the brokers that are up. It has none until everything has been polled once.
    api::ExternalRow external;
    std::set<std::string> stale_groups; ///< Their coordinator is down.
    /// With ZooKeeper there are no controller rows. The metadata names a broker instead, or -1.
    std::int32_t controller_broker = -1;
};

class ExternalMetrics {
public:
    /// With more topics times brokers than this, a topic's series has no broker dimension.
    static constexpr std::size_t max_topic_broker_series = 1000;
    /// With more committed offsets than this, only the partitions with the largest lag have an OffsetLag.
    static constexpr std::size_t max_partition_series = 1000;

    /// Call once per second. A scraped point replaces the estimate of the same broker. The result lists the
    /// cluster, the brokers, the groups, the topics and then the partitions.
    std::vector<api::Point> tick(const api::RowStore& rows, const RowFreshness& freshness,
                                 std::vector<api::Point> scraped, std::int64_t now_ms);
    /// Whether the last tick had everything that polling can provide, including the rates from offsets.
    bool is_complete() const { return is_complete_; }
    const GroupMetrics& groups() const { return groups_; }

private:
    /// How fast a group's committed offsets on one topic advance.
    struct GroupPace {
        double committed = 0; ///< The sum of the offsets.
        std::size_t partitions = 0;
        std::int64_t changed_ms = 0;
        double step = 0;              ///< The records between the last two changes. 0 if unknown.
        std::int64_t interval_ms = 0; ///< The time between the last two changes.

        void update(double now_committed, std::size_t now_partitions, std::int64_t now_ms);
        std::optional<double> seconds_to_consume(double records, std::int64_t now_ms) const;
    };
    /// Whether every value of this kind is current and has been read at least twice, so that it has a rate.
    bool has_rates(const api::ExternalRow& external, api::DataKind kind, std::int64_t now_ms);
    void add_lags(const api::RowStore& rows, const std::set<std::string>& stale_groups, std::int64_t now_ms,
                  std::vector<api::Point>& of_groups, std::vector<api::Point>& of_partitions);

    GroupMetrics groups_;
    std::size_t last_point_count_ = 0;
    bool is_complete_ = false;
    std::map<api::DataKind, std::int64_t> first_observed_ms_;
    std::map<std::pair<std::string, std::string>, GroupPace> paces_; ///< By group and topic.
};

/// Why a metric has no value on an external cluster.
struct MissingMetric {
    enum class Cause {
        not_measured,     ///< Neither Kafka's protocol nor a known exporter provides it.
        needs_prometheus, ///< The context names no Prometheus port.
        not_exported,     ///< The brokers' Prometheus pages lack it.
        source_failed,    ///< The data that it is computed from cannot be read.
    };
    Cause cause = Cause::not_measured;
    std::string message; ///< Untranslated, with the cause and the next step.
};

/// Explains a selection that has no points. Returns nothing if no cause is known, as for a group that has no
/// offsets or a cluster that is still being polled.
std::optional<MissingMetric> explain_missing(const api::Selection& what, const api::ExternalRow& external);

/// Whether the metric has values without a Prometheus port.
bool is_polled(std::string_view metric);
/// Describes a metric as it applies to an external cluster. Untranslated.
std::string external_description(std::string_view metric);

} // namespace metrics
