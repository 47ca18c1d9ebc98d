#include "session/local/topology/timings.h"

#include "kafka/metadata/configs/configs.h"
#include "session/local/topology/node_plan.h"

#include <algorithm>
#include <string>

namespace local {

std::span<const TimingSetting> fast_timings() {
    static constexpr TimingSetting all[] = {
        {"broker.heartbeat.interval.ms", "150"},
        {"broker.session.timeout.ms", "600"},
        {"controller.quorum.election.timeout.ms", "200"},
        {"controller.quorum.fetch.timeout.ms", "600"},
        {"leader.imbalance.check.interval.seconds", "20"},
        {"group.initial.rebalance.delay.ms", "300"},
        {"group.consumer.assignment.interval.ms", "0"},
        {"group.consumer.heartbeat.interval.ms", "500"},
        {"group.consumer.min.heartbeat.interval.ms", "500"},
        {"group.share.assignment.interval.ms", "0"},
        {"group.share.heartbeat.interval.ms", "500"},
        {"group.share.min.heartbeat.interval.ms", "500"},
        {"group.streams.assignment.interval.ms", "0"},
        {"group.streams.heartbeat.interval.ms", "500"},
        {"group.streams.initial.rebalance.delay.ms", "300"},
        {"group.streams.min.heartbeat.interval.ms", "500"},
    };
    return all;
}

void use_timings(Timings timings, api::ClusterLayout& layout) {
    const auto apply = [&](std::string_view key) {
        const std::string name(key);
        const std::string in_kafka =
            metadata::resolve_broker_config(*metadata::find_broker_config(key), {}).value.value_or("");

        const auto found = layout.broker_config.find(name);
        if (timings == Timings::kafka)
            layout.broker_config[name] = in_kafka;
        else if (found != layout.broker_config.end() && found->second == in_kafka)
            layout.broker_config.erase(found);
    };

    for (const TimingSetting& setting : fast_timings()) apply(setting.key);
    apply("connection.failed.authentication.delay.ms");
}

std::chrono::milliseconds client_request_timeout(const api::ClusterLayout& layout) {
    const auto session_ms = metadata::parse_integer(node_settings(layout).at("broker.session.timeout.ms"));
    return 2 * std::chrono::milliseconds(std::clamp<std::int64_t>(session_ms.value_or(0), 1'500, 15'000));
}

} // namespace local
