#pragma once
// Makes a listening socket drop external packets, as in a network partition. Without this the kernel would
// complete the TCP handshake, and clients would report a protocol timeout instead of a connect timeout.
// Requires Linux and 127.(10+k) addresses, which distinguish nodes from clients. Any thread. Source: decision
// 0012.

#include <cstdint>
#include <string>

namespace platform {

/// Drops all packets except those from the /16 of `host`, that is, from the cluster's nodes. Returns false if
/// this is unsupported.
bool enable_blackhole(int socket, const std::string& host);
/// Removes the filter. Sockets accepted in the meantime inherit it and need this call too.
void disable_blackhole(int socket);
/// Returns how many packets the socket has dropped since it was opened, or 0 if this is unknown.
std::uint32_t dropped_packets(int socket);

} // namespace platform
