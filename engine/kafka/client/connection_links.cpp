// Connection setup, and the effect of link faults and node freezes on a node's connections (decision 0012).
#include "io/net/completion_token.h"
#include "io/net/peer_user.h"
#include "kafka/client/connection_state.h"
#include "platform/blackhole.h"
#include "platform/peers.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>

namespace client {
namespace {

using boost::asio::ip::tcp;
using std::chrono::steady_clock;

constexpr std::size_t handshake_packet_bytes = 64;

/// Keeps a closed connection's socket open until the link heals, so that the peer sees the close only then.
class DeferredClose : public std::enable_shared_from_this<DeferredClose> {
public:
    DeferredClose(boost::asio::io_context& context, tcp::socket socket, const net::ConnectionOrigin& from,
                  net::Az to, std::optional<net::Endpoint> source)
        : socket_(std::move(socket)), timer_(context), links_(*from.links), from_(from.az), to_(to),
          source_(std::move(source)) {}
    ~DeferredClose() {
        watch_.reset();
        boost::system::error_code ignored;
        socket_.close(ignored);
        if (source_) links_.unregister_source(*source_);
    }
    DeferredClose(const DeferredClose&) = delete;
    DeferredClose& operator=(const DeferredClose&) = delete;

    void start(boost::asio::io_context& context) {
        watch_ = links_.watch([&context, weak = weak_from_this()] {
            boost::asio::post(context, [weak] {
                if (const auto self = weak.lock()) self->timer_.cancel();
            });
        });
        wait();
    }

private:
    void wait() {
        if (!links_.cut(from_, to_)) return; // Releases the last reference.
        timer_.expires_at(steady_clock::time_point::max());
        timer_.async_wait([self = shared_from_this()](const boost::system::error_code&) { self->wait(); });
    }

