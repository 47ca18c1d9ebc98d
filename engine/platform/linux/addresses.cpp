#include "platform/addresses.h"

#include <arpa/inet.h>
#include <netdb.h>
#include <sys/socket.h>

namespace platform {
namespace {

std::optional<SocketAddress> to_socket_address(const sockaddr* address, socklen_t size) {
    if (address->sa_family != AF_INET && address->sa_family != AF_INET6) return std::nullopt;

    char host[NI_MAXHOST], port[NI_MAXSERV];
    const int flags = NI_NUMERICHOST | NI_NUMERICSERV;
    if (::getnameinfo(address, size, host, sizeof host, port, sizeof port, flags) != 0) return std::nullopt;
    return SocketAddress{host, static_cast<std::uint16_t>(std::stoi(port))};
}

} // namespace

std::optional<std::uint32_t> parse_ipv4(const std::string& text) {
    in_addr address{};
    if (::inet_pton(AF_INET, text.c_str(), &address) != 1) return std::nullopt;
    return ntohl(address.s_addr);
}

std::vector<std::uint8_t> parse_ip(const std::string& text) {
    std::uint8_t bytes[ipv6_bytes] = {};
    if (::inet_pton(AF_INET, text.c_str(), bytes) == 1) return {bytes, bytes + ipv4_bytes};
    if (::inet_pton(AF_INET6, text.c_str(), bytes) == 1) return {bytes, bytes + ipv6_bytes};
    return {};
}

std::optional<std::string> format_ip(std::span<const std::uint8_t> bytes) {
    if (bytes.size() != ipv4_bytes && bytes.size() != ipv6_bytes) return std::nullopt;

    char text[INET6_ADDRSTRLEN] = {};
    ::inet_ntop(bytes.size() == ipv4_bytes ? AF_INET : AF_INET6, bytes.data(), text, sizeof text);
    return text;
}

std::optional<SocketAddress> socket_address(int socket, SocketEnd end) {
    sockaddr_storage storage{};
    auto* const address = reinterpret_cast<sockaddr*>(&storage);
    socklen_t size = sizeof storage;

    const auto query = end == SocketEnd::local ? ::getsockname : ::getpeername;
    if (query(socket, address, &size) != 0) return std::nullopt;
    return to_socket_address(address, size);
}

ResolvedHost resolve_host(const std::string& host, std::uint16_t port) {
    addrinfo hints{};
    hints.ai_socktype = SOCK_STREAM;
    addrinfo* list = nullptr;
    const int status = ::getaddrinfo(host.c_str(), std::to_string(port).c_str(), &hints, &list);
    if (status == EAI_NONAME || status == EAI_NODATA) return {};
    if (status != 0) return {{}, ::gai_strerror(status)};

    ResolvedHost resolved;
    for (const addrinfo* entry = list; entry; entry = entry->ai_next) {
        if (const auto address = to_socket_address(entry->ai_addr, entry->ai_addrlen))
            resolved.addresses.push_back(address->host);
    }
    ::freeaddrinfo(list);
    return resolved;
}

} // namespace platform
