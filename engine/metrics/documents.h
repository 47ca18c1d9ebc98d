// Alarms, settings and dashboards as editable JSON. An error names its location, as in "alarms[2].period_s: a
// whole number is expected here." Pure functions.
#pragma once

#include "api/commands/metric_commands.h"
#include "base/result.h"

namespace metrics {

/// A chart's size in the cells of a dashboard, which is `columns` cells wide.
struct ChartSize {
    static constexpr std::int32_t columns = 12, min_width = 3, min_height = 8, max_height = 30;
    std::int32_t width = 4, height = 10;
    bool operator==(const ChartSize&) const = default;
};

struct Chart {
    std::string title; ///< If empty, the metric's name is used.
    api::Selection what;
    api::Statistic statistic = api::Statistic::average;
    ChartSize size{};
    bool operator==(const Chart&) const = default;
};

struct Dashboard {
    static constexpr std::size_t max_charts = 24;
    std::string name;
    std::vector<Chart> charts;
    bool operator==(const Dashboard&) const = default;
};

base::Result<Dashboard> parse_dashboard(std::string_view text);
std::string print_dashboard(const Dashboard& dashboard);
base::Result<api::MonitoringSettings> parse_settings(std::string_view text);
std::string print_settings(const api::MonitoringSettings& settings);

/// Formats one line like a CloudWatch alarm notification, for commands and webhooks.
std::string print_alarm_state(const std::string& cluster, const api::Alarm& alarm,
                              const api::AlarmStatus& status);
/// Returns the dimensions under CloudWatch's names, such as "Broker ID" and "Topic".
std::vector<std::pair<std::string_view, std::string>> dimensions_of(const api::Series& series);

} // namespace metrics
