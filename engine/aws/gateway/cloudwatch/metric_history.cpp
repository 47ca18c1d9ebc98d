#include "aws/gateway/cloudwatch/metric_history.h"

#include "base/text.h"

#include <algorithm>

namespace gateway {
namespace {

/// Returns nullopt for a pipeline that does not read from Kafka now.
std::optional<CloudWatchMetric> lag_metric_of(const pipelines::PipelineStatus& status) {
    if (status.kind == "firehose") {
        if (status.source.empty() || status.state != "ACTIVE") return std::nullopt;
        return CloudWatchMetric{
            "AWS/Firehose", "KafkaOffsetLag", {MetricDimension{"DeliveryStreamName", status.id}}};
    }

    // The target is arn:aws:lambda:REGION:ACCOUNT:function:NAME, and may end with a version or an alias.
    const std::vector<std::string> parts = base::split(status.target, ':');
    if (status.state != "Enabled" || parts.size() < 7) return std::nullopt;
    return CloudWatchMetric{"AWS/Lambda", "OffsetLag", {MetricDimension{"FunctionName", parts[6]}}};
}

} // namespace

void MetricHistory::record(std::int64_t second, const std::vector<pipelines::PipelineStatus>& statuses) {
    for (Series& one : series_) {
        // The clock may have been set back.
        while (!one.samples.empty() && one.samples.back().second > second) one.samples.pop_back();
        while (!one.samples.empty() && one.samples.front().second <= second - retention_s)
            one.samples.pop_front();
    }
    std::erase_if(series_, [](const Series& one) { return one.samples.empty(); });

    for (const pipelines::PipelineStatus& status : statuses) {
        if (const auto metric = lag_metric_of(status); metric && status.lag)
            add(status.region, *metric, {second, static_cast<double>(*status.lag)});
    }
}

void MetricHistory::add(const std::string& region, const CloudWatchMetric& metric,
                        const MetricSample& sample) {
    const auto known = std::ranges::find_if(
        series_, [&](const Series& one) { return one.region == region && one.metric == metric; });
    if (known != series_.end()) {
        if (known->samples.back().second != sample.second) known->samples.push_back(sample);
        known->samples.back().value = std::max(known->samples.back().value, sample.value);
        return;
    }

    if (series_.size() >= max_series) {
        const auto stalest = std::ranges::min_element(
            series_, {}, [](const Series& one) { return one.samples.back().second; });
        if (stalest->samples.back().second > sample.second - 60) return;
        series_.erase(stalest);
    }

    series_.push_back({region, metric, {sample}});
}

std::vector<CloudWatchMetric> MetricHistory::metrics(const std::string& region) const {
    std::vector<CloudWatchMetric> all;
    for (const Series& one : series_)
        if (region.empty() || one.region == region) all.push_back(one.metric);
    return all;
}

std::vector<MetricSample> MetricHistory::samples(const std::string& region,
                                                 const CloudWatchMetric& metric) const {
    std::vector<MetricSample> all;
    for (const Series& one : series_) {
        if ((region.empty() || one.region == region) && one.metric == metric)
            all.insert(all.end(), one.samples.begin(), one.samples.end());
    }
    return all;
}

} // namespace gateway
