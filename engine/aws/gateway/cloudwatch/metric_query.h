// The queries of GetMetricData and of alarms, and the statistics of a period. Pure; any thread. Private to
// engine/aws/gateway. Source: the CloudWatch API Reference, "MetricDataQuery".
#pragma once

#include "aws/gateway/cloudwatch/metric_math.h"
#include "aws/gateway/store/service_stores.h"
#include "aws/types/monitoring.h"

namespace gateway {

/// A metric or an expression.
struct MetricQuery {
    std::string id, label, expression;
    bool returns_data = true;
    CloudWatchMetric metric = {};
    std::string statistic = {};
    std::int32_t period_s = 0; ///< For an expression, that of the first metric unless it is given.
};

/// Throws MathError if an ID or a query is invalid.
std::vector<MetricQuery> parse_queries(const std::vector<aws::monitoring::MetricDataQuery>& given);
/// Throws MathError for a statistic other than Average, Sum, Minimum, Maximum and SampleCount.
void require_statistic(const std::string& statistic);

/// Returns the series of each query. `data` has one entry per query, or none to only validate the queries.
/// Throws MathError.
std::vector<std::vector<MetricSeries>> evaluate_queries(const std::vector<MetricQuery>& queries,
                                                        const std::vector<Datapoints>& data,
                                                        const TimeRange& range);

struct MetricSample {
    std::int64_t second = 0;
    double value = 0;
};
/// Computes the query's statistic for each period of the range that has samples. AWS publishes these metrics
/// once a minute, so Sum and SampleCount count one value per minute of the period.
Datapoints period_statistics(const std::vector<MetricSample>& samples, const MetricQuery& query,
                             const TimeRange& range);

} // namespace gateway
