#include "aws/gateway/msk_connect/worker_settings.h"

#include "base/json/members.h"
#include "base/text.h"
#include "base/topics/service_topics.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway::msk_connect {
namespace {

constexpr const char* reserved_prefixes =
    "access.control. admin. client. connect. inter.worker. internal. listeners metric.reporters metrics. "
    "rest. sasl. security. socket. ssl. "
    "topic.tracking. worker. bootstrap.servers group.id plugin.path config.storage.topic "
    "status.storage.topic";
constexpr const char* producer_keys = "acks batch.size buffer.memory compression.type enable.idempotence "
                                      "max.request.size metadata.max.idle.ms partitioner.class "
                                      "key.serializer value.serializer";
constexpr const char* consumer_keys =
    "allow.auto.create.topics auto.offset.reset check.crcs fetch.max.bytes fetch.max.wait.ms fetch.min.bytes "
    "heartbeat.interval.ms "
    "max.partition.fetch.bytes max.poll.records partition.assignment.strategy session.timeout.ms "
    "key.deserializer value.deserializer";
constexpr const char* client_keys =
    "metadata.max.age.ms reconnect.backoff.ms reconnect.backoff.max.ms request.timeout.ms retry.backoff.ms";

bool starts_with_any(std::string_view key, std::string_view prefixes) {
    return std::ranges::any_of(base::split(prefixes, ' '),
                               [key](const std::string& it) { return key.starts_with(it); });
}

base::Error invalid_setting(std::string message) {
    return {base::ErrorCategory::invalid_config, std::move(message)};
}

} // namespace

base::Result<std::vector<std::string>> check_worker_properties(const msk::Properties& properties) {
    for (const char* key : {"key.converter", "value.converter"}) {
        if (!properties.contains(key) || properties.at(key).empty())
            return invalid_setting(fmt::format("A worker configuration must set {}.", key));
    }

    std::vector<std::string> unlisted;
    for (const auto& [key, value] : properties) {
        const bool of_producer = key.starts_with("producer."),
                   of_client = of_producer || key.starts_with("consumer.");
        const std::string name = of_client ? key.substr(key.find('.') + 1) : key;

        if (starts_with_any(name, reserved_prefixes)) {
            return invalid_setting(
                fmt::format("MSK Connect does not allow {} in a worker configuration. Remove it.", key));
        }
        if (of_client && !starts_with_any(name, client_keys) &&
            !starts_with_any(name, of_producer ? producer_keys : consumer_keys))
            unlisted.push_back(key);
    }
    return unlisted;
}

base::Result<> check_connector_settings(const ConnectorSettings& settings) {
    if (const auto checked = settings.capacity.check(); !checked) return checked;

    const auto type = settings.config.find("connector.class");
    if (type == settings.config.end())
        return invalid_setting("connectorConfiguration must set connector.class.");

    const auto& scaling = settings.capacity.scaling;
    if (scaling && scaling->max_tasks != 1 &&
        starts_with_any(type->second, "io.debezium.connector.mysql. io.debezium.connector.postgresql.")) {
        return invalid_setting("This Debezium connector runs only one task, but autoscaling sets tasks.max "
                               "to 2 or more. Use provisionedCapacity.");
    }
    return {};
}

base::Result<> check_java_version(const Connector& connector, const CustomPlugin& plugin) {
    const std::string version = base::text_at(connector.request, "kafkaConnectVersion");
    const int java = version == "2.7.1" ? 11 : 17;
    if (plugin.file.java_version <= java) return {};
    return invalid_setting(
        fmt::format("The plugin {} needs Java {}, but on AWS, Kafka Connect {} runs on Java {}.", plugin.name,
                    plugin.file.java_version, version, java));
}

std::string worker_group_name(const Connector& connector) {
    return connector.name + '-' + connector.id().substr(0, 8);
}

api::WorkerGroupSpec worker_group_spec(const ConnectStore& store, const Connector& connector) {
    using Listener = api::WorkerGroupSpec::Listener;
    const auto internal = [&](const char* kind) {
        return fmt::format("{}{}_{}_{}", base::msk_connect_prefix, kind, connector.name, connector.id());
    };

    api::WorkerGroupSpec spec;
    spec.name = worker_group_name(connector);
    spec.workers = connector.workers();
    spec.mcus = connector.settings.capacity.mcus();
    spec.azs = connector.azs;
    spec.listener = connector.uses_iam   ? Listener::iam
                    : connector.uses_tls ? Listener::tls
                                         : Listener::plaintext;
    spec.connector_arn = connector.arn;

    spec.properties = {{"group.id", internal("cluster")},
                       {"config.storage.topic", internal("configs")},
                       {"offset.storage.topic", internal("offsets")},
                       {"status.storage.topic", internal("status")},
                       {"key.converter", "org.apache.kafka.connect.storage.StringConverter"},
                       {"value.converter", "org.apache.kafka.connect.storage.StringConverter"}};
    if (const std::string& custom = connector.settings.worker_configuration_arn; !custom.empty()) {
        for (const auto& [key, value] : store.worker_configurations.at(custom).properties)
            spec.properties[key] = value;
    }
    if (connector.settings.strict) spec.properties[api::strict_worker_property] = "true";
    return spec;
}

api::ConnectProperties effective_config(const Connector& connector) {
    constexpr std::int32_t tasks_per_mcu = 2;
    api::ConnectProperties config(connector.settings.config.begin(), connector.settings.config.end());
    config["name"] = connector.name;

    if (const auto& scaling = connector.settings.capacity.scaling) {
        const std::int32_t tasks = connector.workers() * scaling->mcus * tasks_per_mcu;
        config["tasks.max"] =
            std::to_string(scaling->max_tasks > 0 ? std::min(tasks, scaling->max_tasks) : tasks);
    }
    return config;
}

} // namespace gateway::msk_connect
