// CloudWatch's metric math: expressions over time series, as in GetMetricData and in alarms. Pure; any
// thread. The expressions are untrusted, so their depth and the work that they cause are limited. Private to
// engine/aws/gateway. Source: the CloudWatch User Guide, "Using math expressions with CloudWatch metrics".
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace gateway {

/// Values by the epoch second at which their period starts.
using Datapoints = std::map<std::int64_t, double>;

/// The times from `start_s` up to but excluding `end_s`, in epoch seconds.
struct TimeRange {
    static constexpr std::int64_t max_periods = 1500;
    std::int64_t start_s = 0, end_s = 0;
    std::int64_t origin_s = 0; ///< A time at which a period starts. Not after `start_s`.

    std::int64_t period_start(std::int64_t second, std::int32_t period_s) const {
        return second - (second - origin_s) % period_s;
    }
    /// The start of the first period. Older periods beyond `max_periods` are left out.
    std::int64_t first_period(std::int32_t period_s) const;
};

struct MetricSeries {
    std::string label;
    std::int32_t period_s = 60;
    Datapoints points = {};
};

/// A metric with its data, or an expression.
struct MathQuery {
    std::string id;
    std::string expression;   ///< Empty for a metric.
    MetricSeries series = {}; ///< For an expression, only the label and the period are used.
};

struct MathError {
    std::string message;
    bool is_unsupported = false; ///< The expression is valid on AWS, but uses a function that Riparium lacks.
};

/// Returns the series of each query, in their order. An expression can give any number of series. Throws
/// MathError. Errors of syntax and type do not depend on the data, so a call without data validates.
std::vector<std::vector<MetricSeries>> evaluate_math(const std::vector<MathQuery>& queries,
                                                     const TimeRange& range);

} // namespace gateway
