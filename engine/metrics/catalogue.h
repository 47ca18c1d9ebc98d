// Amazon MSK's CloudWatch metrics with their local meaning, and the names of the related enums. Constant; any
// thread. Source: the MSK Developer Guide, "Amazon MSK metrics for monitoring with CloudWatch".
#pragma once

#include "api/commands/metric_commands.h"

#include <array>
#include <span>

namespace metrics {

enum class Unit { count, per_second, bytes, bytes_per_second, percent, share, milliseconds, seconds };
/// The entity that a metric describes. `group` is a group on one topic.
enum class Subject { cluster, broker, broker_and_topic, group, partition, whole_group };
/// How several series are aggregated into one.
enum class Aggregation { sum, largest, smallest };

struct Metric {
    std::string_view name;
    api::MetricLevel level;
    Subject subject;
    Unit unit;
    std::string_view about; ///< An untranslated description, like Kafka's config documentation.
    bool is_local = true;   ///< If false, it has no local values and `about` explains why.

    Aggregation fold() const;
    /// The default dimension to group by.
    api::Dimension default_dimension() const;
    bool has(api::Dimension dimension) const;
    /// The lowest monitoring level at which MSK publishes it.
    api::MetricLevel min_monitoring_level(bool topic) const;
};

std::span<const Metric> catalogue();
/// Returns null for an unknown name.
const Metric* find_metric(std::string_view name);

/// Returns why the selection is invalid, or an empty string.
std::string problem_of(const api::Selection& what);
/// Returns the aggregate series of `what` that `series` contributes to, or nullopt if it is not selected.
std::optional<api::Series> aggregate_series_of(const Metric& metric, const api::Selection& what,
                                               const api::Series& series);
/// NaN means no value and is ignored.
double fold(Aggregation how, double a, double b);
/// Larger for a series whose worst value is worse. NaN if it has no values.
double series_rank(const Metric& metric, const std::vector<double>& values);

// The name tables below are indexed by enum value.
inline constexpr std::array<std::string_view, 5> log_level_names{
    "DEFAULT", "PER_BROKER", "PER_TOPIC_PER_BROKER", "PER_TOPIC_PER_PARTITION", "ALL"};
inline constexpr std::array<std::string_view, 8> unit_words{
    "Count", "Count/Second", "Bytes", "Bytes/Second", "Percent", "None", "Milliseconds", "Seconds"};
inline constexpr std::array<std::string_view, 4> statistic_words{"Average", "Sum", "Minimum", "Maximum"};
inline constexpr std::array<std::string_view, 5> dimension_words{"none", "broker", "topic", "group",
                                                                 "partition"};
inline constexpr std::array<std::string_view, 4> comparison_words{">", ">=", "<", "<="};
inline constexpr std::array<std::string_view, 4> missing_data_words{"missing", "ignore", "breaching",
                                                                    "notBreaching"};
inline constexpr std::array<std::string_view, 3> state_words{"INSUFFICIENT_DATA", "OK", "ALARM"};

} // namespace metrics
