// Opens the listening sockets of a TCP service. For .cpp files only, because it includes Asio. Any thread.
#pragma once

#include "io/net/address.h"

#include <boost/asio/ip/tcp.hpp>

namespace net {

/// Listens on the numeric address `at`. Port 0 picks a free port. After a failure, the result is empty.
///
/// If "localhost" leads to `at`, it also listens on the other one of 127.0.0.1 and ::1, unless the machine
/// lacks it. Another user could otherwise receive the requests there, so it is an error if that is in use.
std::vector<boost::asio::ip::tcp::acceptor>
open_acceptors(boost::asio::io_context& context, const Endpoint& at, boost::system::error_code& error);

} // namespace net
