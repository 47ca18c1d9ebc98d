#include "io/net/address.h"

#include "platform/addresses.h"
#include "platform/sockets.h"

#include <charconv>
#include <fmt/format.h>

namespace net {
namespace {

constexpr std::int32_t last_range = 254;
constexpr std::uint16_t block_size = 10; // The ports per node in the 127.0.0.1 fallback.
constexpr std::uint32_t first_block = 19090;
constexpr std::uint32_t last_block = 60000;

base::Error invalid_address(std::string_view text, std::string_view why) {
    return {base::ErrorCategory::invalid_argument, fmt::format("\"{}\" is not an address: {}", text, why)};
}

std::string_view trimmed(std::string_view text) {
    while (!text.empty() && (text.front() == ' ' || text.front() == '\t')) text.remove_prefix(1);
    while (!text.empty() && (text.back() == ' ' || text.back() == '\t')) text.remove_suffix(1);
    return text;
}

AddressPlan plan_port_blocks(const std::vector<AddressRequest>& requests, std::uint32_t first_port) {
    AddressPlan plan;
    std::uint32_t block = first_port;
    for (const AddressRequest& request : requests) {
        auto& node = plan.endpoints.emplace_back();
        for (std::size_t i = 0; i < request.ports.size(); ++i)
            node.emplace_back("127.0.0.1", static_cast<std::uint16_t>(block + i));
        block += block_size;
    }

    plan.note =
        fmt::format("Addresses of the form 127.10.1.1 are not available on this machine: every node listens "
                    "on 127.0.0.1, with its own block of {} ports from {} on.",
                    block_size, first_port);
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

    const auto span = static_cast<std::uint32_t>(requests.size()) * block_size;
    for (std::uint32_t first = first_block; first + span < last_block; first += 1000) {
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
