#include "kafka/node/identity.h"

#include "kafka/node/listeners.h"

#include <fmt/format.h>
#include <utility>

namespace node {
namespace {

const char* security_protocol_name(base::SecurityProtocol protocol) {
    constexpr const char* names[] = {"PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"};
    return names[static_cast<std::size_t>(protocol)];
}

} // namespace

std::vector<std::pair<std::string_view, std::string>> identity_settings(const Config& own, bool is_broker) {
    std::string addresses, advertised, protocols, previous;
    for (const Listener& entry : is_broker ? listeners_of(own) : std::vector<Listener>()) {
        if (std::exchange(previous, entry.name) == entry.name) continue;

        const std::string prefix = fmt::format("{}{}://", addresses.empty() ? "" : ",", entry.name);
        addresses += prefix + entry.endpoint.text();
        advertised += prefix + entry.client_endpoint().text();
        protocols += fmt::format("{}:{},", entry.name, security_protocol_name(entry.protocol));
    }

    if (!is_broker) {
        addresses = fmt::format("{}://{}", controller_listener, own.endpoint.text());
        protocols = "PLAINTEXT:PLAINTEXT,";
    }
    const bool secure = own.in_cluster_listener != plaintext_listener;
    protocols += fmt::format(
        "{}:{}", controller_listener,
        security_protocol_name(secure ? base::SecurityProtocol::ssl : base::SecurityProtocol::plaintext));

    std::string voters;
    for (const ControllerEndpoint& entry : own.controllers)
        voters += fmt::format("{}{}@{}", voters.empty() ? "" : ",", entry.id.value, entry.endpoint.text());

    std::vector<std::pair<std::string_view, std::string>> settings{
        {"process.roles", is_broker ? "broker" : "controller"},
        {"node.id", std::to_string(own.id.value)},
        {"controller.quorum.voters", std::move(voters)},
        {"controller.listener.names", controller_listener},
        {"listeners", addresses},
    };
    if (is_broker) {
        settings.emplace_back("advertised.listeners", advertised);
        settings.emplace_back("inter.broker.listener.name", own.in_cluster_listener);
        settings.emplace_back("broker.rack", own.rack);
    }

    settings.emplace_back("listener.security.protocol.map", std::move(protocols));
    settings.emplace_back("log.dirs", std::filesystem::absolute(own.folder).string());
    return settings;
}

} // namespace node
