// Reads the addresses of a TCP socket. Any thread.
#pragma once

#include "io/net/address.h"
#include "platform/addresses.h"

#include <boost/asio/ip/tcp.hpp>
#include <optional>

namespace net {

/// One end of a socket. Only a connected one has a remote end.
inline std::optional<Endpoint> socket_endpoint(int socket, platform::SocketEnd end) {
    const auto address = platform::socket_address(socket, end);
    if (!address) return std::nullopt;
    return Endpoint(address->host, address->port);
}

} // namespace net
