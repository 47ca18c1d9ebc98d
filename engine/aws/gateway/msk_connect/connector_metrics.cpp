#include "aws/gateway/msk_connect/connector_metrics.h"

#include "aws/gateway/msk_connect/lifecycle.h"

#include <algorithm>

namespace gateway::msk_connect {
namespace {

constexpr const char* connect_namespace = "AWS/KafkaConnect";

std::map<std::string, std::optional<double>>
metric_values(const api::WorkerGroupStatus& group, const api::ConnectorStatus& status, std::int32_t mcus) {
    using enum api::ConnectorHealth;
    constexpr double bytes_per_mcu = 4.0 * (1 << 30);

    const auto tasks = [&](api::ConnectorHealth health) {
        return static_cast<double>(std::ranges::count(status.tasks, health, &api::ConnectorTask::health));
    };
    const auto rate_of = [&](api::ConnectorType type) {
        return status.type == type ? status.records_rate : std::nullopt;
    };

    double memory = 0;
    for (const api::WorkerStatus& worker : group.workers) {
        if (worker.state == api::WorkerStatus::State::running)
            memory += static_cast<double>(worker.memory_bytes);
    }

    return {
        {"WorkerCount", running_workers(group)},
        {"CpuUtilization", cpu_percent(group, mcus)},
        {"MemoryUtilization", 100 * memory / (bytes_per_mcu * mcus * std::max(1, running_workers(group)))},
        {"RunningTaskCount", tasks(running) + tasks(stalled)},
        {"ErroredTaskCount", tasks(failed)},
        {"SinkRecordSendRate", rate_of(api::ConnectorType::sink)},
        {"SourceRecordWriteRate", rate_of(api::ConnectorType::source)}};
}

} // namespace

bool is_connector_metric(const CloudWatchMetric& metric) {
    return metric.metric_namespace == connect_namespace && metric_values({}, {}, 1).contains(metric.name);
}

std::vector<std::pair<CloudWatchMetric, double>> connector_metrics(const Connector& connector,
                                                                   const Observation& seen) {
    std::vector<std::pair<CloudWatchMetric, double>> all;
    if (!seen.group) return all;

    for (const auto& [name, value] : metric_values(*seen.group, seen.status.value_or(api::ConnectorStatus()),
                                                   connector.settings.capacity.mcus())) {
        if (value) {
            all.emplace_back(
                CloudWatchMetric{connect_namespace, name, {MetricDimension{"ConnectorName", connector.name}}},
                *value);
        }
    }
    return all;
}

} // namespace gateway::msk_connect
