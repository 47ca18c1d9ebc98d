// The recent values of the metrics that the gateway measures: OffsetLag (AWS/Lambda), KafkaOffsetLag
// (AWS/Firehose) and those of AWS/KafkaConnect. They are kept in memory. No clock or I/O; one thread. Private
// to engine/aws/gateway. Source: the Lambda and Firehose Developer Guides on their CloudWatch metrics.
#pragma once

#include "aws/gateway/cloudwatch/metric_query.h"
#include "features/pipelines/api/status.h"

#include <deque>

namespace gateway {

class MetricHistory {
public:
    static constexpr std::int64_t retention_s = 3 * 3600;
    /// Beyond this, the series that has had no sample for longest makes room, unless all are in use.
    static constexpr std::size_t max_series = 600;

    /// Call once a second with all pipelines. A function with several mappings gets their largest lag.
    void record(std::int64_t second, const std::vector<pipelines::PipelineStatus>& statuses);
    /// Of several samples in one second, the largest is kept. record() removes old samples.
    void add(const std::string& region, const CloudWatchMetric& metric, const MetricSample& sample);

    /// For these two, an empty region means any.
    std::vector<CloudWatchMetric> metrics(const std::string& region) const;
    std::vector<MetricSample> samples(const std::string& region, const CloudWatchMetric& metric) const;

private:
    struct Series {
        std::string region;
        CloudWatchMetric metric;
        std::deque<MetricSample> samples; ///< Oldest first. Never empty.
    };
    std::vector<Series> series_;
};

} // namespace gateway
