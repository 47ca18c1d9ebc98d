#include "io/net/acceptors.h"

#include "platform/descriptor.h"

#include <boost/asio/io_context.hpp>

namespace net {

using boost::asio::ip::tcp;

std::vector<tcp::acceptor> open_acceptors(boost::asio::io_context& context, const Endpoint& at,
                                          boost::system::error_code& error) {
    std::vector<tcp::acceptor> acceptors;

    const auto listen = [&](const std::string& host, std::uint16_t port) {
        const tcp::endpoint endpoint(boost::asio::ip::make_address(host, error), port);
        tcp::acceptor acceptor(context);
        if (!error) acceptor.open(endpoint.protocol(), error);
        if (!error) platform::close_on_exec(acceptor.native_handle());
        if (!error) acceptor.set_option(tcp::acceptor::reuse_address(true), error);
        if (!error) acceptor.bind(endpoint, error);
        if (!error) acceptor.listen(tcp::acceptor::max_listen_connections, error);
        if (!error) acceptors.push_back(std::move(acceptor));
    };

    // A port that the kernel picks for one address can be in use on the other.
    for (int attempts = at.port == 0 ? 10 : 1; attempts > 0 && acceptors.empty(); --attempts) {
        listen(at.host, at.port);
        if (error || (at.host != "127.0.0.1" && at.host != "0.0.0.0" && at.host != "::1")) break;

        listen(at.host == "::1" ? "127.0.0.1" : "::1", acceptors.front().local_endpoint(error).port());
        if (error.value() == EAFNOSUPPORT || error.value() == EADDRNOTAVAIL) error = {};
        if (error) acceptors.clear();
    }

    return acceptors;
}

} // namespace net