    tcp::socket socket_;
    boost::asio::steady_timer timer_;
    net::Links& links_;
    net::Az from_, to_;
    std::optional<net::Endpoint> source_;
    std::unique_ptr<net::Links::Watch> watch_;
};

} // namespace

Connection::State::State(boost::asio::io_context& c, net::Endpoint e, ConnectionOptions o)
    : context(c), socket(c), endpoint(std::move(e)), options(std::move(o)), received(options.max_frame),
      links(options.from.links), gate(options.from.gate), local_az(options.from.az),
      remote_az(links ? links->az_of(endpoint) : net::outside), outgoing(links, local_az, remote_az),
      incoming(links, remote_az, local_az), line_timer(c) {
    if (!links) return;
    sent_counter = &links->counter(local_az, remote_az);
    received_counter = &links->counter(remote_az, local_az);
}

Connection::State::~State() {
    if (gate && gate_watch) gate->unwatch(*gate_watch);
    release_source();
}

// ---- connecting

void Connection::State::bind_source() {
    if (links) platform::bypass_blackholes(socket.native_handle());

    const std::string host =
        options.from.host.empty() && options.observed_links ? "127.0.0.1" : options.from.host;
    if (host.empty()) return;

    release_source(); // Of the attempt at the previous address.
    boost::system::error_code error;
    const auto address = boost::asio::ip::make_address(host, error);
    if (!error) socket.bind({address, 0}, error);

    const auto bound = socket.local_endpoint(error);
    net::Links* const known_to = links ? links : options.observed_links.get();
    if (error || !known_to || bound.port() == 0) return;

    source.emplace(bound.address().to_string(), bound.port());
    known_to->register_source(*source, local_az, socket.native_handle());
}

bool Connection::State::wants_tls() const {
    const net::Links* const known_to = links ? links : options.observed_links.get();
    return options.tls && (!known_to || known_to->uses_tls(endpoint));
}

void Connection::State::release_source() {
    net::Links* const known_to = links ? links : options.observed_links.get();
    if (known_to && source) known_to->unregister_source(*std::exchange(source, {}));
}

Awaitable<void> Connection::State::await_link_up(base::Instant deadline) {
    const auto is_cut = [this] { return links->cut(local_az, remote_az) || links->cut(remote_az, local_az); };
    while (open && is_cut() && timeout_now() < deadline) {
        line_timer.expires_at(real_time_of(deadline));
        co_await line_timer.async_wait(net::awaiting); // on_links_changed() cancels it
    }

    const base::Instant now = steady_clock::now();
    const base::Instant syn_arrival = links->arrival(local_az, remote_az, handshake_packet_bytes, now);
    const base::Instant reply_arrival =
        links->arrival(remote_az, local_az, handshake_packet_bytes, syn_arrival);
    if (reply_arrival == now) co_return;

    line_timer.expires_at(std::min(reply_arrival, real_time_of(deadline)));
    co_await line_timer.async_wait(net::awaiting);
}

void Connection::State::abort_connect_at(base::Instant deadline) {
    abort_at = deadline;
    line_timer.expires_at(real_time_of(deadline));
    line_timer.async_wait([self = shared_from_this(), deadline](const boost::system::error_code& cancelled) {
        if (cancelled || self->abort_at != deadline || !self->connecting || !self->open) return;
        if (self->timeout_now() < deadline) return self->abort_connect_at(deadline);
        boost::system::error_code ignored;
        self->socket.close(ignored);
    });
}

Awaitable<base::Result<>> Connection::State::run_connect_stages(base::Instant deadline) {
    if (const auto unreachable = known_unreachable()) co_return *unreachable;

    const auto addresses = co_await resolve(deadline);
    if (!addresses) co_return addresses.error();
    for (const tcp::endpoint& address : *addresses) setup.addresses.push_back(address.address().to_string());

    enter_stage(SetupStage::tcp);
    if (links && links->faulty()) co_await await_link_up(deadline);
    base::Result<> done = co_await connect_to_any(*addresses, deadline);
    if (!done) co_return done;

    abort_connect_at(deadline);
    boost::system::error_code ignored;
    socket.set_option(tcp::no_delay(true), ignored);

    // Another user can listen on the address of a dead node, and would supply records or metadata.
    if ((links || options.observed_links || options.requires_own_server) && !wants_tls() &&
        !platform::reaches_own_server(socket.native_handle()))
        co_return setup_error(SetupProblem::closed, "it closed the connection, or is another user's program");

    if (options.socks_proxy) {
        enter_stage(SetupStage::proxy);
        done = co_await open_tunnel();
    }

    if (done && wants_tls()) {
        enter_stage(SetupStage::tls);
        done = co_await do_handshake();
    }

    if (!socket.is_open()) co_return setup_error(SetupProblem::timed_out, "the connection attempt timed out");
    co_return done;
}

Awaitable<base::Result<>> Connection::State::connect() {
    const auto self = shared_from_this();
    if (!open) co_return base::Error(kafka::ErrorCode::network_exception, close_reason);

    watch_links_and_gate();
    const auto done = co_await run_connect_stages(timeout_now() + options.connect_timeout);
    if (!done) fail(done.error());

    connecting = false;
    line_timer.cancel();
    if (!open) co_return base::Error(kafka::ErrorCode::network_exception, close_reason);

    enter_stage(SetupStage::api_versions);
    read();
    co_return base::Result<>();
}

void Connection::State::watch_links_and_gate() {
    if (gate) gate_watch = gate->watch([this](net::Gate::State state) { on_gate_changed(state); });
    net::Links* const watched = links ? links : options.observed_links.get();
    if (!watched) return;
    link_watch = watched->watch([&where = context, weak = weak_from_this()] {
        boost::asio::post(where, [weak] {
            if (const auto self = weak.lock()) self->on_links_changed();
        });
    });
}

// ---- faults

std::optional<base::Error> Connection::State::known_unreachable() const {
    if (!options.observed_links) return std::nullopt;
    const net::Az az = options.observed_links->az_of(endpoint);
    if (options.observed_links->cut(net::outside, az) || options.observed_links->cut(az, net::outside))
        return network_error(endpoint, "its availability zone is cut off");
    if (options.observed_links->is_frozen(endpoint)) return network_error(endpoint, "it is frozen");
    return std::nullopt;
}

void Connection::State::on_links_changed() {
    if (!open) return;
    if (const auto unreachable = known_unreachable()) return fail(*unreachable);
    if (!links) return;

    if (connecting && !socket.is_open()) {
        line_timer.cancel(); // Wakes await_link_up().
        return;
    }

    const base::Instant now = steady_clock::now();
    outgoing.recompute_arrivals(now);
    incoming.recompute_arrivals(now);
    forward_due_data();
}

void Connection::State::on_gate_changed(net::Gate::State state) {
    const auto self = shared_from_this();
    if (state == net::Gate::State::dead) {
        killed = true;
        return fail(network_error(endpoint, "the node was killed"));
    }
    if (state != net::Gate::State::open || !open || connecting) return;
    if (const auto kept = std::exchange(read_while_frozen, {})) on_read(kept->first, kept->second);
    forward_due_data();
}

void Connection::State::forward_due_data() {
    if (!open || connecting || frozen()) return;

    const auto self = shared_from_this();
    const base::Instant now = steady_clock::now();
    while (auto frame = outgoing.take(now)) queue(std::move(*frame));
    write();

    while (open) {
        const auto arrival = incoming.take(now);
        if (!arrival) break;
        deliver(arrival->bytes.bytes());
        if (arrival->end && open) return on_stream_ended(arrival->end);
    }

    if (!open) return;
    read();

    const base::Instant next = std::min(outgoing.next(), incoming.next());
    if (next == base::Instant::max() || next == line_due) return;

    line_due = next;
    line_timer.expires_at(next);
    line_timer.async_wait([self](const boost::system::error_code& cancelled) {
        if (cancelled) return;
        self->line_due = base::Instant::max();
        self->forward_due_data();
    });
}

void Connection::State::deliver(base::Bytes bytes) {
    if (tls) {
        tls->feed(bytes);
        return decrypt_input();
    }

    while (open && !bytes.empty()) {
        const std::span<base::Byte> room = received.room();
        const std::size_t n = std::min(room.size(), bytes.size());
        std::copy_n(bytes.begin(), n, room.begin());
        received.received(n);

        bytes = bytes.subspan(n);
        dispatch_responses();
    }
}

void Connection::State::close_socket() {
    if (gate && gate_watch) gate->unwatch(*std::exchange(gate_watch, {}));
    link_watch.reset();
    outgoing.clear();
    incoming.clear();

    setup_timer.cancel();
    line_timer.cancel();

    boost::system::error_code ignored;
    if (killed && socket.is_open()) socket.set_option(boost::asio::socket_base::linger(true, 0), ignored);

    if (links && socket.is_open() && !connecting && links->cut(local_az, remote_az)) {
        socket.cancel(ignored);
        std::make_shared<DeferredClose>(context, std::move(socket), options.from, remote_az,
                                        std::exchange(source, {}))
            ->start(context);
        return;
    }

    socket.close(ignored);
    release_source();
}

} // namespace client
