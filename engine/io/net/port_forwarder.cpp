#include "io/net/port_forwarder.h"

#include "base/log.h"
#include "io/net/acceptors.h"
#include "platform/descriptor.h"
#include "platform/peers.h"

#include <array>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>
#include <fmt/format.h>
#include <list>

namespace net {
namespace {

using boost::asio::ip::tcp;
using boost::system::error_code;

constexpr std::size_t max_relays = 1000;
constexpr auto relay_connect_timeout = std::chrono::seconds(1);
constexpr auto forwarder_accept_retry_delay = std::chrono::milliseconds(200);

bool is_connection_of(PeerKind kind, const tcp::socket& client) {
    error_code error;
    const tcp::endpoint local = client.local_endpoint(error), remote = client.remote_endpoint(error);
    return !error && identify_peer({local.address().to_string(), local.port()},
                                   {remote.address().to_string(), remote.port()}) == kind;
}

/// One client connection and its connection to a target. Its pending operations keep it alive.
class Relay : public std::enable_shared_from_this<Relay> {
public:
    Relay(tcp::socket client, std::vector<Endpoint> targets, bool for_owner)
        : client_(std::move(client)), target_(client_.get_executor()), timeout_(client_.get_executor()),
          targets_(std::move(targets)), for_owner_(for_owner) {}

    void connect(std::size_t index) {
        if (index == targets_.size() || !client_.is_open()) return close();

        error_code error;
        const tcp::endpoint to(boost::asio::ip::make_address(targets_[index].host, error),
                               targets_[index].port);
        if (error || !open_target_socket()) return close();

        timeout_.expires_after(relay_connect_timeout);
        timeout_.async_wait([self = shared_from_this()](error_code cancelled) {
            if (!cancelled && !self->connected_) self->target_.cancel(cancelled);
        });

        target_.async_connect(to, [self = shared_from_this(), index](const error_code& failed) {
            self->timeout_.cancel();
            if (failed) return self->connect(index + 1);
            if (!platform::reaches_own_server(self->target_.native_handle())) return self->connect(index + 1);

            self->connected_ = true;
            self->pump(self->client_, self->target_, self->requests_);
            self->pump(self->target_, self->client_, self->responses_);
        });
    }

    void close() {
        error_code ignored;
        client_.close(ignored);
        target_.close(ignored);
    }

private:
    using Chunk = std::array<char, 16384>;

    bool open_target_socket() {
        error_code error;
        target_.close(error);
        const auto source = client_.remote_endpoint(error).address();
        if (!error) target_.open(tcp::v4(), error);
        if (error || (!for_owner_ && !platform::mark_as_proxy(target_.native_handle()))) return false;
        platform::close_on_exec(target_.native_handle());
        target_.set_option(tcp::no_delay(true), error);
        client_.set_option(tcp::no_delay(true), error);

        if (source.is_v4()) target_.bind({source, 0}, error);
        return !error;
    }

    void pump(tcp::socket& from, tcp::socket& to, Chunk& chunk) {
        auto on_written = [self = shared_from_this(), &from, &to, &chunk](const error_code& error,
                                                                          std::size_t) {
            if (error) return self->close();
            self->pump(from, to, chunk);
        };

        from.async_read_some(boost::asio::buffer(chunk), [this, on_written, &from, &to,
                                                          &chunk](error_code error, std::size_t size) {
            if (!error) return boost::asio::async_write(to, boost::asio::buffer(chunk, size), on_written);

            // A client that has finished sending may still wait for responses.
            if (error != boost::asio::error::eof || &from == &target_) return close();
            to.shutdown(tcp::socket::shutdown_send, error);
        });
    }

    tcp::socket client_, target_;
    boost::asio::steady_timer timeout_;
    const std::vector<Endpoint> targets_;
    const bool for_owner_;
    bool connected_ = false;
    Chunk requests_{}, responses_{};
};

} // namespace

struct PortForwarder::State : std::enable_shared_from_this<State> {
    struct Port {
        explicit Port(tcp::acceptor opened) : acceptor(std::move(opened)), retry(acceptor.get_executor()) {}
        tcp::acceptor acceptor;
        boost::asio::steady_timer retry;
    };

    void accept(Port& port) {
        if (!port.acceptor.is_open()) return;

        port.acceptor.async_accept(
            [self = shared_from_this(), &port](const error_code& error, tcp::socket client) {
                if (!port.acceptor.is_open()) return;
                if (!error) {
                    self->relay(std::move(client));
                    return self->accept(port);
                }

                port.retry.expires_after(
                    forwarder_accept_retry_delay); // Such as EMFILE, which would repeat at once.
                port.retry.async_wait([self, &port](const error_code&) { self->accept(port); });
            });
    }

    void relay(tcp::socket client) {
        platform::close_on_exec(client.native_handle());
        std::erase_if(relays, [](const std::weak_ptr<Relay>& relay) { return relay.expired(); });
        if (relays.size() >= max_relays) return;
        if (only && !is_connection_of(*only, client)) return warn_of_refusal(client);
        const auto started = std::make_shared<Relay>(std::move(client), targets(), only.has_value());
        relays.push_back(started);
        started->connect(0);
    }

    /// The client sees only a reset. It warns once, so that a stranger cannot fill the log.
    void warn_of_refusal(const tcp::socket& client) {
        if (only != PeerKind::owner || std::exchange(has_warned, true)) return;
        error_code ignored;
        base::log::warn("net",
                        "Port {} refused a client that it cannot identify as the cluster's owner. Run the "
                        "client with the cluster's user and group, and without additional capabilities.",
                        client.local_endpoint(ignored).port());
    }

    bool has_warned = false;
    Targets targets;
    std::optional<PeerKind> only;
    std::list<Port> ports;
    std::vector<std::weak_ptr<Relay>> relays;
};

base::Result<std::unique_ptr<PortForwarder>>
PortForwarder::open(Loop& loop, std::uint16_t port, Targets targets, const ForwarderOptions& options) {
    auto state = std::make_shared<State>();
    state->targets = std::move(targets);
    state->only = options.only;

    const bool on_localhost = options.host.empty();
    error_code error;
    for (auto& acceptor :
         open_acceptors(loop.context(), {on_localhost ? "127.0.0.1" : options.host, port}, error))
        state->ports.emplace_back(std::move(acceptor));
    if (error) {
        return base::Error(error == boost::asio::error::address_in_use ? base::ErrorCategory::network
                                                                       : base::ErrorCategory::other,
                           fmt::format("Cannot listen on {}:{} ({}).",
                                       on_localhost ? "localhost" : options.host, port, error.message()));
    }

    for (State::Port& each : state->ports) state->accept(each);
    return std::unique_ptr<PortForwarder>(new PortForwarder(std::move(state)));
}

Endpoint PortForwarder::endpoint() const {
    error_code ignored;
    const tcp::endpoint local = state_->ports.front().acceptor.local_endpoint(ignored);
    return {local.address().to_string(), local.port()};
}

PortForwarder::~PortForwarder() {
    error_code ignored;
    for (State::Port& port : state_->ports) port.acceptor.close(ignored);
    for (const std::weak_ptr<Relay>& relay : state_->relays)
        if (const auto open = relay.lock()) open->close();
}

} // namespace net
