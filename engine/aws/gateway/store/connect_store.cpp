#include "aws/gateway/store/connect_store.h"

#include "aws/gateway/store/msk_store.h"
#include "base/text.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway::msk_connect {

void NamedResource::fields(base::JsonFields& f) {
    f("arn", arn);
    f("name", name);
    f.if_set("description", description);
    f("creationTime", creation_time);
    f.if_set("tags", tags);
}

void Problem::fields(base::JsonFields& f) {
    f("code", code);
    f("message", message);
}

void S3Location::fields(base::JsonFields& f) {
    f("bucketArn", bucket_arn);
    f("fileKey", key);
    f.if_set("objectVersion", version);
}

void PluginFile::fields(base::JsonFields& f) {
    f("md5", md5);
    f("size", size);
    f("javaVersion", java_version);
}

void CustomPlugin::fields(base::JsonFields& f) {
    NamedResource::fields(f);
    f("state", state);
    f("contentType", content_type);
    f("location", location);
    f.if_set("file", file);
    f.if_set("failure", failure);
}

void WorkerConfiguration::fields(base::JsonFields& f) {
    NamedResource::fields(f);
    f("content", content);
    f("properties", properties);
}

void ProvisionedCapacity::fields(base::JsonFields& f) {
    f("mcuCount", mcus);
    f("workerCount", workers);
}

void AutoScaling::fields(base::JsonFields& f) {
    f("mcuCount", mcus);
    f("minWorkerCount", min_workers);
    f("maxWorkerCount", max_workers);
    f("scaleInPolicy.cpuUtilizationPercentage", scale_in_percent);
    f("scaleOutPolicy.cpuUtilizationPercentage", scale_out_percent);
    f.if_set("maxAutoscalingTaskCount", max_tasks);
}

void Capacity::fields(base::JsonFields& f) {
    f("provisionedCapacity", provisioned);
    f("autoScaling", scaling);
}

void ConnectorSettings::fields(base::JsonFields& f) {
    f("capacity", capacity);
    f("config", config);
    f("pluginArn", plugin_arn);
    f.if_set("workerConfigurationArn", worker_configuration_arn);
    f.if_set("strict", strict);
}

void ConnectorOperation::fields(base::JsonFields& f) {
    f("arn", arn);
    f("creationTime", creation_time);
    f.if_set("endTime", end_time);
    f("type", type);
    f("progress", progress);
    f.if_set("rollsBack", rolls_back);
    f.if_set("skipsValidation", skips_validation);
    f.if_set("onlyFailedTasks", only_failed_tasks);
    f.if_set("origin", origin);
    f.if_set("target", target);
    f.if_set("failure", failure);
}

void Connector::fields(base::JsonFields& f) {
    NamedResource::fields(f);
    f("phase", phase);
    f.if_set("failure", failure);
    f("currentVersion", current_version);
    f("settings", settings);
    f.if_set("paused", paused);
    f("scaledWorkers", scaled_workers);

    f("clusterArn", cluster_arn);
    f("azs", azs);
    f.if_set("placement", placement);
    f("usesTls", uses_tls);
    f("usesIam", uses_iam);
    f("roleArn", role_arn);

    f.if_set("logs", logs);
    f.if_set("deliveredLogs", delivered_logs);
    f("request", request);
    f.if_set("operations", operations);
}

void ConnectStore::fields(base::JsonFields& f) {
    f.if_set("customPlugins", plugins);
    f.if_set("workerConfigurations", worker_configurations);
    f.if_set("connectors", connectors);
}

base::Result<> Capacity::check() const {
    const auto invalid = [](const char* message) {
        return base::Error(base::ErrorCategory::invalid_argument, message);
    };

    if (provisioned.has_value() == scaling.has_value())
        return invalid("Specify either autoScaling or provisionedCapacity.");
    if (mcus() != 1 && mcus() != 2 && mcus() != 4 && mcus() != 8)
        return invalid("mcuCount must be 1, 2, 4 or 8.");
    if (min_workers() < 1 || max_workers() > 10)
        return invalid("A connector must have from 1 to 10 workers.");

    if (!scaling) return {};
    if (min_workers() > max_workers()) return invalid("minWorkerCount must not exceed maxWorkerCount.");
    if (scaling->scale_in_percent >= scaling->scale_out_percent)
        return invalid("The CPU utilization of scaleInPolicy must be below that of scaleOutPolicy.");
    if (scaling->max_tasks != 0 && scaling->max_tasks < max_workers())
        return invalid("maxAutoscalingTaskCount must be at least maxWorkerCount.");
    return {};
}

std::string ConnectorOperation::state() const {
    const std::string_view action = rolls_back ? "ROLLBACK" : base::enum_name(type);
    return fmt::format("{}_{}", action.substr(0, action.find('_')), base::enum_name(progress));
}

bool Connector::has_active_operation() const {
    return phase == ConnectorPhase::created && !operations.empty() &&
           operations.back().progress == Progress::in_progress;
}

std::string_view Connector::state() const {
    constexpr std::string_view during[] = {"UPDATING", "UPDATING", "PAUSING", "RESUMING", "RESTARTING"};
    if (phase != ConnectorPhase::created) return base::enum_name(phase);
    if (has_active_operation()) return during[static_cast<std::size_t>(operations.back().type)];
    return paused ? "PAUSED" : "RUNNING";
}

std::int32_t Connector::workers() const {
    return std::clamp(scaled_workers, settings.capacity.min_workers(), settings.capacity.max_workers());
}

bool Connector::uses(const std::string& resource_arn) const {
    const auto names_it = [&](const ConnectorSettings& it) {
        return it.plugin_arn == resource_arn || it.worker_configuration_arn == resource_arn;
    };
    return names_it(settings) || (has_active_operation() && names_it(operations.back().origin));
}

NamedResource* ConnectStore::find(const std::string& arn) {
    if (NamedResource* plugin = find_in(plugins, arn)) return plugin;
    if (NamedResource* connector = find_in(connectors, arn)) return connector;
    return find_in(worker_configurations, arn);
}

base::Result<> ConnectStore::check() const {
    const auto is_named = [](const std::string& arn, const NamedResource& it) {
        const std::vector<std::string> parts = base::split(arn, ':');
        return it.arn == arn && parts.size() == 6 && is_valid_name(parts[3]) && is_valid_name(it.name) &&
               is_valid_name(it.id());
    };
    const auto can_run = [this](const ConnectorSettings& it) {
        return it.capacity.check() && plugins.contains(it.plugin_arn) &&
               (it.worker_configuration_arn.empty() ||
                worker_configurations.contains(it.worker_configuration_arn));
    };
    const auto broken = [](const std::string& arn) {
        return base::Error(base::ErrorCategory::invalid_argument,
                           fmt::format("{} has an invalid ARN, name, capacity or reference.", arn));
    };

    for (const auto& [arn, plugin] : plugins)
        if (!is_named(arn, plugin)) return broken(arn);
    for (const auto& [arn, connector] : connectors) {
        const bool is_updating = connector.has_active_operation() && connector.operations.back().is_update();
        if (!is_named(arn, connector) || !can_run(connector.settings) ||
            (is_updating && !can_run(connector.operations.back().origin)))
            return broken(arn);
    }
    return {};
}

bool is_valid_name(std::string_view name) {
    return !name.empty() && name[0] != '.' &&
           base::lower_case(name).find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789._-") ==
               std::string::npos;
}

} // namespace gateway::msk_connect
