// A connector's CloudWatch metrics. Pure; any thread. Private to engine/aws/gateway. Source: the MSK
// Developer Guide, "Monitoring MSK Connect".
#pragma once

#include "aws/gateway/store/service_stores.h"

namespace gateway::msk_connect {

struct Connector;
struct Observation;

/// Whether Riparium publishes this metric of AWS/KafkaConnect.
bool is_connector_metric(const CloudWatchMetric& metric);
/// Returns the metrics that have a value now.
std::vector<std::pair<CloudWatchMetric, double>> connector_metrics(const Connector& connector,
                                                                   const Observation& seen);

} // namespace gateway::msk_connect
