#include "kafka/broker/handlers/fetch.h"

#include "kafka/broker/broker_context.h"
#include "kafka/broker/clients.h"
#include "kafka/broker/meter.h"
#include "kafka/broker/quotas/capacity.h"
#include "kafka/broker/quotas/client_accounting.h"
#include "kafka/broker/quotas/client_quotas.h"
#include "kafka/broker/tiered/reads/remote_reads.h"
#include "kafka/capture/activity_trace.h"
#include "kafka/metadata/client_quotas.h"
#include "kafka/node/codes.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace broker {

using kafka::ErrorCode;
using replica::FetchSessions;

namespace {

constexpr std::int32_t max_fetch_bytes = 57'671'680; // fetch.max.bytes

api::activity::Action fetch_action(const replica::FetchRead& part, const metadata::TopicInfo* topic,
                                   bool read_committed) {
    const auto& requested = part.item->fetch_params;
    return {api::activity::Fetch{topic ? topic->name : "", requested.partition, requested.fetch_offset,
                                 requested.fetch_offset + part.offsets, read_committed,
                                 static_cast<std::int64_t>(part.data.records.size())},
            static_cast<ErrorCode>(part.data.error_code)};
}

} // namespace

FetchHandler::FetchHandler(BrokerContext& broker)
    : broker_(broker), rng_(base::Rng::from_system()), sessions_(rng_), timer_(broker.loop()),
      alive_(std::make_shared<FetchHandler*>(this)) {}

FetchHandler::~FetchHandler() {
    *alive_ = nullptr;
}

void FetchHandler::handle(node::Request request) {
    Fetch fetch{std::move(request), {}, {}, 0, base::no_broker, -1, {}, broker_.loop().turn_time()};
    if (!fetch.request.read(fetch.body)) return;

    wire::FetchRequest& body = fetch.body;
    if (auto* client = Clients::find_client(fetch.request.connection())) client->reading.rack = body.rack_id;

    // Do not wait for more bytes than a response can hold.
    body.max_bytes = std::min(body.max_bytes, max_fetch_bytes);
    // As in Kafka, return no more than the quota window allows. Otherwise the throttle time would exceed the
    // client's timeout.
    if (const net::Connection& client_connection = fetch.request.connection();
        !broker_.image().quotas().empty() && client_connection.az() == net::outside) {
        if (const auto quota = metadata::quota_of(broker_.image(), metadata::consumer_byte_rate,
                                                  client_connection.caller.principal.name,
                                                  fetch.request.header().client_id.value_or(""))) {
            body.max_bytes = static_cast<std::int32_t>(
                std::min<double>(body.max_bytes, QuotaWindow::max_burst(quota->limit)));
        }
    }
    body.min_bytes = std::min(body.min_bytes, body.max_bytes);

    const std::int16_t version = fetch.request.version();
    fetch.connection = fetch.request.connection().id();
    complete_previous_fetch(body, fetch.connection);
    fetch.follower =
        base::BrokerId(body.replica_state.replica_id >= 0 ? body.replica_state.replica_id : body.replica_id);
    fetch.broker_epoch = body.replica_state.replica_epoch;

    fetch.context = sessions_.begin(body, version, broker_.loop().turn_time(),
                                    [this](const std::string& name) { return broker_.topic_id(name); });
    if (fetch.context.error != ErrorCode::none) {
        wire::FetchResponse response;
        response.error_code = node::to_wire(fetch.context.error);
        return fetch.request.reply(response);
    }

    body.topics.clear();
    body.forgotten_topics_data.clear();

    Read first = read(fetch, true);
    const bool is_empty_request = fetch.context.session == 0 && first.parts.empty();
    const base::Duration max_wait = std::chrono::milliseconds(body.max_wait_ms);
    fetch.deadline = fetch.received + max_wait;
    if (respond_at(fetch, first) <= fetch.received || is_empty_request) return reply(fetch, std::move(first));

    // Align the deadlines of follower fetches, so that an idle machine wakes once for all of them.
    if (fetch.follower != base::no_broker) fetch.deadline -= fetch.deadline.time_since_epoch() % max_wait;
    wait(std::move(fetch), first);
}

