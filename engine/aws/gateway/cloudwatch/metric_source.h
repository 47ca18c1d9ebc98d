// Finds where a CloudWatch metric is measured and reads it: a cluster's monitoring, a replicator or the
// gateway's history. An empty region means any. Thread: gateway. Private to engine/aws/gateway.
#pragma once

#include "api/commands/metric_commands.h"
#include "aws/gateway/cloudwatch/metric_query.h"

#include <functional>

namespace gateway {

class AwsGateway;
class ClusterReconciler;
struct Cluster;

inline constexpr const char* msk_namespace = "AWS/Kafka";

api::MetricLevel monitoring_level_of(const Cluster& cluster);

struct ClusterMetric {
    ClusterReconciler* reconciler = nullptr; ///< Null if no cluster publishes the metric.
    api::Selection what;
    std::int32_t partition = -1;
    /// Why the metric has no data. Empty if it has a source, or if a replicator or a pipeline can publish it.
    std::string problem = {};
};
ClusterMetric find_cluster_metric(AwsGateway& gateway, const std::string& region,
                                  const CloudWatchMetric& metric);

/// Reads the datapoints of each query; an expression and an unknown metric get none. Clusters are read at the
/// resolution `step_s`, or at that of each query's period if it is 0. Never calls back before it returns.
void read_metrics(AwsGateway& gateway, const std::string& region, const std::vector<MetricQuery>& queries,
                  const TimeRange& range, std::int32_t step_s,
                  std::function<void(const std::vector<Datapoints>&)> then);

} // namespace gateway
