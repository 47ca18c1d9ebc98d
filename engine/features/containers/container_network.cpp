#include "features/containers/container_network.h"

#include "base/text.h"
#include "io/net/container/container_host.h"
#include "io/net/container/name_rules.h"
#include "platform/spawn.h"

#include <algorithm>
#include <cstdlib>
#include <fmt/format.h>

namespace containers {
namespace {

std::string host_for_published_ports() {
    const char* const value = std::getenv("RIPARIUM_ADVERTISED_HOST");
    return value && *value ? value : "localhost";
}

base::Result<std::set<std::string>>
configured_host_names(const std::vector<local::PublishedListener>& listeners) {
    std::set<std::string> names{"127.0.0.1", net::canonical_host_name(platform::host_name()),
                                net::canonical_host_name(host_for_published_ports())};
    for (const local::PublishedListener& listener : listeners)
        names.insert(net::canonical_host_name(listener.advertised.host));
    names.erase(""); // A host with {broker_id} belongs to one broker.

    const char* const listed = std::getenv("RIPARIUM_HOST_NAMES");
    for (const std::string& item : base::split(listed ? listed : "", ',')) {
        if (base::trimmed(item).empty()) continue;

        const std::string name = net::canonical_host_name(base::trimmed(item));
        if (name.empty()) {
            return base::Error(
                base::ErrorCategory::invalid_config,
                fmt::format("RIPARIUM_HOST_NAMES: {:?} is no host name or IPv4 address. List them "
                            "with commas, and without ports or wildcards.",
                            item));
        }
        names.insert(name);
    }
    return names;
}

/// Kubernetes sets MY_KAFKA_SERVICE_HOST for the Service my-kafka.
std::vector<std::string> kubernetes_service_names() {
    constexpr std::string_view suffix = "_SERVICE_HOST";

    std::vector<std::string> services;
    for (const auto& [variable, value] : platform::current_environment()) {
        if (!variable.ends_with(suffix)) continue;
        services.push_back(variable.substr(0, variable.size() - suffix.size()));
        std::ranges::replace(services.back(), '_', '-');
    }
    return services;
}

void bind_published_listener(local::PublishedListener& listener,
                             const std::shared_ptr<net::ContainerHost>& container, std::int32_t broker) {
    listener.container = container;
    listener.addresses = {net::any_address};
    if (!listener.bound.is_wildcard()) listener.addresses = platform::own_addresses_of(listener.bound.host);

    // A container cannot see the host's port mappings, so any port of localhost counts as its own.
    const std::string host = listener.advertised.host_of(broker);
    listener.advertises_own_address = host == "localhost" || host == "127.0.0.1" ||
                                      (listener.advertised.port == listener.bound.port &&
                                       container->resolves_here(host, net::LookupWait::briefly));
}

} // namespace

base::Result<> bind_to_container_network(std::vector<local::PublishedListener>& listeners,
                                         std::int32_t broker) {
    auto names = configured_host_names(listeners);
    if (!names) return names.error();
    const auto container =
        std::make_shared<net::ContainerHost>(std::move(*names), kubernetes_service_names());

    for (local::PublishedListener& listener : listeners) {
        bind_published_listener(listener, container, broker);
        if (!listener.addresses.empty()) continue;

        return base::Error(
            base::ErrorCategory::invalid_config,
            fmt::format("KAFKA_LISTENERS: {} is not an IPv4 address or a name of this container. "
                        "Listen on {}://0.0.0.0:{}.",
                        listener.bound.host, listener.bound.name, listener.bound.port));
    }
    return {};
}

local::PortBlocks port_blocks_beside(const std::vector<local::PublishedListener>& own) {
    const std::string address = platform::local_network_address();

    local::PortBlocks blocks;
    for (int block = 1; block <= local::last_port_block; ++block) {
        blocks[block] = local::default_published_listeners(host_for_published_ports(), address, block);
        for (local::PublishedListener& listener : blocks[block])
            bind_published_listener(listener, own.front().container, 1);
    }
    return blocks;
}

} // namespace containers
