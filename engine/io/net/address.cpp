#include "io/net/address.h"

#include "platform/addresses.h"
#include "platform/sockets.h"

#include <charconv>
#include <fmt/format.h>

namespace net {
namespace {

constexpr std::int32_t last_range = 254;
constexpr int ports_per_node = 10, ports_per_cluster = 1000;
constexpr int first_shared_port = 19'000, last_shared_port = 60'000;
// These count from the first port of a cluster.
constexpr int first_node_offset = 90, last_node_offset = 770, worker_offset = 600;

Endpoint shared_endpoint(int port) {
    return {"127.0.0.1", static_cast<std::uint16_t>(port)};
}

/// A listener keeps the last digit of its standard port, so opening one does not move the others.
int position_in_block(std::uint16_t standard_port) {
    constexpr int jmx_exporter_port = 11001, node_exporter_port = 11002, plaintext_position = 2;
    if (standard_port == jmx_exporter_port || standard_port == node_exporter_port)
        return standard_port - jmx_exporter_port;
    return standard_port > 9092 && standard_port <= 9099 ? standard_port % ports_per_node
                                                         : plaintext_position;
}

base::Error invalid_address(std::string_view text, std::string_view why) {
    return {base::ErrorCategory::invalid_argument, fmt::format("\"{}\" is not an address: {}", text, why)};
}

std::string_view trimmed(std::string_view text) {
    while (!text.empty() && (text.front() == ' ' || text.front() == '\t')) text.remove_prefix(1);
    while (!text.empty() && (text.back() == ' ' || text.back() == '\t')) text.remove_suffix(1);
    return text;
}

AddressPlan plan_port_blocks(const std::vector<AddressRequest>& requests, int first_port) {
    AddressPlan plan;
    int block = first_port + first_node_offset;
    for (const AddressRequest& request : requests) {
        auto& node = plan.endpoints.emplace_back();
        for (const std::uint16_t port : request.ports)
            node.push_back(node_endpoint(shared_endpoint(block), port));
        block += ports_per_node;
    }

    plan.note = "Kafka's standard ports are not available, so each node has its own ports on 127.0.0.1.";
    return plan;
}

} // namespace

std::string Endpoint::text() const {
    return host.find(':') == std::string::npos ? fmt::format("{}:{}", host, port)
                                               : fmt::format("[{}]:{}", host, port);
}

base::Result<Endpoint> Endpoint::parse(std::string_view text) {
    const auto colon = text.rfind(':');
    if (colon == std::string_view::npos) return invalid_address(text, "it has no port");

    std::string_view host = text.substr(0, colon);
    const std::string_view digits = text.substr(colon + 1);
    if (host.size() >= 2 && host.front() == '[' && host.back() == ']') host = host.substr(1, host.size() - 2);
    if (host.empty()) return invalid_address(text, "it has no host");

    unsigned port = 0;
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), port);
    if (error != std::errc{} || end != digits.data() + digits.size() || port == 0 || port > 65535)
        return invalid_address(text, "the port must be a number from 1 to 65535");

    return Endpoint(std::string(host), static_cast<std::uint16_t>(port));
}

base::Result<std::vector<Endpoint>> parse_bootstrap(std::string_view text) {
    std::vector<Endpoint> endpoints;
    while (!text.empty()) {
        const auto comma = text.find(',');
        const std::string_view entry = trimmed(text.substr(0, comma));
        text = comma == std::string_view::npos ? std::string_view{} : text.substr(comma + 1);
        if (entry.empty()) continue;

        auto parsed = Endpoint::parse(entry);
        if (!parsed) return parsed.error();
        endpoints.push_back(std::move(*parsed));
    }

    if (endpoints.empty()) return invalid_address("", "the server list is empty");
    return endpoints;
}

Endpoint AddressPlan::worker_endpoint(std::int32_t az, std::int32_t host, std::uint16_t port) const {
    if (range > 0) return {fmt::format("127.{}.{}.{}", range, az, host), port};
    return shared_endpoint(reservation_of(endpoints.at(0).at(0)) + worker_offset + host);
}

Endpoint AddressPlan::service_endpoint(std::uint16_t port) const {
    if (range > 0) return {fmt::format("127.{}.0.1", range), port};
    return shared_endpoint(reservation_of(endpoints.at(0).at(0)) + port % 100);
}

Endpoint node_endpoint(const Endpoint& node, std::uint16_t standard_port) {
    if (address_parts_of(node)) return {node.host, standard_port};
    return shared_endpoint(node.port - node.port % ports_per_node + position_in_block(standard_port));
}

std::vector<Endpoint> port_blocks_of(const Endpoint& node) {
    std::vector<Endpoint> blocks;
    for (int offset = first_node_offset; offset <= last_node_offset; offset += ports_per_node)
        blocks.push_back(shared_endpoint(reservation_of(node) + offset));
    return blocks;
}

std::int32_t reservation_of(const Endpoint& node) {
    const auto parts = address_parts_of(node);
    return parts ? parts->range : node.port - node.port % ports_per_cluster;
}

bool is_same_node(const Endpoint& one, const Endpoint& other) {
    return node_endpoint(one, 0) == node_endpoint(other, 0);
}

AddressPlan plan_in_range(const std::vector<AddressRequest>& requests, std::int32_t range) {
    AddressPlan plan;
    plan.range = range;
    for (const AddressRequest& request : requests) {
        auto& node = plan.endpoints.emplace_back();
        for (const std::uint16_t port : request.ports)
            node.emplace_back(fmt::format("127.{}.{}.{}", range, request.az, request.host), port);
    }
    return plan;
}

std::optional<Endpoint> first_endpoint_in_use(const AddressPlan& plan,
                                              const std::function<bool(const Endpoint&)>& can_bind_there) {
    for (const auto& node : plan.endpoints) {
        for (const Endpoint& endpoint : node)
            if (!can_bind_there(endpoint)) return endpoint;
    }
    return {};
}

std::optional<AddressParts> address_parts_of(const Endpoint& endpoint) {
    constexpr std::uint32_t loopback = 127;
    const auto address = platform::parse_ipv4(endpoint.host);
    if (!address) return {};

    const std::uint32_t number = *address;
    const auto byte = [&](unsigned shift) { return static_cast<std::int32_t>((number >> shift) & 0xFFU); };
    if (number >> 24U != loopback || byte(16) == 0) return {};
    return AddressParts{byte(16), byte(8), byte(0)};
}

base::Result<AddressPlan> plan_addresses(const std::vector<AddressRequest>& requests,
                                         const std::function<bool(const Endpoint&)>& can_bind_there,
                                         std::int32_t first_range) {
    for (std::int32_t range = first_range; range <= last_range; ++range) {
        AddressPlan plan = plan_in_range(requests, range);
        if (!first_endpoint_in_use(plan, can_bind_there)) return plan;
    }

    for (int first = first_shared_port; first < last_shared_port; first += ports_per_cluster) {
        AddressPlan plan = plan_port_blocks(requests, first);
        if (!first_endpoint_in_use(plan, can_bind_there)) return plan;
    }

    return base::Error(
        base::ErrorCategory::other,
        "No free addresses for the cluster: all ranges from 127.10.0.0/16 up and all port blocks "
        "on 127.0.0.1 are unavailable. Stop other clusters or programs that use these ports.");
}

bool can_bind(const Endpoint& endpoint) {
    return platform::can_listen(endpoint.host, endpoint.port);
}

} // namespace net
