// CloudWatch (service "monitoring"): its metric operations. The others are in cloudwatch_alarms.cpp.
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/cloudwatch/cloudwatch_monitor.h"
#include "aws/gateway/cloudwatch/metric_source.h"
#include "aws/gateway/service.h"
#include "base/enum_names.h"
#include "metrics/catalogue.h"

#include <algorithm>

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
JsonObject run_queries(Call& call, const std::vector<MetricQuery>& queries,
                       JsonObject (*then)(Call&, const std::vector<MetricQuery>&, const QueryResults&)) {
    if (call.number("StartTime") >= call.number("EndTime"))
        throw_api_error("InvalidParameterValue",
                        "The parameter StartTime must be less than parameter EndTime.");
    evaluate_queries(queries, {}, {});
    const TimeRange range{call.number("StartTime") / 1000,
                          (std::min(call.number("EndTime"), call.now + 1) + 999) / 1000};
    read_metrics(call.gateway, metric_region(call), queries, range, 0,
                 [self = call.shared_from_this(), queries, range, then](const std::vector<Datapoints>& data) {
                     self->gateway.run(self, [&](Call& again) {
                         return with_math_errors(
                             [&] { return then(again, queries, evaluate_queries(queries, data, range)); });
                     });
                 });
    call.is_deferred = true;
    return {};
}

JsonObject statistics_response(Call& call, const std::vector<MetricQuery>& queries,
                               const QueryResults& results) {
    std::map<std::int64_t, JsonObject> by_time;
    for (std::size_t i = 0; i < queries.size(); ++i)
        for (const auto& [at, value] : results[i][0].points) by_time[at][queries[i].statistic] = value;
    const auto* known = metrics::find_metric(call.text("MetricName"));
    JsonArray all;
    for (auto& [at, point] : by_time) {
        point["Timestamp"] = call.time(at * 1000);
        point["Unit"] = known ? base::name_of_enum(metrics::unit_words, known->unit) : "Count";
        all.push_back(std::move(point));
    }
    return {{"Label", call.text("MetricName")}, {"Datapoints", all}};
}

JsonObject metric_statistics(Call& call) {
    CloudWatchMetric metric;
    call.read(metric);
    std::vector<MetricQuery> queries;
    for (const std::string& statistic : texts_at(call.in, "Statistics"))
        queries.push_back(
            {statistic, {}, {}, true, metric, statistic, static_cast<std::int32_t>(call.number("Period"))});
    return with_math_errors([&] { return run_queries(call, queries, statistics_response); });
}

JsonObject metric_data_response(Call& call, const std::vector<MetricQuery>& queries,
                                const QueryResults& results) {
    JsonArray all;
    for (std::size_t i = 0; i < queries.size(); ++i) {
        if (!queries[i].returns_data) continue;
        for (const MetricSeries& series : results[i]) {
            JsonArray times, values;
            for (const auto& [at, value] : series.points) {
                times.push_back(call.time(at * 1000));
                values.push_back(value);
            }
            if (call.text("ScanBy") != "TimestampAscending") {
                std::reverse(times.begin(), times.end());
                std::reverse(values.begin(), values.end());
            }
            all.push_back(JsonObject{{"Id", queries[i].id},
                                     {"Label", series.label},
                                     {"Timestamps", times},
                                     {"Values", values},
                                     {"StatusCode", "Complete"}});
        }
    }
    return {{"MetricDataResults", all}};
}

JsonObject metric_data(Call& call) {
    return with_math_errors([&] {
        return run_queries(call, parse_queries(array_at(call.in, "MetricDataQueries")), metric_data_response);
    });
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

JsonObject list_metrics(Call& call) {
    Call::ClusterRequests requests;
    std::vector<std::string> names;
    for (const Cluster* cluster : call.clusters())
        if (ClusterReconciler* reconciler = call.gateway.reconciler(cluster->info.arn);
            reconciler && call.text("Namespace", msk_namespace) == msk_namespace) {
            requests.emplace_back(reconciler, api::ReadLatest{monitoring_level_of(*cluster)});
            names.push_back(cluster->info.name);
        }
    return call.send_command(
        std::move(requests), [names](Call& again, const Call::ClusterResponses& responses) {
            JsonArray all;
            const auto offer = [&](const CloudWatchMetric& metric) {
                const auto fits = [&](const Json& filter) {
                    const std::string value = metric.dimension(text_at(filter.as_object(), "Name"));
                    return !value.empty() && text_at(filter.as_object(), "Value", value) == value;
                };
                if (again.text("Namespace", metric.metric_namespace) == metric.metric_namespace &&
                    again.text("MetricName", metric.name) == metric.name &&
                    std::ranges::all_of(array_at(again.in, "Dimensions"), fits))
                    all.push_back(to_json(metric));
            };
            for (std::size_t i = 0; i < responses.size(); ++i)
                if (const auto* latest = responses[i].get_if<api::LatestResponse>())
                    for (const api::Point& point : latest->points) offer(metric_of(names[i], point.series));
            for (const auto& [arn, replicator] : again.store().msk.replicators)
                offer({msk_namespace, "MessageLag", {MetricDimension{"ReplicatorName", replicator.name}}});
            for (const CloudWatchMetric& metric :
                 again.gateway.cloudwatch().history().metrics(metric_region(again)))
                offer(metric);
            again.in["MaxResults"] = 500;
            return again.page("Metrics", all);
        });
}

} // namespace

Service cloudwatch_service() {
    using enum Protocols;
    using enum Effect;
    constexpr Protocols json_or_query = aws_json | aws_query; // Older SDKs use Query. CBOR counts as JSON.
    Service service{
        "monitoring",
        "InvalidParameterValue",
        {{"GetMetricStatistics", json_or_query, reads, needs("cloudwatch:GetMetricStatistics", any_resource),
          metric_statistics},
         {"GetMetricData", json_or_query, reads, needs("cloudwatch:GetMetricData", any_resource),
          metric_data},
         {"ListMetrics", json_or_query, reads, needs("cloudwatch:ListMetrics", any_resource), list_metrics}}};
    std::ranges::move(cloudwatch_alarm_operations(), std::back_inserter(service.operations));
    return service;
}

} // namespace gateway
