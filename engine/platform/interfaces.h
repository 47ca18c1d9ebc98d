#pragma once
// Finds this machine's addresses. Any thread.

#include <string>
#include <vector>

namespace platform {

/// Returns the IPv4 address of a Docker, Podman, Incus or LXC bridge, which both containers and the host can
/// reach. Empty if none is up.
std::string container_bridge_address();
/// Returns the IPv4 address of the default route's interface, or else of the first interface that is not a
/// container bridge. Empty if none is up.
std::string local_network_address();
std::string host_name();
/// Returns the IPv4 addresses of this machine, including loopback, that `host` resolves to, or all of them
/// if it is empty. A name can block for a DNS lookup.
std::vector<std::string> own_addresses_of(const std::string& host);

} // namespace platform
