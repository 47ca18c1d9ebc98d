#pragma once
// Listener addresses and the address plan that imitates MSK: cluster k uses 127.(10+k).0.0/16, AZ a is the
// subnet 127.(10+k).a.0/24, and every broker uses the standard ports on its own address.
//
// If another program has such a port on all addresses, or the machine has only 127.0.0.1, the nodes share
// that address. The cluster then owns a thousand ports, such as 19000 to 19999: its REST APIs are below
// 19090, a block of ten for each node follows, and its JVMs are above 19780. Any thread.

#include "base/result.h"

#include <compare>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace net {

/// A numeric IP address or host name, and a TCP port.
struct Endpoint {
    std::string host;
    std::uint16_t port = 0;

    Endpoint() = default;
    Endpoint(std::string h, std::uint16_t p) : host(std::move(h)), port(p) {}
    auto operator<=>(const Endpoint&) const = default;

    /// Formats the endpoint as "127.10.1.1:9092" or "[::1]:9092".
    std::string text() const;
    /// Parses the format of text().
    static base::Result<Endpoint> parse(std::string_view text);
};

/// Parses a bootstrap.servers list ("a:1,b:2"), ignoring spaces. The error names the first invalid entry.
base::Result<std::vector<Endpoint>> parse_bootstrap(std::string_view text);

/// The addresses that one node needs. `az` and `host` (within the AZ) range from 1 to 254.
struct AddressRequest {
    std::int32_t az = 1;
    std::int32_t host = 1;
    std::vector<std::uint16_t> ports;
};

struct AddressPlan {
    std::vector<std::vector<Endpoint>> endpoints; ///< Per request, in the order of its ports.
    std::int32_t range = -1;                      ///< The N of 127.N.0.0/16, or -1 for the fallback.
    std::string note;                             ///< A message for the user if the fallback is used.

    /// Returns 127.N.`az`.`host`:`port`, or its substitute on 127.0.0.1. REQUIRES: `host` is above 180.
    Endpoint worker_endpoint(std::int32_t az, std::int32_t host, std::uint16_t port) const;
    /// Returns the address of a REST API, which belongs to no AZ: 127.N.0.1:`port`, or its substitute.
    Endpoint service_endpoint(std::uint16_t port) const;
};

/// Returns where the node that listens at `node` serves `standard_port`: a listener's, 11001 or 11002.
Endpoint node_endpoint(const Endpoint& node, std::uint16_t standard_port);
/// Whether two listeners of a local cluster belong to one node.
bool is_same_node(const Endpoint& one, const Endpoint& other);
/// Returns the first port of every block that a node of the same cluster as `node` can have on 127.0.0.1.
std::vector<Endpoint> port_blocks_of(const Endpoint& node);
/// Identifies the addresses of the node's cluster: the N of 127.N.0.0/16, or the first of its shared ports.
std::int32_t reservation_of(const Endpoint& node);

/// Picks the first range, starting at `first_range`, in which every endpoint can be bound. Falls back to
/// 127.0.0.1 with one block of ports per node, and fails if those are in use too. If another process takes a
/// port between planning and listening, plan again from the next range.
base::Result<AddressPlan> plan_addresses(const std::vector<AddressRequest>& requests,
                                         const std::function<bool(const Endpoint&)>& can_bind,
                                         std::int32_t first_range = 10);

/// Returns the plan for 127.`range`.0.0/16 without checking that it is free.
AddressPlan plan_in_range(const std::vector<AddressRequest>& requests, std::int32_t range);
/// Returns the first endpoint of the plan that cannot be bound, if any.
std::optional<Endpoint> first_endpoint_in_use(const AddressPlan& plan,
                                              const std::function<bool(const Endpoint&)>& can_bind);

/// The parts of a planned address, 127.RANGE.AZ.HOST.
struct AddressParts {
    std::int32_t range = 0;
    std::int32_t az = 0;
    std::int32_t host = 0;
};
/// Returns nothing for an address outside all ranges, such as 127.0.0.1.
std::optional<AddressParts> address_parts_of(const Endpoint& endpoint);

/// Checks whether the endpoint is available by binding and closing a socket.
bool can_bind(const Endpoint& endpoint);

} // namespace net
