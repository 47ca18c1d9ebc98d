// Reads the addresses of a TCP socket. Any thread.
#pragma once

#include "io/net/address.h"

#include <boost/asio/ip/tcp.hpp>
#include <optional>

namespace net {

/// One end of a socket. `query` is getsockname or getpeername; the latter fails unless it is connected.
inline std::optional<Endpoint> socket_endpoint(int socket, int (*query)(int, sockaddr*, socklen_t*)) {
    boost::asio::ip::tcp::endpoint endpoint;
    auto size = static_cast<socklen_t>(endpoint.capacity());
    if (query(socket, endpoint.data(), &size) != 0) return std::nullopt;
    const auto family = endpoint.data()->sa_family;
    if (family != AF_INET && family != AF_INET6) return std::nullopt;
    return Endpoint(endpoint.address().to_string(), endpoint.port());
}

} // namespace net
