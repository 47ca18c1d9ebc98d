#include "api/documents/cluster_addresses.h"

#include "api/rows/schema_registry_row.h"
#include "base/text.h"

#include <algorithm>
#include <fmt/format.h>

namespace api {
namespace {

constexpr std::string_view address_placeholder_prefix = "${cluster:";

/// Placeholders and their addresses. The first entry of each is the preferred one.
std::vector<std::pair<std::string, std::string>> own_addresses(const ClusterRow& cluster) {
    std::vector<std::pair<std::string, std::string>> all;
    const auto add = [&](const std::string& name, const std::string& addresses) {
        if (!addresses.empty())
            all.emplace_back(fmt::format("{}{}}}", address_placeholder_prefix, name), addresses);
    };

    if (cluster.features.get<SchemaRegistryRow>().kind == SchemaRegistryRow::Kind::confluent) {
        add("schema.registry.url", cluster.features.get<SchemaRegistryRow>().url);
        for (const std::string& url : cluster.features.get<SchemaRegistryRow>().other_urls)
            add("schema.registry.url", url);
    }

    // In the order of ListenerKind.
    constexpr std::array suffixes{"", ".tls", ".scram", ".sasl_plaintext", ".iam"};
    const std::string servers = "bootstrap.servers";
    if (cluster.external) add(servers, cluster.bootstrap);
    for (const ListenerRow& listener : cluster.security.listeners) {
        for (const std::string& addresses : {listener.bootstrap, listener.public_bootstrap})
            add(servers + suffixes.at(static_cast<std::size_t>(listener.kind)), addresses);
    }
    add(servers, cluster.default_port.address());
    return all;
}

std::vector<std::string> normalized_addresses(std::string_view list) {
    constexpr std::string_view loopback = "127.0.0.1:";
    std::vector<std::string> addresses = base::split(list, ',');

    for (std::string& address : addresses) {
        address = base::lower_case(base::trimmed(address));
        if (address.ends_with('/')) address.pop_back();
        if (const auto at = address.find(loopback); at != address.npos)
            address.replace(at, loopback.size(), "localhost:");
    }

    std::erase(addresses, "");
    return addresses;
}

} // namespace

std::string with_address_placeholder(const ClusterRow& cluster, const std::string& value) {
    const std::vector<std::string> given = normalized_addresses(value);
    for (const auto& [placeholder, addresses] : own_addresses(cluster)) {
        if (std::ranges::find_first_of(given, normalized_addresses(addresses)) != given.end())
            return placeholder;
    }
    return value;
}

base::Result<std::string> resolve_address_placeholder(const ClusterRow& cluster, const std::string& value,
                                                      const std::string& current) {
    if (!value.starts_with(address_placeholder_prefix)) return value;
    if (current != value && with_address_placeholder(cluster, current) == value) return current;
    for (const auto& [placeholder, addresses] : own_addresses(cluster))
        if (placeholder == value) return addresses;

    return base::Error(base::ErrorCategory::invalid_config,
                       fmt::format("This cluster has no address for {}. Enable that listener or the schema "
                                   "registry, or write the address.",
                                   value));
}

} // namespace api
