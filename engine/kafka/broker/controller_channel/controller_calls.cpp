// Requests to the active controller, made by the broker itself or forwarded for clients. Source: KIP-590.
#include "base/topics/service_topics.h"
#include "io/net/completion_token.h"
#include "io/net/liveness_clock.h"
#include "kafka/broker/controller_channel/channel_timers.h"
#include "kafka/node/forwarding.h"
#include "kafka/wire/messages/admin/cluster.h"
#include "kafka/wire/messages/admin/topics.h"
#include "kafka/wire/messages/producer_ids.h"

#include <algorithm>

namespace broker {

using base::Error;
using base::Instant;
using base::Result;
using kafka::ErrorCode;

namespace {

constexpr auto controller_discovery_timeout = std::chrono::seconds(1);
constexpr auto forward_timeout = std::chrono::seconds(30);
constexpr auto call_timeout = std::chrono::seconds(30);
constexpr std::int16_t envelope_version = 0;

Error unreachable() {
    return {ErrorCode::network_exception, "no active controller is reachable"};
}

bool is_retriable_controller_error(ErrorCode code) {
    // Heartbeats share the connection: when one of them times out, so does every request behind it.
    return code == ErrorCode::not_controller || code == ErrorCode::network_exception ||
           code == ErrorCode::request_timed_out;
}

} // namespace

void ControllerChannel::notify_waiters() {
    for (auto* timer : timers_->change_waiters) timer->cancel();
}

ControllerChannel::Awaitable<void> ControllerChannel::wait_for_controller_change(Instant deadline) {
    if (stopping_) co_return;
    const auto timers = timers_.get();
    boost::asio::steady_timer timer(timers->context, deadline);
    timers->change_waiters.insert(&timer);
    co_await timer.async_wait(net::awaiting);
    timers->change_waiters.erase(&timer);
}

ControllerChannel::Awaitable<ControllerChannel::ConnectionPtr>
ControllerChannel::wait_for_controller(Instant deadline) {
    while (!stopping_ && !heartbeat_connection_ && services_.loop.liveness_time() < deadline)
        co_await wait_for_controller_change(services_.loop.liveness_clock()->real_time_of(deadline));
    co_return heartbeat_connection_;
}

void ControllerChannel::call_controller(std::shared_ptr<wire::Message> request,
                                        std::shared_ptr<wire::Message> response, CallCallback done) {
    spawn(send_call(std::move(request), std::move(response), std::move(done)));
}

ControllerChannel::Awaitable<void> ControllerChannel::send_call(std::shared_ptr<wire::Message> request,
                                                                std::shared_ptr<wire::Message> response,
                                                                CallCallback done) {
    const Instant deadline = services_.loop.liveness_time() + controller_discovery_timeout;
    const ConnectionPtr connection = co_await wait_for_controller(deadline);
    if (!connection) {
        done(unreachable());
        co_return;
    }

    auto called = co_await connection->call(*request, *response, call_timeout);
    done(std::move(called));
}

void ControllerChannel::forward(const base::Buffer& frame, const node::Request& client, OnResponse done) {
    wire::EnvelopeRequest request;
    request.request_data.assign(frame.bytes().begin(), frame.bytes().end());

    // Identifying the peer is slow, and matters only for service topics. DeleteTopics can name them by ID.
    const bool needs_peer =
        client.key() == wire::DeleteTopicsRequest::api.key ||
        std::ranges::any_of(base::service_topics, [text = base::as_text(frame.bytes())](const auto& topic) {
            return text.find(topic.name) != text.npos;
        });
    node::encode_caller(client.caller(), request, needs_peer ? client.peer() : net::PeerKind::stranger);

    spawn(send_envelope(std::move(request), std::move(done)));
}

ControllerChannel::Awaitable<void> ControllerChannel::send_envelope(wire::EnvelopeRequest request,
                                                                    OnResponse done) {
    const Instant deadline = services_.loop.liveness_time() + forward_timeout;
    Error last = unreachable();
    std::optional<net::Endpoint> timed_out_at;

    while (!stopping_ && services_.loop.liveness_time() < deadline) {
        const ConnectionPtr connection = co_await wait_for_controller(deadline);
        if (!connection) break;

        // A controller that is slow but still active has the request already. Sending it again would
        // report a conflict with the first attempt, such as TOPIC_ALREADY_EXISTS.
        if (timed_out_at == connection->remote()) {
            done(Error(ErrorCode::request_timed_out, "The active controller is slow and may still apply the "
                                                     "request. Check the result before you retry."));
            co_return;
        }

        wire::EnvelopeResponse response;
        const auto called = co_await connection->call(request, response, envelope_version, call_timeout);
        if (called && response.error_code == 0 && response.response_data) {
            base::Buffers encoded;
            encoded.push_back(base::Buffer::of(std::move(*response.response_data)));
            done(std::move(encoded));
            co_return;
        }

        if (called)
            last = controller_error("forwarding", response.error_code);
        else
            last = called.error();
        if (!is_retriable_controller_error(last.code)) {
            done(last);
            co_return;
        }
        if (last.code == ErrorCode::request_timed_out) timed_out_at = connection->remote();

        // As in Kafka, retry on the next active controller, even though this one may already have acted.
        const Instant soon = services_.clock.now() + short_backoff;
        co_await wait_for_controller_change(soon);
    }

    done(Error(ErrorCode::request_timed_out,
               "No active controller answered the forwarded request in time: " + last.detail +
                   ". Check that a majority of the controllers is running."));
}

void ControllerChannel::allocate_producer_ids(ProducerIds::OnBlock done) {
    spawn(request_producer_ids(std::move(done)));
}

ControllerChannel::Awaitable<void> ControllerChannel::request_producer_ids(ProducerIds::OnBlock done) {
    const Instant deadline = services_.loop.liveness_time() + controller_discovery_timeout;
    const ConnectionPtr connection = co_await wait_for_controller(deadline);
    if (!connection) {
        done(Error(ErrorCode::coordinator_load_in_progress, "no active controller is reachable"));
        co_return;
    }

    wire::AllocateProducerIdsRequest request;
    request.broker_id = config_.id.value;
    request.broker_epoch = broker_epoch_;

    wire::AllocateProducerIdsResponse response;
    const auto called = co_await connection->call(request, response, call_timeout);
    if (!called)
        done(called.error());
    else if (response.error_code != 0)
        done(controller_error("allocating producer ids", response.error_code));
    else
        done(ProducerIdBlock{response.producer_id_start, response.producer_id_len});
}

} // namespace broker
