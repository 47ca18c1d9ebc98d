#pragma once
// IP addresses and name lookups. Any thread.

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace platform {

struct SocketAddress {
    std::string host; ///< A numeric address.
    std::uint16_t port = 0;
};

enum class SocketEnd { local, remote };

struct ResolvedHost {
    std::vector<std::string> addresses; ///< Numeric, in the system's order of preference.
    std::string failure;                ///< Empty after a success, and if the name is merely unknown.
};

inline constexpr std::size_t ipv4_bytes = 4, ipv6_bytes = 16;

/// Returns 0x7f000001 for "127.0.0.1".
std::optional<std::uint32_t> parse_ipv4(const std::string& text);

/// Returns the bytes of an IPv4 or IPv6 address in network order, or none. A zone ("%eth0") is invalid.
std::vector<std::uint8_t> parse_ip(const std::string& text);

/// The reverse of parse_ip(). Returns nothing for another number of bytes.
std::optional<std::string> format_ip(std::span<const std::uint8_t> bytes);

/// Returns nothing unless it is an IP socket. Only a connected one has a remote end.
std::optional<SocketAddress> socket_address(int socket, SocketEnd end);

/// Looks up a TCP server. It blocks, and cannot be cancelled.
ResolvedHost resolve_host(const std::string& host, std::uint16_t port);

} // namespace platform
