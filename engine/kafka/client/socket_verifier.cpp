#include "kafka/client/socket_verifier.h"

#include "io/net/completion_token.h"
#include "io/net/loop.h"
#include "io/net/socket_endpoint.h"
#include "kafka/client/connection.h"
#include "kafka/client/connection_setup.h"
#include "platform/addresses.h"
#include "platform/sockets.h"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>

#include <mutex>

namespace client {
namespace {

/// More than an ApiVersions response, and too little to make the kernel resize the receive buffer.
constexpr int held_low_water_mark = 32 << 10;
constexpr auto first_verification_pause = std::chrono::milliseconds(5);
constexpr auto max_verification_pause = std::chrono::milliseconds(200);
constexpr auto refusal_lifetime = std::chrono::seconds(5);

/// The held client has the same credentials and trusts the same CAs. It gets no further than the verifier,
/// and reports the cause itself.
bool is_authentication_failure(const base::Error& error, const ConnectionSetup& setup) {
    if (setup.problem == SetupProblem::tls) return setup.tls != net::TlsProblem::other;
    return error.code == kafka::ErrorCode::sasl_authentication_failed ||
           error.code == kafka::ErrorCode::unsupported_sasl_mechanism;
}

} // namespace

struct SocketVerifier::State {
    struct HeldSocket {
        int descriptor = -1; ///< -1 once the socket is released, refused or closed. Guarded by `mutex`.
        std::string host;
    };
    using HeldPtr = std::shared_ptr<HeldSocket>;

    Awaitable<void> verify(HeldPtr socket);
    /// Returns null while the socket is not connected or the cluster is unknown.
    std::shared_ptr<Connection> connection_beside(const HeldSocket& socket);
    bool is_held(const HeldSocket& socket);
    void release(HeldSocket& socket);
    void refuse(HeldSocket& socket, const base::Error& error);

    OptionsSource options;
    std::mutex mutex;
    std::map<int, HeldPtr> sockets;
    std::optional<base::Error> refusal;
    base::Instant refused_at;
    net::Loop loop{"cluster-id"}; // Declared last, because its thread uses the other members.
};

Awaitable<void> SocketVerifier::State::verify(HeldPtr socket) {
    boost::asio::steady_timer timer(loop.context());
    for (auto pause = first_verification_pause; is_held(*socket);
         pause = std::min(pause * 2, max_verification_pause)) {
        if (const auto connection = connection_beside(*socket)) {
            auto verified = co_await connection->establish();
            if (verified) verified = co_await connection->negotiate();

            if (verified || is_authentication_failure(verified.error(), connection->setup()))
                co_return release(*socket);
            if (verified.error().code == kafka::ErrorCode::inconsistent_cluster_id)
                co_return refuse(*socket, verified.error());
        }

        timer.expires_after(pause);
        co_await timer.async_wait(net::awaiting);
    }
}

std::shared_ptr<Connection> SocketVerifier::State::connection_beside(const HeldSocket& socket) {
    const auto expected = options();
    const std::lock_guard lock(mutex);
    auto peer = net::socket_endpoint(socket.descriptor, platform::SocketEnd::remote);
    if (!expected || !peer) return nullptr;

    // A name can have several addresses, so it is used only where a certificate must match it.
    if (expected->tls) peer->host = socket.host;
    return Connection::create(loop.context(), *peer, *expected);
}

bool SocketVerifier::State::is_held(const HeldSocket& socket) {
    const std::lock_guard lock(mutex);
    return socket.descriptor >= 0;
}

void SocketVerifier::State::release(HeldSocket& socket) {
    const std::lock_guard lock(mutex);
    if (socket.descriptor >= 0) platform::set_low_water_mark(std::exchange(socket.descriptor, -1), 1);
}

void SocketVerifier::State::refuse(HeldSocket& socket, const base::Error& error) {
    const std::lock_guard lock(mutex);
    refusal = error;
    refused_at = std::chrono::steady_clock::now();
    if (socket.descriptor >= 0) platform::shut_down_socket(std::exchange(socket.descriptor, -1));
}

SocketVerifier::SocketVerifier(OptionsSource options) : state_(std::make_unique<State>()) {
    state_->options = std::move(options);
    state_->loop.start();
}

SocketVerifier::~SocketVerifier() {
    state_->loop.stop();
}

bool SocketVerifier::hold(int socket, std::string_view broker) {
    if (!platform::set_low_water_mark(socket, held_low_water_mark)) return false;

    const auto held = std::make_shared<State::HeldSocket>();
    held->descriptor = socket;
    // librdkafka does not always put an IPv6 address in brackets.
    held->host = broker.substr(0, broker.rfind(':'));
    std::erase_if(held->host, [](char c) { return c == '[' || c == ']'; });

    const std::lock_guard lock(state_->mutex);
    state_->sockets[socket] = held;
    state_->loop.post([&state = *state_, held] {
        boost::asio::co_spawn(state.loop.context(), state.verify(held), boost::asio::detached);
    });
    return true;
}

void SocketVerifier::forget(int socket) {
    const std::lock_guard lock(state_->mutex);
    if (const auto entry = state_->sockets.extract(socket)) entry.mapped()->descriptor = -1;
}

std::optional<base::Error> SocketVerifier::recent_refusal() const {
    const std::lock_guard lock(state_->mutex);
    if (!state_->refusal || std::chrono::steady_clock::now() > state_->refused_at + refusal_lifetime)
        return std::nullopt;
    return state_->refusal;
}

} // namespace client
