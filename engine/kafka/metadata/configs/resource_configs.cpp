// Validates group configs (KIP-848, KIP-932, KIP-1071) and client metrics subscriptions (KIP-714).
#include "kafka/metadata/configs/configs.h"

#include <algorithm>
#include <fmt/format.h>

namespace metadata {
namespace {

using kafka::ErrorCode;

constexpr std::string_view client_match_properties[] = {"client_instance_id",    "client_id",
                                                        "client_software_name",  "client_software_version",
                                                        "client_source_address", "client_source_port"};

/// Whether the text has the form `property=regex`.
bool is_client_pattern(std::string_view text) {
    const auto equals = text.find('=');
    if (equals == std::string_view::npos || equals + 1 == text.size()) return false;
    if (text.find('=', equals + 1) != std::string_view::npos) return false;
    const auto property = parse_list(text.substr(0, equals)); // This trims whitespace.
    return property.size() == 1 && std::ranges::count(client_match_properties, property[0]) == 1;
}

} // namespace

base::Result<> validate_group_configs(const ClusterImage::Configs& wanted, const ConfigLayers& broker) {
    const auto invalid = [](std::string why) {
        return base::Error(ErrorCode::invalid_config, std::move(why));
    };

    for (const auto& [name, value] : wanted) {
        const ConfigDefinition* key = find_config(ConfigResourceType::group, name);
        if (key == nullptr) return invalid(fmt::format("Unknown group config name: {}", name));
        if (const auto ok = validate_value(*key, value); !ok) return ok;
        if (key->type != ConfigType::int32) continue;

        // consumer.session.timeout.ms lies between group.consumer.min.session.timeout.ms and its maximum.
        const auto dot = name.find('.');
        const std::string_view kind = std::string_view(name).substr(0, dot);
        const std::string_view what = std::string_view(name).substr(dot + 1);
        const std::string min_key = fmt::format("group.{}.min.{}", kind, what);
        const std::string max_key =
            fmt::format("group.{}.max.{}", kind, what == "num.standby.replicas" ? "standby.replicas" : what);

        const std::int64_t number = parse_integer(value).value_or(0);
        if (find_broker_config(min_key) && number < broker_integer(min_key, broker))
            return invalid(fmt::format("{} must be greater than or equal to {}", name, min_key));
        if (find_broker_config(max_key) && number > broker_integer(max_key, broker))
            return invalid(fmt::format("{} must be less than or equal to {}", name, max_key));
    }

    ConfigLayers layers = broker;
    layers.topic = &wanted;
    const auto value_of = [&](std::string_view name) {
        const auto resolved = resolve_topic_config(*find_config(ConfigResourceType::group, name), layers);
        return parse_integer(resolved.value.value_or("")).value_or(0);
    };

    for (const std::string_view kind : {"consumer", "share", "streams"}) {
        const std::string session = fmt::format("{}.session.timeout.ms", kind);
        const std::string heartbeat = fmt::format("{}.heartbeat.interval.ms", kind);
        if (value_of(session) <= value_of(heartbeat))
            return invalid(fmt::format("{} must be greater than {}", session, heartbeat));
    }
    return {};
}

base::Result<> validate_client_metrics_configs(const ClusterImage::Configs& wanted) {
    constexpr std::int64_t shortest_ms = 100, longest_ms = 3'600'000;

    for (const auto& [name, value] : wanted) {
        const ConfigDefinition* key = find_config(ConfigResourceType::client_metrics, name);
        if (key == nullptr)
            return base::Error(ErrorCode::invalid_request, "Unknown client metrics configuration: " + name);
        if (const auto ok = validate_value(*key, value); !ok) return ok;

        const std::int64_t number = parse_integer(value).value_or(0);
        if (name == "interval.ms" && (number < shortest_ms || number > longest_ms)) {
            return base::Error(
                ErrorCode::invalid_request,
                fmt::format(
                    "Invalid value {} for interval.ms, interval must be between 100 and 3600000 (1 hour)",
                    value));
        }

        if (name != "match") continue;
        for (const std::string_view pattern : parse_list(value)) {
            if (!is_client_pattern(pattern)) {
                return base::Error(ErrorCode::invalid_config,
                                   fmt::format("Illegal client matching pattern: {}", pattern));
            }
        }
    }
    return {};
}

} // namespace metadata
