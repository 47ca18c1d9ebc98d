#include "session/admin/reassignment_throttle.h"

#include <fmt/format.h>

namespace admin {
namespace {

base::Result<> check_no_throttle_config(const base::Result<std::vector<client::TopicConfig>>& configs,
                                        const std::string& resource) {
    constexpr std::int8_t topic_source = 1, broker_source = 2;
    if (!configs) return configs.error();
    std::string keys;
    // Kafka may hide a rate's value, so its source decides.
    for (const client::TopicConfig& config : *configs)
        if ((config.source == topic_source || config.source == broker_source) && config.value != "" &&
            config.name.find(".replication.throttled.") != std::string::npos)
            keys += ' ' + config.name;
    if (keys.empty()) return {};
    return base::Error(
        kafka::ErrorCode::invalid_request,
        fmt::format(
            "Nothing was changed, because {0} already has a replication throttle, which "
            "would be lost. Reassign without a throttle, or wait for the other "
            "reassignment. To remove that throttle, run on this cluster: ripariumctl config unset {0}{1}",
            resource, keys));
}

} // namespace

client::Awaitable<base::Result<>> check_unthrottled(client::ClusterClient& client,
                                                    ReassignmentThrottle wanted) {
    for (const std::int32_t broker : wanted.brokers) {
        const auto configs = co_await client.describe_config(client::ConfigResource::broker(broker));
        const auto checked = check_no_throttle_config(configs, fmt::format("broker {}", broker));
        if (!checked) co_return checked;
    }
    for (const std::string& topic : wanted.topics) {
        const auto configs = co_await client.describe_topic_config(topic);
        const auto checked = check_no_throttle_config(configs, "topic " + topic);
        if (!checked) co_return checked;
    }
    co_return base::Result<>();
}

client::Awaitable<base::Result<>> set_throttle(client::ClusterClient& client,
                                               ReassignmentThrottle throttled) {
    std::optional<std::string> rate, replicas;
    if (throttled.bytes_per_second > 0) {
        rate = std::to_string(throttled.bytes_per_second);
        replicas = "*";
    }
    client::ConfigChanges of_broker, of_topic;
    base::Result<> first;
    for (const char* side : {"leader", "follower"}) {
        of_broker[std::string(side) + ".replication.throttled.rate"] = rate;
        of_topic[std::string(side) + ".replication.throttled.replicas"] = replicas;
    }
    for (const std::int32_t broker : throttled.brokers) {
        const auto done = co_await client.alter_broker_config(broker, of_broker);
        if (!done && first) first = done;
    }
    for (const std::string& topic : throttled.topics) {
        const auto done = co_await client.alter_topic_config(topic, of_topic);
        if (!done && first) first = done;
    }
    co_return first;
}

} // namespace admin
