#pragma once
// Makes a listening socket drop external packets, as in a network partition. Without this the kernel would
// complete the TCP handshake, and clients would report a protocol timeout instead of a connect timeout.
// The listener demands the highest TTL, which only the cluster's nodes send (RFC 5082). That needs no
// privilege, and is no access control. Any thread. Source: decision 0012.

#include <cstdint>

namespace platform {

/// Starts or stops dropping packets on an IPv4 socket. Sockets that it accepts inherit the setting.
void set_blackhole(int socket, bool drops);
/// Lets an outgoing socket reach such a listener. Call it before connecting.
void bypass_blackholes(int socket);
/// Returns how many packets the socket has dropped since it was opened, or 0 if this is unknown.
std::uint32_t dropped_packets(int socket);

} // namespace platform
