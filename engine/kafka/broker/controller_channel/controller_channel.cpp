#include "kafka/broker/controller_channel/controller_channel.h"

#include "base/log.h"
#include "base/rng.h"
#include "kafka/broker/controller_channel/channel_timers.h"
#include "kafka/client/connection.h"
#include "kafka/metadata/configs/configs.h"
#include "kafka/metadata/features.h"
#include "kafka/metadata/kafka_release.h"
#include "kafka/node/listeners.h"
#include "kafka/wire/messages/registration.h"

#include <algorithm>

namespace broker {

namespace asio = boost::asio;
using base::Error;
using base::Result;
using kafka::ErrorCode;
using std::chrono::milliseconds;

namespace {

// The API versions used between brokers and controllers.
constexpr std::int16_t registration_version = 4;
constexpr std::int16_t heartbeat_version = 2;

} // namespace

ControllerChannel::ControllerChannel(const node::Config& config, node::Services& services,
                                     storage::LogDir& dir, MetadataListener& listener)
    : config_(config), services_(services), dir_(dir), listener_(&listener), log_(services.clock),
      snapshots_(services.disk), timers_(std::make_unique<Timers>(services.loop.context())) {
    auto rng = base::Rng::from_system();
    incarnation_ = base::Uuid::random(rng);
}

ControllerChannel::~ControllerChannel() = default;

void ControllerChannel::start() {
    last_contact_ = services_.loop.liveness_time();
    spawn(control_loop());
    spawn(fetch_loop());
}

void ControllerChannel::spawn(Awaitable<void> task) {
    asio::co_spawn(
        services_.loop.executor(), std::move(task), [self = shared_from_this()](std::exception_ptr error) {
            if (error)
                base::log::error("broker", "{}: a task of the controller channel threw", self->config_.name);
        });
}

void ControllerChannel::shut_down(std::function<void()> on_approved) {
    wants_shut_down_ = true;
    on_may_shut_down_ = std::move(on_approved);
    timers_->control.cancel();
}

void ControllerChannel::send_heartbeat_now() {
    heartbeat_due_ = true;
    timers_->control.cancel();
}

void ControllerChannel::stop() {
    stopping_ = true;
    listener_ = nullptr;
    on_may_shut_down_ = nullptr;

    timers_->control.cancel();
    timers_->fetch.cancel();

    if (heartbeat_connection_) heartbeat_connection_->close();
    if (fetch_connection_) fetch_connection_->close();
    search_connections_.clear();

    notify_waiters();
}

void ControllerChannel::set_state(api::NodeState state) {
    if (state == state_ || !listener_) return;
    state_ = state;
    listener_->state_changed(state);
}

void ControllerChannel::update_state() {
    const metadata::BrokerRegistration* self = image_.broker(config_.id);
    const bool registered = self && broker_epoch_ >= 0 && self->epoch == broker_epoch_;

    // A new active controller restarts every broker's session, so time spent in an election is ignored.
    const auto election = setting_ms("controller.quorum.fetch.timeout.ms") +
                          2 * setting_ms("controller.quorum.election.timeout.ms");
    const bool session_valid =
        services_.loop.liveness_time() < last_contact_ + election + setting_ms("broker.session.timeout.ms");

    if (registered && !self->fenced && session_valid)
        set_state(api::NodeState::online);
    else if (registered || state_ != api::NodeState::starting)
        set_state(api::NodeState::fenced);
}

milliseconds ControllerChannel::setting_ms(std::string_view key) const {
    const auto layers = metadata::config_layers(image_, config_.id, config_.settings);
    return milliseconds(std::max<std::int64_t>(1, metadata::broker_integer(key, layers)));
}

// ---- registration and heartbeats

ControllerChannel::Awaitable<void> ControllerChannel::control_loop() {
    const client::ConnectionOptions options = channel_options(config_, services_);
    while (!stopping_) {
        update_state();

        const node::ControllerEndpoint* target = nullptr;
        if (leader_) target = endpoint_of(*leader_);
        const base::Instant soon = services_.clock.now() + milliseconds(100);
        if (!target) {
            co_await wait_for_controller_change(soon);
            continue;
        }

        const node::ControllerEndpoint controller = *target;
        auto connected =
            co_await client::Connection::connect(services_.loop.context(), controller.endpoint, options);
        if (stopping_) break;

        Result<> served;
        if (connected) {
            heartbeat_connection_ = *connected;
            heartbeat_target_ = controller.id;
            notify_waiters();

            served = co_await serve(controller.id, heartbeat_connection_);
            heartbeat_connection_->close();
            heartbeat_connection_.reset();
        } else {
            served = connected.error();
        }

        if (stopping_) break;
        if (!served) {
            base::log::debug("broker", "lost controller {}: {}", controller.id.value, served.error().detail);
            // If one connection has failed, assume that the other has too, and search for a new leader at
            // once.
            if (leader_ == controller.id && fetch_connection_) fetch_connection_->close();
            co_await pause(timers_->control, short_backoff);
        }
    }
}

/// Sends heartbeats until another controller leads or this one is unreachable. It continues while no leader
/// is known, because the controller treats a closed connection as a dead broker.
ControllerChannel::Awaitable<Result<>> ControllerChannel::serve(base::BrokerId controller,
                                                                ConnectionPtr connection) {
    // A new leader refuses registrations until it has committed its first record, which takes milliseconds.
    milliseconds registration_backoff(1);
    while (!stopping_ && leader_.value_or(controller) == controller) {
        const bool registered = broker_epoch_ >= 0;

        // Heartbeats start once the broker has replayed its own registration. Earlier ones cannot unfence it.
        Result<> done;
        base::Instant next_attempt = next_heartbeat_at(setting_ms("broker.heartbeat.interval.ms"));
        if (!registered)
            done = co_await register_broker(connection);
        else if (caught_up())
            done = co_await heartbeat(connection);
        if (stopping_) break;

        if (!done) {
            const ErrorCode code = done.error().code;
            if (code == ErrorCode::network_exception || code == ErrorCode::request_timed_out) co_return done;
            if (code == ErrorCode::stale_broker_epoch || code == ErrorCode::broker_id_not_registered)
                broker_epoch_ = -1; // The broker was unregistered or replaced by another process.
            if (code != ErrorCode::not_controller) base::log::warn("broker", "{}", done.error().detail);

            registration_backoff = std::min(registration_backoff + milliseconds(1), long_backoff);
            const bool too_early = !registered && code == ErrorCode::not_controller;
            const milliseconds backoff = too_early ? registration_backoff : long_backoff;
            next_attempt = std::min<base::Instant>(next_attempt, services_.clock.now() + backoff);
        }

        update_state();
        // The registration record may arrive before the response. Then send the first heartbeat immediately.
        if (done && (!registered || heartbeat_due_) && caught_up()) continue;
        co_await pause_until(timers_->control, next_attempt);
    }

    co_return Result<>();
}

ControllerChannel::Awaitable<Result<>> ControllerChannel::register_broker(ConnectionPtr connection) {
    wire::BrokerRegistrationRequest request;
    request.broker_id = config_.id.value;
    request.cluster_id = config_.cluster_id.text();
    request.incarnation_id = incarnation_;
    node::register_listeners(config_, request.listeners);

    auto features = metadata::supported_features();
    if (const metadata::KafkaRelease release = metadata::release_of(config_.settings); !release.is_native())
        features[std::string(metadata::kafka_version_key)].max = release.number;
    for (const auto& [name, range] : features) {
        auto& feature = request.features.emplace_back();
        feature.name = name;
        feature.min_supported_version = range.min;
        feature.max_supported_version = range.max;
    }

    request.rack = config_.rack;
    request.log_dirs = {dir_.directory_id()};
    request.previous_broker_epoch = dir_.clean_epoch();

    wire::BrokerRegistrationResponse response;
    const auto limit = setting_ms("broker.session.timeout.ms");
    const auto called = co_await connection->call(request, response, registration_version, limit);
    if (!called) co_return called.error();
    if (response.error_code != 0) co_return controller_error("registering", response.error_code);

    broker_epoch_ = response.broker_epoch;
    last_contact_ = services_.loop.liveness_time();
    set_state(api::NodeState::fenced);
    co_return Result<>();
}

ControllerChannel::Awaitable<Result<>> ControllerChannel::heartbeat(ConnectionPtr connection) {
    wire::BrokerHeartbeatRequest request;
    request.broker_id = config_.id.value;
    request.broker_epoch = broker_epoch_;
    request.current_metadata_offset = applied_offset_.value - 1;
    request.want_fence = listener_ && !listener_->can_write();
    request.want_shut_down = wants_shut_down_;

    request.cordoned_log_dirs.emplace();
    if (listener_ && listener_->cordoned()) request.cordoned_log_dirs->push_back(dir_.directory_id());
    if (listener_) request.leaderless_logs = listener_->leaderless_logs();
    heartbeat_due_ = false;

    wire::BrokerHeartbeatResponse response;
    // Give up after half a session, which leaves time to find the next controller.
    const milliseconds limit = setting_ms("broker.session.timeout.ms") / 2;
    const auto called = co_await connection->call(request, response, heartbeat_version, limit);
    if (!called) co_return called.error();
    if (response.error_code != 0) co_return controller_error("heartbeat", response.error_code);

    last_contact_ = services_.loop.liveness_time();
    if (response.should_shut_down && on_may_shut_down_)
        services_.loop.post(std::exchange(on_may_shut_down_, nullptr));
    co_return Result<>();
}

} // namespace broker
