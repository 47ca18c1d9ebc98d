#include "kafka/broker/replication/replica_fetcher.h"

#include "base/log.h"
#include "io/net/completion_token.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/controller_channel/controller_channel.h"
#include "kafka/broker/handlers/delayed_metadata.h"
#include "kafka/broker/replication/replica_manager.h"
#include "kafka/client/connection.h"
#include "kafka/node/listeners.h"
#include "kafka/replica/idle_fetch.h"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>

#include <algorithm>
#include <utility>

namespace broker {

namespace asio = boost::asio;
using std::chrono::milliseconds;

namespace {

constexpr std::int16_t fetch_version = 17;
constexpr auto min_reconnect_backoff = milliseconds(20);
constexpr auto max_reconnect_backoff = milliseconds(100);
/// Kafka's socket.connection.setup.timeout.ms. Hundreds of fetchers may wait for their TLS handshakes at
/// once.
constexpr auto connect_timeout = std::chrono::seconds(10);
/// Added to max_wait_ms. After that time the connection counts as dead.
constexpr auto fetch_timeout_margin = milliseconds(1500);
/// One waiting fetch, plus one that interrupts it.
constexpr std::int32_t max_fetches_in_flight = 2;
/// Limits how long a response with thousands of partitions can delay heartbeats and votes on the same loop.
constexpr auto max_apply_slice = milliseconds(20);

asio::awaitable<void> wait(asio::steady_timer& timer) {
    co_await timer.async_wait(net::awaiting);
}

/// Resumes after the other ready handlers have run.
asio::awaitable<void> yield_to_loop(asio::any_io_executor executor) {
    co_await asio::post(executor, asio::use_awaitable);
}

} // namespace

struct ReplicaFetcher::Timers {
    explicit Timers(asio::io_context& context) : connection(context) {}
    asio::steady_timer connection;
};

ReplicaFetcher::ReplicaFetcher(BrokerContext& broker, base::BrokerId leader)
    : broker_(broker), leader_(leader), resume_timer_(broker.loop()),
      timers_(std::make_unique<Timers>(broker.loop().context())) {}

ReplicaFetcher::~ReplicaFetcher() = default;

void ReplicaFetcher::spawn(Awaitable<void> task) {
    asio::co_spawn(broker_.loop().executor(), std::move(task),
                   [self = shared_from_this()](std::exception_ptr error) {
                       if (error) base::log::error("broker", "a replica fetcher failed with an exception");
                   });
}

void ReplicaFetcher::start() {
    spawn(run());
}

void ReplicaFetcher::stop() {
    stopped_ = true;
    resume_timer_.cancel();
    timers_->connection.cancel();
    if (const auto connection = std::exchange(connection_, nullptr)) connection->close();
}

void ReplicaFetcher::leader_changed() {
    failed_connections_ = 0;
    if (!connection_) timers_->connection.cancel();
}

// ---- partitions

void ReplicaFetcher::follow(const Partition& partition) {
    // A fetch acknowledges everything below its offset. The broker calls this again after the sync.
    if (partition.awaits_sync()) return pause(partition.key(), base::Instant::max());
    paused_.erase(partition.key());
    plan_.set(partition.key(), partition.fetch_state(), broker_.replicas().replication().max_bytes);
    if (!connection_) timers_->connection.cancel();
    schedule_send_changes();
}

void ReplicaFetcher::unfollow(const Key& partition) {
    paused_.erase(partition);
    plan_.remove(partition);
    schedule_send_changes();
}

void ReplicaFetcher::pause(const Key& key, base::Instant until) {
    plan_.remove(key);
    paused_[key] = until;
    if (until == base::Instant::max()) return; // A metadata change resumes it.
    if (until >= resume_at_) return;

    resume_at_ = until;
    resume_timer_.set(until, [this] { resume_paused(); });
}

void ReplicaFetcher::end_timed_pauses() {
    for (auto& [key, until] : paused_)
        if (until != base::Instant::max()) until = {};
    resume_paused();
}

void ReplicaFetcher::resume_paused() {
    const base::Instant now = broker_.loop().turn_time();
    base::Instant next = base::Instant::max();

    for (auto at = paused_.begin(); at != paused_.end();) {
        if (at->second > now) {
            next = std::min(next, at->second);
            ++at;
            continue;
        }

        const Partition* partition = broker_.replicas().partition(at->first.topic, at->first.partition);
        if (partition && partition->follower())
            plan_.set(at->first, partition->fetch_state(), broker_.replicas().replication().max_bytes);
        at = paused_.erase(at);
    }

    resume_at_ = next;
    if (next != base::Instant::max()) resume_timer_.set(next, [this] { resume_paused(); });
    schedule_send_changes();
}

/// Batches the changes of one turn into one fetch.
void ReplicaFetcher::schedule_send_changes() {
    if (!connection_ || std::exchange(send_scheduled_, true)) return;
    broker_.loop().at_turn_end(net::TurnEnd::publish, [self = shared_from_this()] {
        self->send_scheduled_ = false;
        if (self->connection_) self->send_changes();
    });
}

void ReplicaFetcher::send_changes() {
    if (!plan_.has_changes() || plan_.size() == 0 || fetches_in_flight_ >= max_fetches_in_flight || applying_)
        return;
    // Without a session a second fetch would only wait behind the first.
    if (fetches_in_flight_ > 0 && !plan_.established()) return;
    begin_poll();
}

void ReplicaFetcher::begin_poll() {
    ++fetches_in_flight_;
    spawn(poll(connection_));
}

// ---- the connection

ReplicaFetcher::Awaitable<void> ReplicaFetcher::run() {
    while (!stopped_) {
        if (idle()) {
            timers_->connection.expires_at(asio::steady_timer::time_point::max());
            co_await wait(timers_->connection);
            continue;
        }

        co_await connect();
        while (connection_) {
            timers_->connection.expires_at(asio::steady_timer::time_point::max());
            co_await wait(timers_->connection);
        }
        if (stopped_) co_return;

        timers_->connection.expires_after(
            std::min(min_reconnect_backoff * (1 << std::min(failed_connections_, 3)), max_reconnect_backoff));
        ++failed_connections_;
        co_await wait(timers_->connection);
    }
}

ReplicaFetcher::Awaitable<void> ReplicaFetcher::connect() {
    const metadata::BrokerRegistration* leader = broker_.image().broker(leader_);
    const auto* at = leader ? node::in_cluster_endpoint(*leader, broker_.config()) : nullptr;
    if (!at) co_return;

    client::ConnectionOptions options;
    options.client_id = fmt::format("{}-fetcher-{}", broker_.config().name, leader_.value);
    options.connect_timeout = connect_timeout;
    options.from = broker_.connection_origin();
    options.tls = broker_.config().in_cluster_tls;

    auto connected = co_await client::Connection::connect(broker_.loop().context(),
                                                          net::Endpoint(at->host, at->port), options);
    if (stopped_ || !connected) co_return;

    connection_ = *connected;
    broker_.delayed_metadata().on_leader_connected(leader_);

    fetches_sent_ = 0;
    fetches_in_flight_ = 0;
    applying_ = false;
    if (plan_.size() > 0) begin_poll();
}

void ReplicaFetcher::disconnect() {
    plan_.failed();
    if (const auto connection = std::exchange(connection_, nullptr)) connection->close();
    timers_->connection.cancel();
}

ReplicaFetcher::Awaitable<void> ReplicaFetcher::poll(ConnectionPtr connection) {
    while (connection == connection_ && plan_.size() > 0) {
        const wire::FetchRequest request = next_request();
        const std::uint64_t sequence = ++fetches_sent_;
        const base::Duration timeout = milliseconds(request.max_wait_ms) + fetch_timeout_margin;

        wire::FetchResponse response;
        const auto called = co_await connection->call(request, response, fetch_version, timeout);
        while (connection == connection_ && applying_) co_await yield_to_loop(broker_.loop().executor());
        if (connection != connection_) co_return;

        if (!called || !plan_.handle_response(response)) {
            if (!called && called.error().code == kafka::ErrorCode::network_exception)
                broker_.delayed_metadata().on_leader_disconnected(leader_);
            disconnect();
            co_return;
        }

        failed_connections_ = 0;
        ++empty_responses_;
        if (!response.responses.empty()) empty_responses_ = 0;

        applying_ = true;
        for (ResponsePosition place; !apply_response(response, place);) {
            co_await yield_to_loop(broker_.loop().executor());
            if (connection != connection_) co_return;
        }
        applying_ = false;

        // The next fetch is the acknowledgement, so a slow-disk fault delays it by the time of the write.
        const base::Instant taken = std::chrono::steady_clock::now();
        while (connection == connection_ && remaining_disk_delay(taken).count() > 0) {
            asio::steady_timer timer(broker_.loop().context(), remaining_disk_delay(taken));
            co_await wait(timer);
        }
        if (connection != connection_) co_return;
        // A later fetch is in flight and continues the loop.
        if (sequence != fetches_sent_) break;
    }

    if (connection != connection_) co_return;
    --fetches_in_flight_;
    schedule_send_changes(); // Send any changes made in the meantime.
}

/// Returns the remaining slow-disk delay of a write at `taken`. The result is capped so that the caller
/// notices when the fault is removed.
base::Duration ReplicaFetcher::remaining_disk_delay(base::Instant taken) const {
    constexpr base::Duration moment = milliseconds(100);
    const base::Duration injected_latency = broker_.replicas().disk_delay();
    if (injected_latency.count() <= 0) return {};
    return std::min(moment, taken + injected_latency - std::chrono::steady_clock::now());
}

wire::FetchRequest ReplicaFetcher::next_request() {
    const ReplicationSettings& settings = broker_.replicas().replication();
    wire::FetchRequest request = plan_.next();
    request.replica_state.replica_id = broker_.config().id.value;
    request.replica_state.replica_epoch = broker_.channel().broker_epoch();

    // The first fetch does not wait, so that the session is established quickly.
    const milliseconds max_wait =
        replica::fetch_wait({.wait_max = milliseconds(settings.wait_max_ms),
                             .lag_max = std::chrono::duration_cast<milliseconds>(settings.lag_max),
                             .brokers = broker_.image().brokers().size(),
                             .empty_responses = empty_responses_});
    request.max_wait_ms = request.session_epoch == 0 ? 0 : static_cast<std::int32_t>(max_wait.count());
    request.min_bytes = 1;
    request.max_bytes = settings.response_max_bytes;
    return request;
}

bool ReplicaFetcher::apply_response(const wire::FetchResponse& response, ResponsePosition& at) {
    const base::log::NodeScope node(broker_.config().name);
    const base::Instant end = std::chrono::steady_clock::now() + max_apply_slice;

    for (; at.topic < response.responses.size(); ++at.topic, at.partition = 0) {
        const auto& topic = response.responses[at.topic];
        while (at.partition < topic.partitions.size()) {
            const auto& answer = topic.partitions[at.partition++];
            apply_partition_response({topic.topic_id, answer.partition_index}, answer);
            if (std::chrono::steady_clock::now() > end) return false;
        }
    }
    return true;
}

void ReplicaFetcher::apply_partition_response(const Key& key,
                                              const wire::FetchResponse::PartitionData& response) {
    const replica::FetchState* sent_state = plan_.sent_state(key);
    Partition* partition = broker_.replicas().partition(key.topic, key.partition);
    if (!sent_state || !partition || !partition->follower()) return;

    const base::Instant next_fetch_at = broker_.replicas().append_fetched(*partition, *sent_state, response);
    if (next_fetch_at > broker_.loop().turn_time())
        pause(key, next_fetch_at);
    else
        plan_.set(key, partition->fetch_state(), broker_.replicas().replication().max_bytes);
}

} // namespace broker
