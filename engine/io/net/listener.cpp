#include "io/net/listener.h"

#include "base/assert.h"
#include "base/log.h"
#include "io/net/channel.h"
#include "io/net/network_rules.h"
#include "platform/blackhole.h"
#include "platform/descriptor.h"
#include "platform/sockets.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>

#include <algorithm>

namespace net {
namespace {

using boost::asio::ip::tcp;

constexpr base::Duration initial_accept_retry_delay = std::chrono::milliseconds(20);
constexpr base::Duration max_retry_delay = std::chrono::seconds(1);

base::Error cannot_listen(const Endpoint& endpoint, const boost::system::error_code& error) {
    std::string remedy = "check the address and port";
    if (error == boost::asio::error::address_in_use)
        remedy = "another program listens there: stop it, or choose another port";
    else if (error.value() == EADDRNOTAVAIL)
        remedy = "this machine has no such address: use 127.0.0.1 or one of its own";
    else if (error == boost::asio::error::access_denied)
        remedy = "this user may not listen there: choose a port above 1023";
    else if (error.value() == EMFILE || error.value() == ENFILE)
        remedy = "too many files are open: raise the limit (ulimit -n)";

    // The error code tells the caller whether the address is merely in use or can never be bound.
    const bool taken = error == boost::asio::error::address_in_use;
    return {taken ? base::ErrorCategory::network : base::ErrorCategory::other,
            fmt::format("Cannot listen on {} ({}); {}.", endpoint.text(), error.message(), remedy)};
}

Endpoint endpoint_of(const tcp::endpoint& endpoint) {
    return {endpoint.address().to_string(), endpoint.port()};
}

/// Keeps the socket open until its peer closes it.
void discard_input(const std::shared_ptr<tcp::socket>& socket) {
    socket->async_wait(tcp::socket::wait_read, [socket](const boost::system::error_code& error) {
        constexpr std::size_t max_bytes = 1 << 20;
        if (error) return;
        const auto discarded = platform::discard_available(socket->native_handle(), max_bytes);
        if (discarded > 0 || (discarded < 0 && errno == EAGAIN)) discard_input(socket);
    });
}

} // namespace

Listener::State::State(Loop& l, ListenerConfig c, FrameHandler& h)
    : loop(l), config(std::move(c)), handler(h), acceptor(l.context()), retry(l), sweeper(l), drop_check(l),
      deferral(l) {}

base::Result<std::unique_ptr<Listener>> Listener::open(Loop& loop, ListenerConfig config,
                                                       FrameHandler& handler) {
    boost::system::error_code error;
    const auto address = boost::asio::ip::make_address(config.endpoint.host, error);
    if (error) return cannot_listen(config.endpoint, error);

    auto state = std::make_shared<State>(loop, std::move(config), handler);
    const tcp::endpoint endpoint(address, state->config.endpoint.port);

    state->acceptor.open(endpoint.protocol(), error);
    if (!error) platform::close_on_exec(state->acceptor.native_handle());
    if (!error) state->acceptor.set_option(boost::asio::socket_base::reuse_address(true), error);
    if (!error) state->acceptor.bind(endpoint, error);
    if (!error) state->acceptor.listen(boost::asio::socket_base::max_listen_connections, error);
    if (!error) state->acceptor.non_blocking(true, error);
    if (!error) state->config.endpoint = endpoint_of(state->acceptor.local_endpoint(error));
    if (error) return cannot_listen(state->config.endpoint, error);

    if (Links* const links = state->config.links)
        links->set_tls(state->config.endpoint, state->config.tls != nullptr);
    state->watch_links();

    boost::asio::post(loop.context(), [state] {
        state->report_dropped_attempts(0);
        state->accept();
    });
    return std::unique_ptr<Listener>(new Listener(std::move(state)));
}

Listener::Listener(std::shared_ptr<State> state) : state_(std::move(state)) {}
Listener::~Listener() {
    close();
}

const Endpoint& Listener::endpoint() const {
    return state_->config.endpoint;
}

void Listener::close(CloseKind kind) {
    RIPARIUM_ASSERT(state_->loop.is_safe_to_access(), "a listener closes on its loop");
    state_->close(kind);
}

void Listener::pause() {
    state_->paused = true;
}

void Listener::resume() {
    state_->paused = false;
    state_->accept();
    const auto channels = state_->channels;
    for (const auto& channel : channels) channel->resume_io();
}

ListenerCounters Listener::counters() const {
    ListenerCounters counters = state_->counters;
    counters.connections = state_->channels.size();
    return counters;
}

void Listener::State::accept() {
    // Connections to a frozen node wait in the kernel's backlog, as with a stopped process.
    if (closed || paused || accepting) return;

    accepting = true;
    acceptor.async_wait(boost::asio::socket_base::wait_read,
                        [self = shared_from_this()](const boost::system::error_code& error) {
                            self->accepting = false;
                            if (self->closed || self->paused) return;

                            boost::system::error_code failed = error;
                            tcp::socket socket(self->acceptor.get_executor());
                            if (!failed) self->acceptor.accept(socket, failed);
                            self->on_accepted(failed, std::move(socket));
                        });
}

void Listener::State::on_accepted(const boost::system::error_code& error, tcp::socket socket) {
    if (error) {
        // Ignore a peer that disconnected before accept. Back off on other errors, such as EMFILE.
        if (error == boost::asio::error::connection_aborted || error == boost::asio::error::would_block)
            return accept();
        return back_off();
    }

    retry_delay = {};
    platform::close_on_exec(socket.native_handle());
    platform::set_blackhole(socket.native_handle(), false);
    accept();

    boost::system::error_code gone;
    const tcp::endpoint remote = socket.remote_endpoint(gone);
    if (gone) return;
    const tcp::endpoint local = socket.local_endpoint(gone);
    if (gone) return;

    const std::optional<Az> origin =
        config.links ? config.links->origin_of(endpoint_of(remote), endpoint_of(local)) : std::nullopt;
    const Az peer = origin.value_or(outside);
    const bool peer_is_in_cluster = origin.has_value();
    if (!peer_is_in_cluster && config.rules && config.rules->defers(config.name))
        return defer(std::move(socket));
    if (!peer_is_in_cluster && block_by_security_groups(socket, endpoint_of(local), endpoint_of(remote)))
        return;
    if (!admit_connection(endpoint_of(remote), peer_is_in_cluster)) return;
    socket.set_option(tcp::no_delay(true), gone);
    if (config.send_buffer > 0)
        socket.set_option(boost::asio::socket_base::send_buffer_size(config.send_buffer), gone);
    if (config.receive_buffer > 0)
        socket.set_option(boost::asio::socket_base::receive_buffer_size(config.receive_buffer), gone);

    ++counters.accepted;
    auto channel =
        std::make_shared<Channel>(*this, std::move(socket), endpoint_of(remote), endpoint_of(local), peer);
    channel->peer_is_in_cluster = peer_is_in_cluster;
    channel->caller.node =
        peer_is_in_cluster && !config.tls; // Over TLS only the certificate identifies a node.
    channel->counted = !peer_is_in_cluster && config.caps;

    channels.push_back(channel);
    if (channels.size() == 1) schedule_sweep();

    handler.on_open(channel);
    channel->start();
}

void Listener::State::defer(tcp::socket socket) {
    constexpr std::size_t max_deferred = 256; // Further clients are disconnected, and try again.
    if (deferred.size() < max_deferred) deferred.push_back(std::move(socket));
    if (deferred.size() == 1) poll_deferred();
}

void Listener::State::poll_deferred() {
    deferral.set_after(std::chrono::milliseconds(5), [this] {
        if (config.rules->defers(config.name) || paused) return poll_deferred();
        for (tcp::socket& socket : std::exchange(deferred, {})) on_accepted({}, std::move(socket));
    });
}

bool Listener::State::admit_connection(const Endpoint& remote, bool peer_is_in_cluster) {
    const std::uint16_t port = config.firewall_port > 0 ? config.firewall_port : config.endpoint.port;
    if (!peer_is_in_cluster && config.rules && !config.rules->admit(remote.host, port)) {
        report_refusal({remote,
                        config.name,
                        RefusalKind::network_rule,
                        {},
                        fmt::format("no network rule allows this address on port {}", port)});
    } else if (!peer_is_in_cluster && channels.size() >= config.max_connections) {
        report_refusal({remote,
                        config.name,
                        RefusalKind::too_many,
                        {},
                        fmt::format("the connection limit is reached ({} open)", channels.size())});
    } else if (!peer_is_in_cluster && config.caps && !config.caps->enter(remote.host)) {
        report_refusal({remote,
                        config.name,
                        RefusalKind::too_many,
                        {},
                        "the connection limit for this address or broker is reached"});
    } else {
        return true;
    }
    return false;
}

bool Listener::State::block_by_security_groups(tcp::socket& socket, const Endpoint& local,
                                               const Endpoint& remote) {
    constexpr std::size_t max_blocked = 64;
    if (!config.rules) return false;

    std::string missing =
        config.rules->security_groups.missing_rule(local, remote, config.security_group_port);
    if (missing.empty()) return false;

    report_refusal({remote, config.name, RefusalKind::security_group, {}, std::move(missing)});
    std::erase_if(blocked, [](const auto& it) { return it.expired(); });
    if (blocked.size() >= max_blocked) return true;

    const auto held = std::make_shared<tcp::socket>(std::move(socket));
    blocked.push_back(held);
    discard_input(held);
    return true;
}

void Listener::State::release_blocked() {
    boost::system::error_code ignored;
    for (const auto& entry : std::exchange(blocked, {}))
        if (const auto socket = entry.lock()) socket->close(ignored);
}

void Listener::State::report_dropped_attempts(std::uint32_t dropped_before) {
    if (closed || !port_closed) return drop_check.cancel();
    const std::uint32_t dropped = platform::dropped_packets(acceptor.native_handle());
    // The kernel does not tell who connected, but only local programs can reach this socket.
    if (dropped != dropped_before && !cut_off && !paused) {
        if (std::string missing =
                config.rules->security_groups.missing_local_rule(config.security_group_port);
            !missing.empty()) {
            report_refusal(
                {{"127.0.0.1", 0}, config.name, RefusalKind::security_group, {}, std::move(missing)});
        }
    }

    drop_check.set_after(std::chrono::seconds(1), [this, dropped] { report_dropped_attempts(dropped); });
}

void Listener::State::report_refusal(const Refusal& refusal) {
    ++counters.refused;
    base::log::debug("net", "{} {} refused {}: {}", config.name, config.endpoint.text(),
                     refusal.remote.text(), refusal.why);
    handler.on_refused(refusal);
}

void Listener::State::back_off() {
    if (retry_delay.count() == 0) {
        base::log::warn("net", "{} {} cannot accept connections for now: too many files are open",
                        config.name, config.endpoint.text());
    }
    retry_delay = std::clamp(retry_delay * 2, initial_accept_retry_delay, max_retry_delay);
    retry.set_after(retry_delay, [this] { accept(); });
}

void Listener::State::schedule_sweep() {
    base::Duration shortest = config.slow_reader_timeout;
    if (config.max_idle.count() > 0) shortest = std::min(shortest, config.max_idle);
    const bool asks = config.tls || base::requires_sasl(config.protocol);
    if (asks && config.login_timeout.count() > 0) shortest = std::min(shortest, config.login_timeout);
    const base::Duration period =
        std::clamp<base::Duration>(shortest / 4, std::chrono::milliseconds(5), std::chrono::seconds(30));
    sweeper.set_after(period, [this] { sweep(); });
}

void Listener::State::sweep() {
    const auto self = shared_from_this();
    const base::Instant now = loop.turn_time();

    const auto all = channels;
    for (const auto& channel : all) {
        if (!channel->open() || channel->suspended()) continue;

        const std::string_view why = channel->timeout_reason(now);
        if (why == login_timeout_reason)
            report_refusal({channel->remote(), config.name, RefusalKind::too_slow, {}, std::string(why)});
        if (!why.empty()) channel->close(why);
    }

    if (!closed && !channels.empty()) schedule_sweep();
}

void Listener::State::close(CloseKind kind) {
    if (closed) return;

    closed = true;
    link_watch.reset();
    boost::system::error_code ignored;
    acceptor.close(ignored);

    retry.cancel();
    sweeper.cancel();
    drop_check.cancel();
    deferral.cancel();

    deferred.clear();
    release_blocked();

    const auto all = std::move(channels);
    channels.clear();
    for (const auto& channel : all) channel->close_with(kind, "the listener closed");
}

void Listener::State::remove(const Channel& channel) {
    if (channel.counted) config.caps->leave(channel.remote().host);
    const auto at =
        std::find_if(channels.begin(), channels.end(), [&](const auto& c) { return c.get() == &channel; });
    if (at == channels.end()) return;
    std::swap(*at, channels.back());
    channels.pop_back();
}

} // namespace net
