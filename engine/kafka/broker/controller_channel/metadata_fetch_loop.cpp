// Finds the quorum leader and fetches the metadata log from it. Source: KIP-595.
#include "base/log.h"
#include "kafka/broker/controller_channel/channel_timers.h"
#include "kafka/wire/messages/fetch.h"

#include <algorithm>
#include <utility>

namespace broker {

using base::BrokerId;
using base::Error;
using base::LeaderEpoch;
using base::Offset;
using base::Result;
using kafka::ErrorCode;
using std::chrono::milliseconds;

namespace {

constexpr std::int16_t metadata_fetch_version = 17;
constexpr std::int32_t fetch_wait_ms = 2000;
constexpr std::int32_t fetch_bytes = 8 << 20;
constexpr auto metadata_fetch_timeout = milliseconds(fetch_wait_ms + 3000);
/// For `failover_time` after the leader is lost, connections to it use the short `lost_leader_timeout`. A
/// broker that waited longer for the old leader would miss its heartbeats and be fenced by the new one.
constexpr auto failover_time = milliseconds(1500);
constexpr auto lost_leader_timeout = milliseconds(200);
/// The retry interval after a failed write to the local disk.
constexpr auto disk_error_backoff = milliseconds(200);
/// A broker usually starts during the first election, so for a short time it looks for the leader more often.
constexpr auto startup_period = milliseconds(60), startup_backoff = milliseconds(3);

} // namespace

// ---- the leader

const node::ControllerEndpoint* ControllerChannel::endpoint_of(BrokerId controller) const {
    const auto found = std::ranges::find(config_.controllers, controller, &node::ControllerEndpoint::id);
    return found == config_.controllers.end() ? nullptr : &*found;
}

const node::ControllerEndpoint& ControllerChannel::next_controller() {
    if (leader_hint_) {
        if (const node::ControllerEndpoint* hinted = endpoint_of(*std::exchange(leader_hint_, {})))
            return *hinted;
    }
    return config_.controllers[next_controller_++ % config_.controllers.size()];
}

void ControllerChannel::on_leader_found(BrokerId controller, LeaderEpoch epoch) {
    if (epoch > leader_epoch_) leader_epoch_ = epoch;
    if (leader_ == controller) return;

    leader_ = controller;
    search_connections_.clear();
    base::log::debug("broker", "controller {} is leader in epoch {}", controller.value, leader_epoch_.value);

    timers_->control.cancel();
    if (heartbeat_connection_ && heartbeat_target_ != controller)
        heartbeat_connection_->close(); // It is connected to the old leader.
    notify_waiters();
}

void ControllerChannel::on_leader_lost(BrokerId controller) {
    if (leader_ != controller) return;
    leader_.reset(); // Keep the control connection until a new leader is found: it may still work.
}

void ControllerChannel::record_leader_hint(std::int32_t leader, std::int32_t epoch) {
    const bool stale = LeaderEpoch(epoch) < leader_epoch_;
    if (leader >= 0 && !stale) leader_hint_ = BrokerId(leader);
}

// ---- the log

ControllerChannel::Awaitable<void> ControllerChannel::fetch_loop() {
    std::optional<BrokerId> failed; // An unreachable controller, which others may still name as leader.
    int hops = 0;                   // The number of leader hints followed without a backoff.
    std::size_t failures = 0;
    base::Instant failover_end{};
    const base::Instant startup_end = services_.clock.now() + startup_period;

    while (!stopping_) {
        const node::ControllerEndpoint controller = next_controller();
        const Result<> fetched = co_await connect_and_follow(controller, failover_end);
        if (stopping_) break;

        const bool led = leader_ == controller.id;
        if (led)
            base::log::debug("broker", "lost the leader of the metadata log: {}", fetched.error().detail);
        if (led) failures = 0;
        if (led) failover_end = services_.loop.liveness_time() + failover_time;
        on_leader_lost(controller.id);

        const ErrorCode code = fetched.error().code;
        if (code == ErrorCode::inconsistent_cluster_id && !std::exchange(logged_log_conflict_, true))
            base::log::error("broker", "{}", fetched.error().detail);
        if (code == ErrorCode::network_exception || code == ErrorCode::request_timed_out)
            failed = controller.id;
        else if (failed == controller.id)
            failed.reset();

        const bool useful = leader_hint_ && leader_hint_ != controller.id && leader_hint_ != failed;
        if (useful && ++hops <= 1) continue;
        if (!useful) leader_hint_.reset();
        hops = 0;

        milliseconds wait = short_backoff;
        if (services_.clock.now() < startup_end)
            wait = startup_backoff;
        else if (++failures > config_.controllers.size())
            wait = long_backoff;
        co_await pause(timers_->fetch, wait);
    }
}

/// Fetches from `controller` until that fails, or until the channel stops.
ControllerChannel::Awaitable<Result<>>
ControllerChannel::connect_and_follow(node::ControllerEndpoint controller, base::Instant failover_end) {
    client::ConnectionOptions options = channel_options(config_, services_);
    if (controller.id == heartbeat_target_ &&
        services_.loop.liveness_time() < std::min(failover_end, last_contact_ + failover_time))
        options.connect_timeout = lost_leader_timeout;

    ConnectionPtr connection = std::exchange(search_connections_[controller.id], nullptr);
    // A reused connection must detect an unreachable controller as quickly as a new connection would.
    base::Duration first_timeout = options.connect_timeout;

    if (!connection || !connection->open()) {
        auto connected =
            co_await client::Connection::connect(services_.loop.context(), controller.endpoint, options);
        if (!connected) co_return connected.error();
        connection = *connected;

        // A frozen controller accepts connections. ApiVersions detects that sooner than a fetch would.
        const auto responded = co_await connection->negotiate();
        if (!responded || stopping_) co_return responded;
        first_timeout = metadata_fetch_timeout;
        ++fetches_.connections;
    }

    fetch_connection_ = connection;
    const Result<> fetched = co_await follow(controller.id, connection, first_timeout);
    fetch_connection_.reset();

    if (!fetched && !stopping_ && fetched.error().code == ErrorCode::not_leader_or_follower)
        search_connections_[controller.id] = connection;
    else
        connection->close();
    co_return fetched;
}

/// `timeout` applies to the first fetch.
ControllerChannel::Awaitable<Result<>>
ControllerChannel::follow(BrokerId controller, ConnectionPtr connection, base::Duration timeout) {
    Result<> fetched;
    bool warned = false;

    while (fetched && !stopping_) {
        local_write_failed_ = false;
        fetched = co_await fetch_once(controller, connection, timeout);
        timeout = metadata_fetch_timeout;
        if (stopping_ || !local_write_failed_) continue;

        if (!std::exchange(warned, true))
            base::log::warn("broker", "could not write the metadata log: {}", fetched.error().detail);
        // Reconnecting would not help with a local disk error.
        fetched = {};
        co_await pause(timers_->fetch, disk_error_backoff);
    }

    co_return fetched;
}

/// Records whether writing fetched data failed because of the local disk, and returns `done`.
Result<> ControllerChannel::check_local_write(Result<> done) {
    local_write_failed_ = !done && done.error().code == ErrorCode::kafka_storage_error;
    if (!local_write_failed_) return done;
    ++fetches_.failed_writes;
    if (listener_) listener_->on_metadata_error(done.error(), log_.failure().has_value());
    return done;
}

ControllerChannel::Awaitable<Result<>>
ControllerChannel::fetch_once(BrokerId controller, ConnectionPtr connection, base::Duration timeout) {
    wire::FetchRequest request;
    request.cluster_id = config_.cluster_id.text();
    request.replica_state.replica_id = config_.id.value;
    request.replica_state.replica_epoch = broker_epoch_;
    // The first fetch does not wait, so that the leader and the high watermark are known quickly.
    if (leader_ == controller) request.max_wait_ms = fetch_wait_ms;
    request.min_bytes = 1;
    request.max_bytes = fetch_bytes;

    auto& topic = request.topics.emplace_back();
    topic.topic_id = base::Uuid::metadata_topic();

    auto& partition = topic.partitions.emplace_back();
    if (leader_ == controller) partition.current_leader_epoch = leader_epoch_.value;
    partition.fetch_offset = log_.end().value;
    partition.last_fetched_epoch = last_epoch().value;
    partition.partition_max_bytes = fetch_bytes;
    partition.replica_directory_id = dir_.directory_id();

    wire::FetchResponse response;
    const auto called = co_await connection->call(request, response, metadata_fetch_version, timeout);
    if (!called) co_return called.error();
    if (stopping_) co_return Result<>();

    if (response.error_code != 0) co_return controller_error("metadata fetch", response.error_code);
    if (response.responses.size() != 1 || response.responses[0].partitions.size() != 1)
        co_return Error(ErrorCode::corrupt_message, "the controller responded with unexpected partitions");

    const auto& result = response.responses[0].partitions[0];
    const auto& leads = result.current_leader;
    if (result.error_code != 0) {
        const auto code = static_cast<ErrorCode>(result.error_code);
        const bool newer_here = code == ErrorCode::fenced_leader_epoch &&
                                leads.leader_id == controller.value &&
                                leads.leader_epoch > leader_epoch_.value;
        if (newer_here) {
            on_leader_found(controller, LeaderEpoch(leads.leader_epoch)); // It was re-elected.
            co_return Result<>();
        }

        record_leader_hint(leads.leader_id, leads.leader_epoch);
        co_return controller_error("metadata fetch", result.error_code);
    }

    if (leads.leader_epoch < leader_epoch_.value)
        co_return Error(ErrorCode::fenced_leader_epoch, "the controller's leader epoch is stale");
    on_leader_found(controller, LeaderEpoch(leads.leader_epoch));

    if (result.snapshot_id.end_offset >= 0) {
        const node::SnapshotId snapshot{Offset(result.snapshot_id.end_offset),
                                        LeaderEpoch(result.snapshot_id.epoch)};
        co_return co_await fetch_snapshot(connection, snapshot);
    }

    if (result.diverging_epoch.epoch >= 0) {
        const Offset common{result.diverging_epoch.end_offset};
        if (common < applied_offset_) {
            co_return Error(ErrorCode::inconsistent_cluster_id,
                            "the controllers' metadata log diverges from committed metadata. Their data "
                            "folders may have been lost or replaced; restore them to resume service");
        }
        co_return check_local_write(log_.truncate_to(common));
    }

    co_return check_local_write(append_and_apply(result.records.parts, Offset(result.high_watermark)));
}

} // namespace broker
