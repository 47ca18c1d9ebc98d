#include "kafka/broker/broker_calls.h"

#include "base/log.h"
#include "kafka/broker/broker_context.h"
#include "kafka/client/connection.h"
#include "kafka/node/listeners.h"

#include <boost/asio/co_spawn.hpp>
#include <fmt/format.h>

#include <utility>

namespace broker {

using std::chrono::milliseconds;

namespace {

constexpr auto peer_connect_timeout = milliseconds(1000);
/// This is long because a transaction marker waits for the slowest in-sync replica.
constexpr auto peer_request_timeout = std::chrono::seconds(30);

} // namespace

BrokerCalls::~BrokerCalls() = default;

void BrokerCalls::spawn(Awaitable<void> task) {
    boost::asio::co_spawn(
        broker_.loop().executor(), std::move(task), [self = shared_from_this()](std::exception_ptr error) {
            if (error) base::log::error("broker", "an inter-broker request failed with an exception");
        });
}

void BrokerCalls::call(base::BrokerId to, std::shared_ptr<wire::Message> request,
                       std::shared_ptr<wire::Message> response, std::int16_t version, CallCallback done) {
    Peer& peer = peers_[to];
    Call call{std::move(request), std::move(response), version, std::move(done)};
    if (peer.connection && peer.connection->open()) return spawn(send(peer.connection, std::move(call)));
    peer.waiting.push_back(std::move(call));
    if (!std::exchange(peer.connecting, true)) spawn(connect(to));
}

void BrokerCalls::stop() {
    stopped_ = true;
    for (auto& [id, peer] : std::exchange(peers_, {}))
        if (peer.connection) peer.connection->close();
}

BrokerCalls::Awaitable<void> BrokerCalls::connect(base::BrokerId to) {
    const metadata::BrokerRegistration* peer = broker_.image().broker(to);
    const auto* at = peer ? node::in_cluster_endpoint(*peer, broker_.config()) : nullptr;
    base::Result<std::shared_ptr<client::Connection>> connected = base::Error(
        kafka::ErrorCode::network_exception, fmt::format("broker {} is not registered", to.value));

    if (at) {
        client::ConnectionOptions options;
        options.client_id = broker_.config().name;
        options.connect_timeout = peer_connect_timeout;
        options.from = broker_.connection_origin();
        options.tls = broker_.config().in_cluster_tls;

        net::Endpoint endpoint(at->host, at->port);
        connected = co_await client::Connection::connect(broker_.loop().context(), endpoint, options);
    }
    if (stopped_) co_return;

    Peer& here = peers_[to];
    here.connecting = false;
    if (connected) here.connection = *connected;

    for (Call& call : std::exchange(here.waiting, {})) {
        if (connected)
            spawn(send(*connected, std::move(call)));
        else
            call.done(connected.error());
    }
}

BrokerCalls::Awaitable<void> BrokerCalls::send(std::shared_ptr<client::Connection> connection, Call call) {
    auto called =
        co_await connection->call(*call.request, *call.response, call.version, peer_request_timeout);
    if (!stopped_) call.done(std::move(called));
}

} // namespace broker