bool FetchHandler::has_enough(const Fetch& fetch, const Read& read) {
    return read.offered >= fetch.body.min_bytes || read.must_respond;
}

base::Instant FetchHandler::respond_at(const Fetch& fetch, const Read& read) const {
    if (!read.remote_pending) return has_enough(fetch, read) ? fetch.received : fetch.deadline;
    // As in Kafka, this replaces max_wait_ms. Unlike in Kafka, a slow store does not hold up other
    // partitions.
    const base::Instant remote_deadline = fetch.received + broker_.remote_reads().max_fetch_wait();
    if (read.bytes == 0 && !read.must_respond) return remote_deadline;
    const base::Instant earliest =
        read.remote_just_started ? fetch.received + remote_fetch_linger : fetch.received;
    return std::min(remote_deadline, has_enough(fetch, read) ? earliest : std::max(earliest, fetch.deadline));
}

void FetchHandler::complete_previous_fetch(const wire::FetchRequest& body, std::uint64_t connection) {
    if (body.session_id == 0) return;
    const auto found = by_session_.find(body.session_id);
    if (found == by_session_.end()) return;
    const FetchId id = found->second;
    if (fetches_.at(id).connection != connection) return;
    waiting_.forget(id);
    finish(id);
}

void FetchHandler::wait(Fetch fetch, const Read& read) {
    const FetchId id = next_id_++;
    std::vector<Key> keys;
    if (fetch.context.session != 0) {
        keys.push_back(FetchSessions::wait_key(fetch.context.session));
        by_session_.insert_or_assign(fetch.context.session, id);
    } else {
        for (const auto& part : read.parts) keys.push_back(part.item->key);
    }

    waiting_.wait(id, keys, std::max<std::int64_t>(1, fetch.body.min_bytes - read.offered),
                  respond_at(fetch, read));
    by_connection_[fetch.connection].push_back(id);
    fetches_.emplace(id, std::move(fetch));
    arm_timer();
}

// ---- wake-ups

void FetchHandler::on_appended(const Key& partition, std::int64_t bytes) {
    const auto sessions = sessions_.mark(partition, FetchSessions::PartitionChange::appended);
    for (const auto session : sessions)
        mark_ready(waiting_.readable(FetchSessions::wait_key(session), bytes));
}

void FetchHandler::on_committed(const Key& partition, std::int64_t bytes) {
    if (has_follower_reads(partition))
        return on_partition_changed(partition); // Followers need the new high watermark too.
    const auto sessions = sessions_.mark(partition, FetchSessions::PartitionChange::committed);
    for (const auto session : sessions)
        mark_ready(waiting_.readable(FetchSessions::wait_key(session), bytes));
    mark_ready(waiting_.readable(partition, bytes));
}

void FetchHandler::on_partition_changed(const Key& partition) {
    const auto sessions = sessions_.mark(partition, FetchSessions::PartitionChange::changed);
    for (const auto session : sessions) mark_ready(waiting_.changed(FetchSessions::wait_key(session)), true);
    mark_ready(waiting_.changed(partition), true);
}

void FetchHandler::on_remote_read(std::uint64_t connection) {
    const auto found = by_connection_.find(connection);
    if (found == by_connection_.end()) return;
    for (const FetchId id : found->second) waiting_.forget(id);
    mark_ready(found->second);
}

void FetchHandler::mark_ready(const std::vector<FetchId>& ids, bool changed) {
    if (ids.empty()) return;
    if (ready_.empty()) {
        broker_.loop().at_turn_end(net::TurnEnd::write, [alive = alive_] {
            if (*alive) (*alive)->respond_to_ready();
        });
    }
    for (const FetchId id : ids) ready_.push_back({id, changed});
}

void FetchHandler::respond_to_ready() {
    for (const Ready& entry : std::exchange(ready_, {})) {
        auto fetch = take_waiting(entry.id);
        if (!fetch) continue;

        Read found = read(*fetch, false);
        // The wake-up counted all new bytes, but those beyond partition_max_bytes do not count.
        if (entry.changed || respond_at(*fetch, found) <= broker_.loop().turn_time() ||
            fetch->context.error != ErrorCode::none)
            reply(*fetch, std::move(found));
        else
            wait(std::move(*fetch), found);
    }
}

