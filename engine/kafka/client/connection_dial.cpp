// Reaching the peer: name lookup, TCP and the SOCKS5 handshake. Source: RFC 1928.
#include "io/net/completion_token.h"
#include "io/net/peer_user.h"
#include "kafka/client/connection_state.h"
#include "kafka/client/handoff.h"
#include "platform/addresses.h"
#include "platform/descriptor.h"
#include "platform/peers.h"

#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>

#include <algorithm>
#include <thread>

namespace client {
namespace {

using boost::asio::ip::tcp;

constexpr std::size_t max_addresses_per_host = 8;
constexpr std::size_t max_host_name_length = 255;
constexpr char socks_version = 5, socks_no_authentication = 0, socks_connect = 1;
constexpr char socks_ipv4 = 1, socks_domain_name = 3, socks_ipv6 = 4;

struct HostLookup {
    std::string failure; // Empty if the name is merely unknown.
    std::vector<tcp::endpoint> addresses;

    HostLookup() = default;
};

HostLookup look_up_host(const net::Endpoint& peer) {
    const platform::ResolvedHost resolved = platform::resolve_host(peer.host, peer.port);
    HostLookup found;
    found.failure = resolved.failure;

    for (const std::string& host : resolved.addresses) {
        boost::system::error_code invalid;
        const tcp::endpoint address(boost::asio::ip::make_address(host, invalid), peer.port);
        if (invalid) continue;
        if (std::ranges::count(found.addresses, address) == 0) found.addresses.push_back(address);
    }

    // As in Java, IPv4 comes first.
    std::ranges::stable_partition(found.addresses,
                                  [](const tcp::endpoint& a) { return a.address().is_v4(); });
    if (found.addresses.size() > max_addresses_per_host) found.addresses.resize(max_addresses_per_host);
    return found;
}

/// getaddrinfo() cannot be cancelled, so it runs on a thread that nobody waits for. Asio's resolver would
/// make all lookups, and the destruction of the io_context, wait for a hanging one.
bool start_lookup(const net::Endpoint& peer, const std::function<void(HostLookup)>& deliver) {
    try {
        std::thread([peer, deliver] { deliver(look_up_host(peer)); }).detach();
        return true;
    } catch (const std::system_error&) {
        return false;
    }
}

std::string socks_connect_request(const net::Endpoint& target) {
    std::string request{socks_version, socks_connect, 0};

    boost::system::error_code is_name;
    const auto address = boost::asio::ip::make_address(target.host, is_name);
    if (is_name) {
        request += socks_domain_name;
        request += static_cast<char>(target.host.size());
        request += target.host;
    } else if (address.is_v4()) {
        request += socks_ipv4;
        for (const unsigned char byte : address.to_v4().to_bytes()) request += static_cast<char>(byte);
    } else {
        request += socks_ipv6;
        for (const unsigned char byte : address.to_v6().to_bytes()) request += static_cast<char>(byte);
    }

    request += static_cast<char>(target.port >> 8U);
    request += static_cast<char>(target.port & 0xFFU);
    return request;
}

std::string socks_failure_text(char reply) {
    constexpr std::array causes{"general failure",     "not allowed by its rules",
                                "network unreachable", "host unreachable or unknown",
                                "connection refused",  "timed out"};
    const auto index = static_cast<std::size_t>(static_cast<unsigned char>(reply) - 1);
    return fmt::format("the SOCKS5 proxy could not connect to it ({})",
                       index < causes.size() ? causes[index] : "unsupported request");
}

/// Sends `request` and returns the next `size` bytes, or an empty string if the connection ends first.
Awaitable<std::string> socks_exchange(tcp::socket& socket, const std::string& request, std::size_t size) {
    std::string response(size, '\0');
    auto [write_error, sent] =
        co_await boost::asio::async_write(socket, boost::asio::buffer(request), net::awaiting);
    if (write_error) co_return std::string();
    auto [read_error, read] =
        co_await boost::asio::async_read(socket, boost::asio::buffer(response), net::awaiting);
    if (read_error) response.clear();
    co_return response;
}

} // namespace

base::Error Connection::State::dial_error(SetupProblem problem, std::string_view why) {
    if (!options.socks_proxy) return setup_error(problem, why);

    const std::string cause = options.proxy_failure ? options.proxy_failure() : "";
    if (!cause.empty()) return setup_error(problem, cause);
    return setup_error(problem, fmt::format("SOCKS5 proxy {}: {}", options.socks_proxy->text(), why));
}

Awaitable<base::Result<std::vector<tcp::endpoint>>> Connection::State::resolve(base::Instant deadline) {
    const net::Endpoint peer = options.socks_proxy.value_or(endpoint);
    if (peer.host.empty() || peer.host.size() > max_host_name_length)
        co_return dial_error(SetupProblem::unknown_host, "the host name is invalid");

    boost::system::error_code is_name;
    const auto address = boost::asio::ip::make_address(peer.host, is_name);
    if (!is_name) co_return std::vector<tcp::endpoint>(1, tcp::endpoint(address, peer.port));

    Handoff<HostLookup> lookup(setup_timer);
    if (!start_lookup(peer, lookup.sender()))
        co_return dial_error(SetupProblem::other, "no thread could be started for the name lookup");
    while (open && !lookup.ready() && timeout_now() < deadline) {
        setup_timer.expires_at(real_time_of(deadline));
        co_await setup_timer.async_wait(net::awaiting);
    }
    if (!lookup.ready()) co_return dial_error(SetupProblem::timed_out, "the name lookup timed out");

    HostLookup found = lookup.take();
    if (!found.addresses.empty()) co_return std::move(found.addresses);
    if (found.failure.empty()) co_return dial_error(SetupProblem::unknown_host, "the host name is unknown");
    co_return dial_error(SetupProblem::other, fmt::format("the name lookup failed: {}", found.failure));
}

Awaitable<base::Result<>> Connection::State::connect_to_any(const std::vector<tcp::endpoint>& addresses,
                                                            base::Instant deadline) {
    boost::system::error_code first_error;
    for (std::size_t i = 0; i < addresses.size() && open && timeout_now() < deadline; ++i) {
        boost::system::error_code error;
        socket.close(error);
        socket.open(addresses[i].protocol(), error);
        if (!error) {
            platform::close_on_exec(socket.native_handle());
            if (options.is_admitted) platform::mark_as_admitted(socket.native_handle());
            bind_source();

            // A silent address leaves time for the remaining ones.
            const base::Instant now = timeout_now();
            abort_connect_at(now + (deadline - now) / static_cast<int>(addresses.size() - i));
            const auto [result] = co_await socket.async_connect(addresses[i], net::awaiting);
            if (!result && socket.is_open()) co_return base::Result<>();
            error = result;
        }

        if (!first_error) first_error = error;
    }

    if (!first_error || first_error == boost::asio::error::operation_aborted)
        co_return dial_error(SetupProblem::timed_out, "the connection attempt timed out");
    const bool refused = first_error == boost::asio::error::connection_refused;
    co_return dial_error(refused ? SetupProblem::refused : SetupProblem::other, first_error.message());
}

Awaitable<base::Result<>> Connection::State::open_tunnel() {
    // TLS would verify an empty name against nothing.
    if (endpoint.host.empty() || endpoint.host.size() > max_host_name_length)
        co_return setup_error(SetupProblem::unknown_host, "the host name is invalid");
    const std::string greeting{socks_version, 1, socks_no_authentication};
    const std::string method = co_await socks_exchange(socket, greeting, 2);
    if (method.empty() || method[0] != socks_version)
        co_return dial_error(SetupProblem::foreign_protocol, "it does not respond as a SOCKS5 proxy");
    if (method[1] != socks_no_authentication) {
        co_return dial_error(SetupProblem::foreign_protocol,
                             "it requires authentication, which is not supported");
    }

    // The reply has a version, a status, a reserved byte, an address type, an address and a port.
    const std::string request = socks_connect_request(endpoint);
    const std::string head = co_await socks_exchange(socket, request, 5);
    // ssh -D reports every failure by closing the connection.
    if (head.empty()) co_return setup_error(SetupProblem::closed, "the SOCKS5 proxy could not connect to it");
    if (head[1] != 0) co_return setup_error(SetupProblem::closed, socks_failure_text(head[1]));
    std::size_t rest = 2;
    if (head[3] == socks_ipv4) rest += 3;
    if (head[3] == socks_ipv6) rest += 15;
    if (head[3] == socks_domain_name) rest += static_cast<unsigned char>(head[4]);
    const std::string no_request;
    const std::string tail = co_await socks_exchange(socket, no_request, rest);
    if (tail.empty()) co_return dial_error(SetupProblem::closed, "it closed the connection");
    co_return base::Result<>();
}

} // namespace client
