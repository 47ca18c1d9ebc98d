#include "kafka/broker/replication/tier_state_machine.h"

#include "base/log.h"
#include "kafka/broker/broker_calls.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/handlers/fetch.h"
#include "kafka/broker/log/log_manager.h"
#include "kafka/broker/replication/remote_producer_state.h"
#include "kafka/broker/replication/replica_manager.h"
#include "kafka/broker/tiered/remote_tier.h"
#include "kafka/remote_storage/segment_objects.h"
#include "kafka/storage/tiered/log_tiering.h"
#include "kafka/wire/messages/list_offsets.h"

#include <algorithm>
#include <utility>

namespace broker {

using base::Error;
using base::LeaderEpoch;
using base::Offset;
using kafka::ErrorCode;

namespace {
namespace tier_restart {

constexpr std::int64_t earliest_overall = -2, earliest_local = -4, earliest_pending_upload = -6;
constexpr std::int16_t list_offsets_version = 11, offset_for_leader_epoch_version = 4;
constexpr base::Duration min_backoff = std::chrono::milliseconds(10), max_backoff = std::chrono::seconds(1);
/// An attempt that ends at a damaged object may have downloaded whole segments.
constexpr base::Duration max_backoff_after_damage = std::chrono::seconds(30);
constexpr base::Duration warning_interval = std::chrono::minutes(1);

/// Succeeds if the response has a first partition without an error.
template <class Response>
base::Result<> check_response(const base::Result<>& called, const Response& response) {
    if (!called) return called;
    if (response.topics.empty() || response.topics[0].partitions.empty())
        return Error(ErrorCode::unknown_server_error, "the leader's response is empty");
    const auto code = static_cast<ErrorCode>(response.topics[0].partitions[0].error_code);
    if (code != ErrorCode::none) return Error(code, std::string(kafka::message(code)));
    return {};
}

} // namespace tier_restart
} // namespace

TierStateMachine::TierStateMachine(BrokerContext& broker, BrokerCalls& calls, Partition& partition,
                                   Offset diverges_at, std::function<void()> done)
    : broker_(broker), calls_(calls), partition_(partition), old_log_end_(partition.log_end()),
      diverges_at_(diverges_at), started_at_(broker.loop().turn_time()), done_(std::move(done)),
      retry_timer_(broker.loop()), warn_at_(started_at_ + tier_restart::max_backoff) {}

TierStateMachine::~TierStateMachine() {
    partition_.log()->tiering().cancel_restart();
}

template <class Callback>
auto TierStateMachine::while_alive(Callback callback) {
    return [weak = weak_from_this(), callback = std::move(callback)](const auto&... arguments) {
        if (const auto self = weak.lock()) callback(arguments...);
    };
}

void TierStateMachine::start() {
    const auto layers =
        metadata::config_layers(broker_.image(), broker_.config().id, broker_.config().settings);
    const bool empty = partition_.log_start() == partition_.log_end();
    if (empty && metadata::broker_boolean("follower.fetch.last.tiered.offset.enable", layers))
        list_offset(tier_restart::earliest_pending_upload, &TierStateMachine::on_pending_upload_offset);
    else
        list_offset(tier_restart::earliest_local, &TierStateMachine::on_local_start);
}

void TierStateMachine::on_pending_upload_offset(Offset offset, LeaderEpoch epoch) {
    if (offset.value >= 0 && epoch != base::no_epoch) return on_local_start(offset, epoch);
    list_offset(tier_restart::earliest_local, &TierStateMachine::on_local_start);
}

void TierStateMachine::on_local_start(Offset offset, LeaderEpoch epoch) {
    state_.local_start = offset;
    epoch_ = epoch;
    list_offset(tier_restart::earliest_overall, &TierStateMachine::on_log_start);
}

void TierStateMachine::on_log_start(Offset offset, LeaderEpoch) {
    state_.log_start = offset;
    if (offset >= state_.local_start) // The leader has no remote part.
        return on_log_replaced(partition_.log()->truncate_fully_and_start_at(offset));
    if (!broker_.remote_tier() || !partition_.config().remote_storage_enable) {
        return retry(
            {ErrorCode::replica_not_available, "tiered storage is not enabled for it on this broker"});
    }
    find_epoch_before(epoch_, &TierStateMachine::on_previous_epoch);
}

void TierStateMachine::on_previous_epoch(Offset end, LeaderEpoch epoch) {
    if (end >= state_.local_start) epoch_ = epoch;
    find_segment(false);
}

void TierStateMachine::find_segment(bool metadata_synced) {
    RemoteTier& tier = *broker_.remote_tier();
    if (const auto segment = tier.remote_log(partition_).find(epoch_, state_.local_start - 1)) {
        auto read = [store = broker_.config().remote_store, segment](std::stop_token stop) {
            return remote_storage::fetch_index(*store, *segment, remote_storage::SegmentPart::leader_epochs,
                                               stop);
        };
        return read_remote(read, &TierStateMachine::on_leader_epochs);
    }

    if (metadata_synced) {
        return retry({ErrorCode::replica_not_available,
                      fmt::format("no remote segment holds offset {} in leader epoch {}",
                                  state_.local_start.value - 1, epoch_.value)});
    }

    auto on_synced = [this](const base::Result<>& synced) {
        if (!synced) return retry(synced.error());
        find_segment(true);
    };
    tier.sync_metadata(partition_, while_alive(on_synced));
}

void TierStateMachine::on_leader_epochs(base::Result<Content> checkpoint) {
    if (!checkpoint && !remote_storage::is_damage(checkpoint.error())) return retry(checkpoint.error());
    state_.epochs.clear();
    if (checkpoint) {
        state_.epochs =
            storage::EpochCache::decode(base::as_text(*checkpoint)).value_or(storage::EpochCache());
    }
    if (state_.epochs.epoch_of(state_.local_start - 1) == epoch_) return read_producer_state();
    listed_epochs_.clear();
    find_epoch_before(epoch_, &TierStateMachine::on_earlier_epoch);
}

/// Walks back through the leader's epochs. `epoch_` starts where the earlier `epoch` ends.
void TierStateMachine::on_earlier_epoch(Offset end, LeaderEpoch epoch) {
    const Offset later_start = listed_epochs_.empty() ? state_.local_start : listed_epochs_.back().start;
    if (end.value < 0 || end >= later_start) { // For example, its log start offset has moved.
        return retry(
            {ErrorCode::replica_not_available, "the leader does not know the epochs of the remote tier"});
    }

    listed_epochs_.push_back({std::exchange(epoch_, epoch), end});
    if (end > state_.log_start) return find_epoch_before(epoch_, &TierStateMachine::on_earlier_epoch);

    state_.epochs.clear();
    for (auto entry = listed_epochs_.rbegin(); entry != listed_epochs_.rend(); ++entry)
        state_.epochs.assign(entry->epoch, entry->start);
    read_producer_state();
}

void TierStateMachine::read_producer_state() {
    const auto& store = broker_.config().remote_store;
    state_.epochs.truncate_from_start(state_.log_start);
    // The broker that copied the segment may have known a later log start offset than the leader does.
    state_.log_start = state_.epochs.entries().front().start;
    const RemoteProducerState producers(broker_.remote_tier()->remote_log(partition_), state_.epochs,
                                        state_.local_start);
    read_remote([producers, store](std::stop_token stop) { return producers.fetch(store, stop); },
                &TierStateMachine::on_producer_snapshot);
}

void TierStateMachine::on_producer_snapshot(base::Result<Content> snapshot) {
    if (!snapshot) return retry(snapshot.error());
    state_.producer_snapshot = std::move(*snapshot);
    auto job = partition_.log()->tiering().begin_restart(state_);
    if (!job) return on_log_replaced(job.error());
    partition_.on_log_replaced(); // A diverged log is empty by now.
    broker_.replicas().log_manager().run_tier_job(
        partition_, std::move(*job),
        while_alive([this](const base::Result<>& result) { on_log_replaced(result); }));
}

void TierStateMachine::on_log_replaced(const base::Result<>& result) {
    const storage::TopicPartition& name = partition_.name();
    LogManager& logs = broker_.replicas().log_manager();
    const auto resume = while_alive([this] { done_(); });

    partition_.on_log_replaced();
    broker_.replicas().on_appended(partition_);
    broker_.fetch().on_partition_changed(partition_.key());

    if (!result) {
        base::log::warn("broker", "{} cannot restart its log: {}", name.text(), result.error().detail);
        return retry_timer_.set_after(tier_restart::max_backoff,
                                      [&logs, resume] { logs.checkpoint_now(resume); });
    }

    base::log::info("broker", "{}: the local log restarts at offset {}; the log start offset is {}",
                    name.text(), partition_.log_end().value, partition_.log_start().value);
    if (diverges_at_ < old_log_end_) {
        broker_.publish(api::ReplicaTruncated{name.topic, name.partition.value, broker_.config().id.value,
                                              old_log_end_.value, diverges_at_.value,
                                              partition_.leader_epoch().value});
    }

    if (partition_.log_end() >= old_log_end_) return resume();
    logs.checkpoint_now(resume); // The old recovery point would cover new batches.
}

void TierStateMachine::list_offset(std::int64_t timestamp, OffsetStep next) {
    const auto request = std::make_shared<wire::ListOffsetsRequest>();
    const auto response = std::make_shared<wire::ListOffsetsResponse>();
    request->replica_id = broker_.config().id.value;
    request->topics.emplace_back().name = partition_.name().topic;

    auto& query = request->topics[0].partitions.emplace_back();
    query.partition_index = partition_.key().partition;
    query.current_leader_epoch = partition_.leader_epoch().value;
    query.timestamp = timestamp;

    auto on_response = [this, response, next](const base::Result<>& called) {
        if (auto valid = tier_restart::check_response(called, *response); !valid) return retry(valid.error());
        const auto& listed = response->topics[0].partitions[0];
        (this->*next)(Offset(listed.offset), LeaderEpoch(listed.leader_epoch));
    };

    calls_.call(partition_.assignment().leader, request, response, tier_restart::list_offsets_version,
                while_alive(on_response));
}

void TierStateMachine::find_epoch_before(LeaderEpoch epoch, OffsetStep next) {
    if (epoch.value <= 0) return (this->*next)(state_.log_start, base::no_epoch);

    const auto request = std::make_shared<wire::OffsetForLeaderEpochRequest>();
    const auto response = std::make_shared<wire::OffsetForLeaderEpochResponse>();
    request->replica_id = broker_.config().id.value;
    request->topics.emplace_back().topic = partition_.name().topic;

    auto& query = request->topics[0].partitions.emplace_back();
    query.partition = partition_.key().partition;
    query.current_leader_epoch = partition_.leader_epoch().value;
    query.leader_epoch = epoch.value - 1;

    auto on_response = [this, response, next](const base::Result<>& called) {
        if (auto valid = tier_restart::check_response(called, *response); !valid) return retry(valid.error());
        const auto& previous = response->topics[0].partitions[0];
        (this->*next)(Offset(previous.end_offset), LeaderEpoch(previous.leader_epoch));
    };

    calls_.call(partition_.assignment().leader, request, response,
                tier_restart::offset_for_leader_epoch_version, while_alive(on_response));
}

void TierStateMachine::read_remote(std::function<base::Result<Content>(std::stop_token)> read,
                                   ContentStep next) {
    const auto shared = std::make_shared<base::Result<Content>>(Content());
    auto work = [shared, read = std::move(read)](std::stop_token stop) { *shared = read(stop); };
    auto on_read = [this, shared, next] { (this->*next)(std::move(*shared)); };
    if (!broker_.remote_tier()->run_reader(std::move(work), while_alive(on_read)))
        retry({ErrorCode::replica_not_available, "too many remote reads are waiting"});
}

/// The backoff is a fraction of the time spent so far, so it adds little to a short wait.
void TierStateMachine::retry(const Error& error) {
    const base::Instant now = broker_.loop().turn_time();
    if (now > warn_at_) {
        warn_at_ = now + tier_restart::warning_interval;
        base::log::warn("broker", "{} stays out of the ISR until it can restart from the remote tier: {}",
                        partition_.name().text(), error.detail);
    }

    const base::Duration limit =
        remote_storage::is_damage(error) ? tier_restart::max_backoff_after_damage : tier_restart::max_backoff;
    retry_timer_.set_after(std::clamp((now - started_at_) / 4, tier_restart::min_backoff, limit),
                           [this] { start(); });
}

} // namespace broker