std::optional<FetchHandler::Fetch> FetchHandler::take_waiting(FetchId id) {
    auto node = fetches_.extract(id);
    if (node.empty()) return std::nullopt;

    Fetch& fetch = node.mapped();
    const auto connection = by_connection_.find(fetch.connection);
    std::erase(connection->second, id);
    if (connection->second.empty()) by_connection_.erase(connection);

    const auto session = by_session_.find(fetch.context.session);
    if (session != by_session_.end() && session->second == id) by_session_.erase(session);

    return std::move(fetch);
}

void FetchHandler::finish(FetchId id) {
    if (auto fetch = take_waiting(id)) reply(*fetch, read(*fetch, false));
}

void FetchHandler::reply(Fetch& fetch, Read read) {
    if (fetch.context.error != ErrorCode::none) {
        wire::FetchResponse response;
        response.error_code = node::to_wire(fetch.context.error);
        return fetch.request.reply(response);
    }

    broker_.remote_reads().buffer().on_response(fetch.connection);
    const bool is_browsing = Clients::is_browsing(fetch.request.connection(), fetch.request.header());

    base::Duration partition_throttle{}; // The throttle time from the per-partition throughput limit.
    for (const replica::FetchRead& part : read.parts) {
        broker_.accounting().meter().count(metrics::Counter::fetched_partitions);
        broker_.accounting().meter().count(metrics::Counter::failed_fetches, part.data.error_code != 0);
        if (fetch.follower != base::no_broker) continue;

        if (!is_browsing) broker_.accounting().record_fetched(part.item->key, part.data.records.size());
        const auto bytes = static_cast<std::int64_t>(part.data.records.size());
        if (bytes > 0 || part.data.error_code != 0) {
            const metadata::TopicInfo* topic = broker_.image().topic(part.item->key.topic);
            const auto& requested = part.item->fetch_params;
            const metrics::FetchedRange range{requested.partition, requested.fetch_offset,
                                              requested.fetch_offset + part.offsets,
                                              broker_.loop().turn_time()};
            broker_.accounting().clients().record_fetched(fetch.request.connection(), topic, range, bytes,
                                                          part.data.error_code);
            if (auto* activity = fetch.request.activity())
                activity->add(fetch_action(part, topic, reads_committed(fetch)));
        }
        if (bytes > 0) {
            partition_throttle =
                std::max(partition_throttle,
                         broker_.accounting().capacity().use(node::Rate::partition_out, part.item->key, bytes,
                                                             broker_.loop().turn_time()));
        }
    }

    if (fetch.follower != base::no_broker)
        broker_.accounting().meter().count(metrics::Counter::replication_out, read.bytes);

    wire::FetchResponse response = sessions_.reply(fetch.context, std::move(read.parts));
    response.node_endpoints = std::move(read.endpoints);
    if (read.bytes > 0 && fetch.follower == base::no_broker) {
        broker_.accounting().record_fetched(fetch.request, read.bytes);
        response.throttle_time_ms = broker_.accounting().charge_quota(
            fetch.request.connection(), fetch.request.header().client_id, metadata::consumer_byte_rate,
            static_cast<double>(read.bytes), partition_throttle);
    }

    fetch.request.reply(response);
}

void FetchHandler::connection_closed(std::uint64_t connection) {
    const auto node = by_connection_.extract(connection);
    if (node.empty()) return;

    for (const FetchId id : node.mapped()) {
        waiting_.forget(id);
        const auto fetch = fetches_.find(id);
        if (fetch == fetches_.end()) continue;

        const auto session = by_session_.find(fetch->second.context.session);
        if (session != by_session_.end() && session->second == id) by_session_.erase(session);
        fetches_.erase(fetch);
    }
}

void FetchHandler::arm_timer() {
    const base::Instant next = waiting_.next_deadline();
    // A timer that fires early is simply set again, which is cheaper than moving it on every fetch.
    if (next == base::Instant::max() || (timer_.armed() && timer_at_ <= next)) return;
    timer_at_ = next;
    timer_.set(next, [this] {
        for (const FetchId id : waiting_.expire(broker_.loop().turn_time())) finish(id);
        arm_timer();
    });
}

} // namespace broker
