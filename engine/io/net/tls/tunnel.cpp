#include "io/net/tls/tunnel.h"

#include "io/crypto/digest.h"
#include "io/net/acceptors.h"
#include "io/net/loop.h"
#include "io/net/peer_user.h"
#include "io/net/socket_endpoint.h"
#include "platform/addresses.h"
#include "platform/descriptor.h"
#include "platform/peers.h"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/connect.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/generic/stream_protocol.hpp>
#include <boost/asio/local/stream_protocol.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/redirect_error.hpp>
#include <boost/asio/ssl.hpp>
#include <boost/asio/ssl/impl/src.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/write.hpp>
#include <fmt/format.h>
#include <future>
#include <list>

namespace net {
namespace tunnel {

namespace asio = boost::asio;
using asio::awaitable;
using asio::use_awaitable;
using asio::ip::tcp;
using boost::system::error_code;
using boost::system::system_error;
using LocalSocket = asio::generic::stream_protocol::socket;
using Key = std::vector<base::Byte>;

/// One TLS connection, and the local connection that it carries.
struct Link {
    Link(tcp::socket socket, asio::ssl::context& context)
        : tls(std::move(socket), context), local(tls.get_executor()), deadline(tls.get_executor()) {}

    void close() {
        error_code ignored;
        tls.next_layer().close(ignored);
        local.close(ignored);
    }

    asio::ssl::stream<tcp::socket> tls;
    LocalSocket local;
    asio::steady_timer deadline; ///< For everything before the relaying starts.
};
using LinkPtr = std::shared_ptr<Link>;

int key_index() {
    static const int index = SSL_CTX_get_ex_new_index(0, nullptr, nullptr, nullptr, nullptr);
    return index;
}

unsigned provide_key(SSL* ssl, const char*, unsigned char* out, unsigned room) {
    const Key& key = *static_cast<const Key*>(SSL_CTX_get_ex_data(SSL_get_SSL_CTX(ssl), key_index()));
    if (key.size() > room) return 0;
    std::memcpy(out, key.data(), key.size());
    return static_cast<unsigned>(key.size());
}

unsigned provide_identity_and_key(SSL* ssl, const char*, char* identity, unsigned length, unsigned char* out,
                                  unsigned room) {
    std::snprintf(identity, length, "riparium");
    return provide_key(ssl, identity, out, room);
}

} // namespace tunnel

struct TunnelState {
    explicit TunnelState(const std::string& token)
        : key(crypto::hmac(crypto::Digest::sha256, base::as_bytes(token),
                           base::as_bytes(std::string_view("riparium tunnel")))) {
        SSL_CTX* const native = context.native_handle();

        SSL_CTX_set_ex_data(native, tunnel::key_index(), &key);
        SSL_CTX_set_psk_server_callback(native, tunnel::provide_key);
        SSL_CTX_set_psk_client_callback(native, tunnel::provide_identity_and_key);
        SSL_CTX_set_ciphersuites(native, "TLS_AES_128_GCM_SHA256");
        SSL_CTX_set_num_tickets(native, 0);

        loop.start();
    }
    ~TunnelState() { loop.stop(); }

