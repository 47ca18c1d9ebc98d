// CloudWatch (service "monitoring"): its metric operations. The others are in cloudwatch_alarms.cpp.
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/cloudwatch/cloudwatch_monitor.h"
#include "aws/gateway/cloudwatch/metric_source.h"
#include "aws/gateway/service.h"
#include "base/enum_names.h"
#include "metrics/catalogue.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <fmt/format.h>

namespace gateway {
namespace {

using QueryResults = std::vector<std::vector<MetricSeries>>;

/// The owner sees all regions.
std::string metric_region(const Call& call) {
    return call.by_owner ? std::string() : call.region;
}

/// Calls `step`, and throws its MathError as AWS's error.
JsonObject with_math_errors(const std::function<JsonObject()>& step) {
    try {
        return step();
    } catch (const MathError& error) {
        throw_api_error("ValidationError", error.message);
    }
}

/// Reads and evaluates the queries, and defers the response, which `then` builds. Throws MathError.
JsonObject run_queries(Call& call, const auto& in, const std::vector<MetricQuery>& queries, auto then) {
    if (in.start_time.ms >= in.end_time.ms) {
        throw_api_error("InvalidParameterValue",
                        "The parameter StartTime must be less than parameter EndTime.");
    }
    evaluate_queries(queries, {}, {});

    const TimeRange range{in.start_time.ms / 1000, (std::min(in.end_time.ms, call.now + 1) + 999) / 1000};
    read_metrics(
        call.gateway, metric_region(call), queries, range, 0,
        [self = call.shared_from_this(), in, queries, range, then](const std::vector<Datapoints>& data) {
            self->gateway.run(self, [&](Call& again) {
                return with_math_errors(
                    [&] { return again.encode(then(in, queries, evaluate_queries(queries, data, range))); });
            });
        });

    call.is_deferred = true;
    return {};
}

bool has_too_many_periods(const auto& in, std::int64_t period_s) {
    return (in.end_time.ms - in.start_time.ms) / 1000 > TimeRange::max_periods * period_s;
}

aws::monitoring::GetMetricStatistics::Response
statistics_response(const aws::monitoring::GetMetricStatistics& in, const std::vector<MetricQuery>& queries,
                    const QueryResults& results) {
    using aws::monitoring::Datapoint;
    const std::map<std::string, aws::Member<double> Datapoint::*> statistics{
        {"SampleCount", &Datapoint::sample_count},
        {"Average", &Datapoint::average},
        {"Sum", &Datapoint::sum},
        {"Minimum", &Datapoint::minimum},
        {"Maximum", &Datapoint::maximum}};

    std::map<std::int64_t, Datapoint> by_time;
    for (std::size_t i = 0; i < queries.size(); ++i) {
        for (const auto& [at, value] : results[i][0].points)
            by_time[at].*statistics.at(queries[i].statistic) = value;
    }

    const auto* known = metrics::find_metric(in.metric_name);
    std::vector<Datapoint> all;
    for (auto& [at, point] : by_time) {
        point.timestamp = at * 1000;
        if (!CustomMetrics::is_custom(in.namespace_))
            point.unit = known ? base::name_of_enum(metrics::unit_words, known->unit) : "Count";
        all.push_back(std::move(point));
    }
    return {.label = in.metric_name, .datapoints = all};
}

JsonObject metric_statistics(Call& call, const aws::monitoring::GetMetricStatistics& in) {
    if (has_too_many_periods(in, static_cast<std::int32_t>(in.period))) {
        throw_api_error("InvalidParameterCombination",
                        "The request exceeds the limit of " + std::to_string(TimeRange::max_periods) +
                            " datapoints. Increase Period, or shorten the time range.");
    }

    CloudWatchMetric metric;
    call.read(metric);
    std::vector<MetricQuery> queries;
    for (const std::string& statistic : in.statistics)
        queries.push_back({statistic, {}, {}, true, metric, statistic, static_cast<std::int32_t>(in.period)});
    return with_math_errors([&] { return run_queries(call, in, queries, statistics_response); });
}

aws::monitoring::GetMetricData::Response metric_data_response(const aws::monitoring::GetMetricData& in,
                                                              const std::vector<MetricQuery>& queries,
                                                              const QueryResults& results) {
    const bool is_partial = std::ranges::any_of(
        queries, [&](const MetricQuery& query) { return has_too_many_periods(in, query.period_s); });

    std::vector<aws::monitoring::MetricDataResult> all;
    for (std::size_t i = 0; i < queries.size(); ++i) {
        if (!queries[i].returns_data) continue;
        for (const MetricSeries& series : results[i]) {
            aws::monitoring::MetricDataResult result{.id = queries[i].id,
                                                     .label = series.label,
                                                     .status_code = is_partial ? "PartialData" : "Complete"};
            auto& times = result.timestamps.edit();
            auto& values = result.values.edit();
            for (const auto& [at, value] : series.points) {
                times.emplace_back(at * 1000);
                values.push_back(value);
            }

            if (*in.scan_by != "TimestampAscending") {
                std::reverse(times.begin(), times.end());
                std::reverse(values.begin(), values.end());
            }
            all.push_back(std::move(result));
        }
    }

    return {.metric_data_results = all};
}

JsonObject metric_data(Call& call, const aws::monitoring::GetMetricData& in) {
    return with_math_errors(
        [&] { return run_queries(call, in, parse_queries(in.metric_data_queries), metric_data_response); });
}

CloudWatchMetric metric_of(const std::string& cluster, const api::Series& series) {
    CloudWatchMetric metric{msk_namespace, series.metric, {}};
    const auto add = [&](const char* name, const std::string& value) {
        if (!value.empty()) metric.dimensions.push_back({name, value});
    };

    add("Cluster Name", cluster);
    add("Broker ID", series.broker > 0 ? std::to_string(series.broker) : "");
    add("Consumer Group", series.group);
    add("Topic", series.topic);
    add("Partition", series.partition >= 0 ? std::to_string(series.partition) : "");
    add("Client Authentication", series.authentication);
    return metric;
}

JsonObject list_metrics(Call& call, const aws::monitoring::ListMetrics& in) {
    Call::ClusterRequests requests;
    std::vector<std::string> names;
    for (const Cluster* cluster : call.clusters()) {
        if (ClusterReconciler* reconciler = call.gateway.reconciler(cluster->info.arn);
            reconciler && in.namespace_.value_or(msk_namespace) == msk_namespace) {
            requests.emplace_back(reconciler, api::ReadLatest{monitoring_level_of(*cluster)});
            names.push_back(cluster->info.name);
        }
    }

    return call.send_command(
        std::move(requests), [in, names](Call& again, const Call::ClusterResponses& responses) {
            JsonArray all;
            const auto offer = [&](const CloudWatchMetric& metric) {
                const auto fits = [&](const aws::monitoring::DimensionFilter& filter) {
                    const std::string value = metric.dimension(*filter.name);
                    return !value.empty() && filter.value.value_or(value) == value;
                };
                if (in.namespace_.value_or(metric.metric_namespace) == metric.metric_namespace &&
                    in.metric_name.value_or(metric.name) == metric.name &&
                    std::ranges::all_of(*in.dimensions, fits))
                    all.push_back(to_json(metric));
            };

            for (std::size_t i = 0; i < responses.size(); ++i) {
                if (const auto* latest = responses[i].get_if<api::LatestResponse>())
                    for (const api::Point& point : latest->points) offer(metric_of(names[i], point.series));
            }
            for (const auto& [arn, replicator] : again.store().msk.replicators)
                offer({msk_namespace, "MessageLag", {MetricDimension{"ReplicatorName", replicator.name}}});
            for (const CloudWatchMetric& metric :
                 again.gateway.cloudwatch().history().metrics(metric_region(again)))
                offer(metric);
            for (const CloudWatchMetric& metric :
                 again.gateway.cloudwatch().custom_metrics().metrics(metric_region(again)))
                offer(metric);

            again.in["MaxResults"] = 500;
            return again.page("Metrics", all);
        });
}

CustomMetrics::StatisticSet published_values(const aws::monitoring::MetricDatum& datum) {
    if (datum.counts.is_set() && datum.counts->size() != datum.values->size())
        throw_api_error("InvalidParameterValue", "Values and Counts must have the same size.");

    CustomMetrics::StatisticSet total;
    if (datum.value.is_set()) total.add({1, *datum.value, *datum.value, *datum.value});
    if (const auto& given = datum.statistic_values; given.is_set())
        total.add({*given->sample_count, *given->sum, *given->minimum, *given->maximum});
    for (std::size_t i = 0; i < datum.values->size(); ++i) {
        const double value = datum.values->at(i);
        const double count = datum.counts.is_set() ? datum.counts->at(i) : 1;
        if (count > 0) total.add({count, value * count, value, value});
    }

    constexpr double max_magnitude = 0x1p360;
    const auto is_in_range = [](double value) { return std::abs(value) <= max_magnitude; };
    if (total.count <= 0 ||
        !std::ranges::all_of(std::array{total.count, total.sum, total.minimum, total.maximum}, is_in_range)) {
        throw_api_error("InvalidParameterValue",
                        "Each datum needs a Value, Values or StatisticValues between -2^360 and 2^360.");
    }
    return total;
}

void put_metric_data(Call& call, const aws::monitoring::PutMetricData& in) {
    constexpr base::TimestampMs max_future_ms = 2 * 3'600'000;
    if (!CustomMetrics::is_custom(in.namespace_))
        throw_api_error("InvalidParameterValue", "A namespace that begins with AWS/ is reserved.");

    // Validate first, so that a rejected request publishes nothing.
    for (const aws::monitoring::MetricDatum& datum : in.metric_data) {
        published_values(datum);
        if (datum.timestamp->ms > call.now + max_future_ms)
            throw_api_error("InvalidParameterValue", "A Timestamp can be at most two hours in the future.");
    }

    for (const aws::monitoring::MetricDatum& datum : in.metric_data) {
        CloudWatchMetric metric{in.namespace_, *datum.metric_name, {}};
        for (const auto& dimension : *datum.dimensions)
            metric.dimensions.push_back({*dimension.name, *dimension.value});

        const std::int64_t second = (datum.timestamp.is_set() ? datum.timestamp->ms : call.now) / 1000;
        if (second < call.now / 1000 - MetricHistory::retention_s) {
            call.add_note("Values that are older than three hours are discarded.");
        } else if (!call.gateway.cloudwatch().custom_metrics().add(call.region, metric, second,
                                                                   published_values(datum))) {
            call.add_note(fmt::format("The account has {} custom metrics, so further ones are discarded.",
                                      CustomMetrics::max_series));
        }
    }
}

} // namespace

Service cloudwatch_service() {
    using enum Effect;
    Service service{"monitoring",
                    "InvalidParameterValue",
                    {{reads, needs("cloudwatch:GetMetricStatistics", any_resource), metric_statistics},
                     {reads, needs("cloudwatch:GetMetricData", any_resource), metric_data},
                     {reads, needs("cloudwatch:PutMetricData", any_resource), put_metric_data},
                     {reads, needs("cloudwatch:ListMetrics", any_resource), list_metrics}}};
    std::ranges::move(cloudwatch_alarm_operations(), std::back_inserter(service.operations));
    return service;
}

} // namespace gateway
