#include "kafka/node/listeners.h"

#include "base/log.h"
#include "io/net/container/container_host.h"
#include "io/net/network_rules.h"
#include "kafka/metadata/configs/configs.h"

#include <algorithm>
#include <cctype>
#include <cstdlib>

namespace node {
namespace {

std::shared_ptr<net::ConnectionCaps> caps_of(const Config& config) {
    const metadata::ClusterImage none;
    const auto layers = metadata::config_layers(none, config.id, config.settings);
    const auto limit = [&](std::string_view key) {
        return static_cast<std::size_t>(std::max<std::int64_t>(0, metadata::broker_integer(key, layers)));
    };
    return std::make_shared<net::ConnectionCaps>(limit("max.connections"), limit("max.connections.per.ip"));
}

/// Returns a listener's connection limit, such as listener.name.sasl_ssl.max.connections.
std::size_t listener_connection_limit(const Config& config, const Listener& listener, std::size_t otherwise) {
    std::string key = "listener.name." + listener.name + ".max.connections";
    std::ranges::transform(key, key.begin(),
                           [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
    const auto found = config.settings.find(key);
    return found == config.settings.end() ? otherwise : std::strtoul(found->second.c_str(), nullptr, 10);
}

bool is_controller(const Config& config) {
    return std::ranges::count(config.controllers, config.id, &ControllerEndpoint::id) > 0;
}

const metadata::Endpoint* registered_endpoint(const metadata::BrokerRegistration& broker) {
    const metadata::Endpoint* secure = broker.endpoint(nodes_listener);
    return secure ? secure : broker.endpoint(plaintext_listener);
}

} // namespace

bool has_former_address(const metadata::BrokerRegistration& broker, const Config& own) {
    const metadata::Endpoint* at = registered_endpoint(broker);
    return at && net::reservation_of({at->host, at->port}) != net::reservation_of(own.endpoint);
}

const metadata::Endpoint* in_cluster_endpoint(const metadata::BrokerRegistration& broker, const Config& own) {
    return has_former_address(broker, own) ? nullptr : registered_endpoint(broker);
}

std::vector<Listener> listeners_of(const Config& config) {
    if (!config.listeners.empty()) return config.listeners;
    Listener only;
    if (is_controller(config)) only.name = controller_listener;
    only.endpoint = config.endpoint;
    return {only};
}

base::Result<> Listeners::open(const Config& config, const Services& services, net::FrameHandler& handler) {
    const auto caps = caps_of(config);
    for (const Listener& configured : listeners_of(config)) {
        net::ListenerConfig listening;
        listening.name = configured.name;
        listening.endpoint = configured.endpoint;
        listening.links = services.links;
        listening.protocol = configured.protocol;
        listening.tls = configured.tls;

        // The inter-broker listener needs no firewall: it admits only nodes and the owner, by certificate.
        if (configured.name != nodes_listener) listening.rules = config.network_rules;
        listening.firewall_port = configured.firewall_port();
        listening.security_group_port =
            is_controller(config) ? configured.endpoint.port : configured.security_group_port;
        listening.serves_own_clients = is_controller(config) || configured.name == config.in_cluster_listener;
        listening.caps = caps;

        if (!is_controller(config)) {
            const auto setting = [&](std::string_view key) {
                return metadata::broker_integer(key, {.static_broker = &config.settings});
            };
            listening.max_frame = static_cast<std::int32_t>(setting("socket.request.max.bytes"));
            listening.max_idle = std::chrono::milliseconds(
                std::clamp<std::int64_t>(setting("connections.max.idle.ms"), 0, INT32_MAX));
        }
        listening.max_connections = listener_connection_limit(config, configured, listening.max_connections);

        if (configured.container && configured.endpoint.host == net::any_address) {
            container_ = configured.container;
            wildcards_.push_back(std::move(listening));
            continue;
        }

        auto opened = net::Listener::open(services.loop, std::move(listening), handler);
        if (!opened) {
            close();
            return opened.error();
        }
        listeners_.push_back(std::move(*opened));
    }

    if (wildcards_.empty()) return {};
    if (auto opened = open_wildcards(services.loop, handler); !opened) {
        close();
        return opened;
    }

    address_check_.emplace(services.loop);
    follow_addresses(services.loop, handler);
    return {};
}

base::Result<> Listeners::open_wildcards(net::Loop& loop, net::FrameHandler& handler) {
    base::Result<> result;
    for (const std::string& address : container_->addresses()) {
        for (const net::ListenerConfig& wildcard : wildcards_) {
            const net::Endpoint endpoint(address, wildcard.endpoint.port);
            if (std::ranges::count(listeners_, endpoint, &net::Listener::endpoint) > 0) continue;

            net::ListenerConfig listening = wildcard;
            listening.endpoint = endpoint;
            if (wildcard.links) wildcard.links->place(endpoint, wildcard.links->az_of(wildcard.endpoint));

            if (auto opened = net::Listener::open(loop, std::move(listening), handler))
                listeners_.push_back(std::move(*opened));
            else if (result)
                result = opened.error();
        }
    }
    return result;
}

void Listeners::follow_addresses(net::Loop& loop, net::FrameHandler& handler) {
    address_check_->set_after(net::ContainerHost::poll_interval, [this, &loop, &handler] {
        const auto opened = paused_ ? base::Result<>() : open_wildcards(loop, handler);
        if (!opened && !has_logged_failure_) base::log::warn("net", "{}", opened.error().detail);
        has_logged_failure_ = !opened;

        follow_addresses(loop, handler);
    });
}

void Listeners::close(net::CloseKind kind) {
    address_check_.reset();
    wildcards_.clear();

    for (const auto& listener : listeners_) listener->close(kind);
    listeners_.clear();
}

void Listeners::pause() {
    paused_ = true;
    for (const auto& listener : listeners_) listener->pause();
}

void Listeners::resume() {
    paused_ = false;
    for (const auto& listener : listeners_) listener->resume();
}

std::size_t Listeners::connections() const {
    std::size_t sum = 0;
    for (const auto& listener : listeners_) sum += listener->counters().connections;
    return sum;
}

} // namespace node