    tunnel::Key key;
    Endpoint server; ///< A client's.
    boost::asio::ssl::context context{boost::asio::ssl::context::tlsv13};
    std::list<std::weak_ptr<tunnel::Link>> handshakes; ///< A server's unauthenticated clients, oldest first.
    Loop loop{"tunnel"};                               ///< Its coroutines own all sockets.
};

namespace tunnel {

// The coroutines report failures by throwing system_error, which ends the link.

LinkPtr make_link(TunnelState& state, tcp::socket socket) {
    auto link = std::make_shared<Link>(std::move(socket), state.context);
    link->deadline.expires_after(std::chrono::seconds(10));
    link->deadline.async_wait([weak = std::weak_ptr(link)](const error_code& cancelled) {
        if (const LinkPtr late = weak.lock(); late && !cancelled) late->close();
    });
    return link;
}

awaitable<void> authenticate(Link& link, asio::ssl::stream_base::handshake_type role) {
    platform::close_on_exec(link.tls.next_layer().native_handle());
    link.tls.next_layer().set_option(tcp::no_delay(true));
    link.tls.next_layer().set_option(asio::socket_base::keep_alive(true));
    co_await link.tls.async_handshake(role, use_awaitable);
    // A server without the token could complete the handshake with any certificate.
    if (SSL_session_reused(link.tls.native_handle()) != 1)
        throw system_error(asio::error::no_protocol_option);
}

awaitable<void> write_message(Link& link, const std::string& text) {
    std::array<base::Byte, sizeof(std::uint32_t)> size{};
    base::store_be(size.data(), static_cast<std::uint32_t>(text.size()));
    const std::string message = std::string(base::as_text(size)) + text;
    co_await asio::async_write(link.tls, asio::buffer(message), use_awaitable);
}

awaitable<std::string> read_message(Link& link) {
    constexpr std::uint32_t max_message_bytes = 4 << 20;
    std::array<base::Byte, sizeof(std::uint32_t)> header{};
    co_await asio::async_read(link.tls, asio::buffer(header), use_awaitable);
    const auto size = base::load_be<std::uint32_t>(header.data());
    if (size > max_message_bytes) throw system_error(asio::error::message_size);
    std::string text(size, '\0');
    co_await asio::async_read(link.tls, asio::buffer(text), use_awaitable);
    co_return text;
}

/// The end of the input is passed on, so that the other direction can still deliver its last bytes.
template <class From, class To>
awaitable<void> copy_bytes(LinkPtr link, From& from, To& to) {
    std::vector<char> bytes(64 << 10);
    error_code error;
    auto without_throwing = asio::redirect_error(use_awaitable, error);

    while (!error) {
        const std::size_t size = co_await from.async_read_some(asio::buffer(bytes), without_throwing);
        if (!error) co_await asio::async_write(to, asio::buffer(bytes, size), without_throwing);
    }

    if (error == asio::error::eof || error == asio::ssl::error::stream_truncated)
        to.lowest_layer().shutdown(asio::socket_base::shutdown_send, error);
    if (error) link->close();
}

void start_relaying(const LinkPtr& link) {
    error_code not_tcp;
    link->local.set_option(tcp::no_delay(true), not_tcp);
    platform::close_on_exec(link->local.native_handle());
    link->deadline.cancel();
    asio::co_spawn(link->tls.get_executor(), copy_bytes(link, link->tls, link->local), asio::detached);
    asio::co_spawn(link->tls.get_executor(), copy_bytes(link, link->local, link->tls), asio::detached);
}

awaitable<void> serve(TunnelState& state, tcp::socket socket, TunnelServer::Router router) {
    // The oldest handshake is closed, so that idle connections cannot block a client with the token.
    constexpr std::size_t max_handshakes = 128;

    const LinkPtr link = make_link(state, std::move(socket));
    state.handshakes.remove_if([](const auto& it) { return it.expired(); });
    if (state.handshakes.size() == max_handshakes) {
        state.handshakes.front().lock()->close();
        state.handshakes.pop_front();
    }
    state.handshakes.push_back(link);

    co_await authenticate(*link, asio::ssl::stream_base::server);
    state.handshakes.remove_if([&link](const auto& it) { return it.lock() == link; });

    const std::string request = co_await read_message(*link);
    const TunnelServer::Route route = router(request);

    if (route.socket >= 0) link->local.assign(asio::local::stream_protocol(), route.socket);
    if (route.target) {
        const LocalSocket::endpoint_type target =
            tcp::endpoint(asio::ip::make_address(route.target->host), route.target->port);
        co_await link->local.async_connect(target, use_awaitable);
        if (!platform::reaches_own_server(link->local.native_handle())) co_return;
    }

    co_await write_message(*link, route.response);
    if (link->local.is_open()) start_relaying(link);
}

/// Returns the response, and then relays `local` if it is open.
awaitable<std::string> call(TunnelState& state, std::string request, LocalSocket local) {
    tcp::resolver resolver(state.loop.context());
    const std::string port = std::to_string(state.server.port);
    const auto addresses = co_await resolver.async_resolve(state.server.host, port, use_awaitable);

    const LinkPtr link = make_link(state, tcp::socket(state.loop.context()));
    co_await asio::async_connect(link->tls.next_layer(), addresses, use_awaitable);
    co_await authenticate(*link, asio::ssl::stream_base::client);

    co_await write_message(*link, request);
    std::string response = co_await read_message(*link);

    link->local = std::move(local);
    if (link->local.is_open()) start_relaying(link);
    co_return response;
}

template <class Acceptor, class Handler>
awaitable<void> accept_forever(Acceptor acceptor, Handler handle) {
    error_code error;
    auto without_throwing = asio::redirect_error(use_awaitable, error);

    for (asio::steady_timer pause(acceptor.get_executor());;) {
        auto socket = co_await acceptor.async_accept(without_throwing);
        if (!error) {
            platform::close_on_exec(socket.native_handle());
            handle(std::move(socket));
            continue;
        }

        pause.expires_after(std::chrono::milliseconds(200)); // The process may be out of file descriptors.
        co_await pause.async_wait(use_awaitable);
    }
}

base::Error listen_error(const std::string& address, const error_code& error) {
    return {base::ErrorCategory::network, fmt::format("Cannot listen on {}: {}.", address, error.message())};
}

base::Result<> listen(TunnelState& state, const Endpoint& at,
                      const std::function<void(tcp::socket)>& handle) {
    error_code error;
    for (tcp::acceptor& acceptor : open_acceptors(state.loop.context(), at, error))
        asio::co_spawn(state.loop.context(), accept_forever(std::move(acceptor), handle), asio::detached);
    return error ? listen_error(at.text(), error) : base::Result<>();
}

base::Error call_error(const Endpoint& server, const error_code& error) {
    const int reason = error.category() == asio::error::get_ssl_category()
                           ? ERR_GET_REASON(static_cast<unsigned long>(error.value()))
                           : 0;

    // OpenSSL 3.0 and later versions report a wrong key with different alerts.
    if (reason == SSL_R_SSLV3_ALERT_ILLEGAL_PARAMETER || reason == SSL_R_TLSV1_ALERT_DECRYPT_ERROR) {
        return {base::ErrorCategory::permission_denied,
                fmt::format("{} has rejected the token.", server.text())};
    }

    return {base::ErrorCategory::network,
            fmt::format("Cannot connect to {}: {}.", server.text(),
                        error == asio::error::operation_aborted ? "Timed out" : error.message())};
}

} // namespace tunnel

TunnelServer::TunnelServer(const std::string& token) : state_(std::make_unique<TunnelState>(token)) {}
TunnelServer::~TunnelServer() = default;

base::Result<> TunnelServer::listen(const Endpoint& at, const Router& router) {
    return tunnel::listen(*state_, at, [&state = *state_, router](tunnel::tcp::socket socket) {
        boost::asio::co_spawn(state.loop.context(), tunnel::serve(state, std::move(socket), router),
                              boost::asio::detached);
    });
}

TunnelClient::TunnelClient(Endpoint server, const std::string& token)
    : state_(std::make_unique<TunnelState>(token)) {
    state_->server = std::move(server);
}
TunnelClient::~TunnelClient() = default;

base::Result<std::string> TunnelClient::request(const std::string& text) {
    const auto response = std::make_shared<std::promise<base::Result<std::string>>>();
    auto future = response->get_future();

    const auto respond = [response, &server = state_->server](const std::exception_ptr& failure,
                                                              std::string value) {
        try {
            if (failure) std::rethrow_exception(failure);
            response->set_value(std::move(value));
        } catch (const tunnel::system_error& error) {
            response->set_value(tunnel::call_error(server, error.code()));
        }
    };

    auto& context = state_->loop.context();
    boost::asio::co_spawn(context, tunnel::call(*state_, text, tunnel::LocalSocket(context)), respond);
    return future.get();
}

base::Result<> TunnelClient::forward(const Endpoint& at, const std::string& text) {
    return tunnel::listen(*state_, at, [&state = *state_, at, text](tunnel::tcp::socket socket) {
        const auto remote = socket_endpoint(socket.native_handle(), platform::SocketEnd::remote);
        if (remote && identify_peer(at, *remote) == PeerKind::owner) {
            boost::asio::co_spawn(state.loop.context(), tunnel::call(state, text, std::move(socket)),
                                  boost::asio::detached);
        }
    });
}

base::Result<> TunnelClient::forward(const std::filesystem::path& at, const std::string& text) try {
    using Unix = boost::asio::local::stream_protocol;
    Unix::acceptor acceptor(state_->loop.context(), Unix::endpoint(at.string()));
    platform::close_on_exec(acceptor.native_handle());

    const auto handle = [&state = *state_, text](Unix::socket socket) {
        boost::asio::co_spawn(state.loop.context(), tunnel::call(state, text, std::move(socket)),
                              boost::asio::detached);
    };

    boost::asio::co_spawn(state_->loop.context(), tunnel::accept_forever(std::move(acceptor), handle),
                          boost::asio::detached);
    return {};
} catch (const tunnel::system_error& error) {
    return tunnel::listen_error(at.string(), error.code());
}

} // namespace net
