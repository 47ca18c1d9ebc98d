#include "kafka/broker/tiered/tiered_partition.h"

#include "kafka/broker/broker_context.h"
#include "kafka/broker/handlers/fetch.h"
#include "kafka/broker/log/log_manager.h"
#include "kafka/broker/replication/replica_manager.h"
#include "kafka/broker/tiered/remote_metadata_manager.h"
#include "kafka/broker/tiered/tiering_inputs.h"
#include "kafka/storage/tiered/log_tiering.h"
#include "kafka/tiering/segment_id.h"

#include <fmt/format.h>
#include <utility>

namespace broker {
namespace {

/// A partition without a change for this long is checked only this often, which is Kafka's task interval.
constexpr auto idle_tiering_interval = std::chrono::seconds(30);

/// Whether a user would notice if this retention time were checked only at the idle interval.
bool is_short_retention(std::int64_t ms) {
    constexpr std::int64_t ten_minutes = 600'000;
    return ms >= 0 && ms <= ten_minutes;
}

} // namespace

TieredPartition::TieredPartition(const TieringContext& context, Partition& partition)
    : context_(context), partition_(partition), id_(tiering_id_of(partition)) {}

const tiering::RemoteLog& TieredPartition::remote_log() const {
    return context_.metadata.cache().log(id_);
}

void TieredPartition::on_changed() {
    const bool enabled = partition_.config().remote_storage_enable;
    if (enabled && !was_enabled_) view_ = tiering::RemoteView(); // Forgets the latest tiered offset.
    if (std::exchange(was_enabled_, enabled) != enabled) {
        ++enable_changes_;
        if (synced_epoch_) synced_epoch_ = base::no_epoch;
    }

    if (!enabled) disabled_at_ = context_.broker.image().last_offset();
    if (!partition_.leads()) deletion_pending_ = false;
    active_at_ = context_.broker.loop().turn_time();

    if (!task_ || (partition_.leads() && task_->epoch() == partition_.leader_epoch())) return;
    runner_.reset();
    task_.reset();
    state_.store_error.clear();
}

bool TieredPartition::finished() const {
    return !partition_.config().remote_storage_enable && synced() && remote_log().empty() &&
           !(runner_ && runner_->busy());
}

// ---- metadata

bool TieredPartition::synced() const {
    return synced_epoch_ == partition_.leader_epoch();
}

void TieredPartition::sync(std::function<void(base::Result<>)> done) {
    ++syncs_in_flight_;
    context_.metadata.sync(id_,
                           [this, alive = std::weak_ptr(alive_), epoch = partition_.leader_epoch(),
                            changes = enable_changes_, done = std::move(done)](const base::Result<>& result) {
                               if (!alive.expired()) {
                                   --syncs_in_flight_;
                                   sync_error_ = result ? std::string() : result.error().detail;
                                   if (result)
                                       synced_epoch_ = changes == enable_changes_ ? epoch : base::no_epoch;

                                   if (result && !synced() && syncs_in_flight_ == 0)
                                       sync({}); // This one is already outdated.
                                   advance();
                               }

                               if (done) done(result);
                           });
}

base::Result<const tiering::RemoteView*> TieredPartition::view() {
    // After one sync, the cache has every segment that this replica lacks. A new leader needs another one
    // only for the highest copied offset, so it does without if the metadata is unavailable.
    if (!synced_epoch_ || (partition_.leads() && !synced() && sync_error_.empty())) {
        if (syncs_in_flight_ == 0) sync({});
        return base::Error(kafka::ErrorCode::replica_not_available,
                           fmt::format("The remote log metadata of {} is not loaded yet. {}",
                                       partition_.name().text(), sync_error_));
    }

    view_.refresh(remote_log(), lineage_of(partition_));
    return &view_;
}

// ---- periodic work

/// Whether a closed segment has no copy, as far as this broker knows.
bool TieredPartition::awaits_copy() const {
    const metadata::EffectiveTopicConfig& config = partition_.config();
    return partition_.log() && config.remote_storage_enable && !config.remote_log_copy_disable &&
           std::max(view_.deletable_below(), partition_.log_start()) <
               partition_.log()->tiering().active_segment().base_offset;
}

bool TieredPartition::is_idle() {
    const base::Instant now = context_.broker.loop().turn_time();
    const metadata::EffectiveTopicConfig& config = partition_.config();
    const std::array offsets{partition_.log_start(), partition_.last_stable_offset(), partition_.log_end()};
    const bool expires_soon =
        (is_short_retention(config.retention_ms) && partition_.log_start() < partition_.log_end()) ||
        (is_short_retention(config.local_retention_ms) &&
         partition_.local_log_start() < partition_.log_end());

    if (std::exchange(seen_offsets_, offsets) != offsets || expires_soon || !synced() || awaits_copy())
        active_at_ = now;
    if (now - active_at_ > idle_tiering_interval && now - ticked_at_ < idle_tiering_interval) return true;

    ticked_at_ = now;
    return false;
}

void TieredPartition::tick() {
    if (is_idle()) return;
    // A follower must see the deletions after disabling, or it would rely on those copies once re-enabled.
    const bool expects_records =
        awaits_copy() || may_lose_copies() || !partition_.config().remote_storage_enable;
    if (syncs_in_flight_ == 0 && (!synced() || (!partition_.leads() && expects_records))) sync({});
    advance();
}

void TieredPartition::advance() {
    if (!partition_.log()) return;
    view_.refresh(remote_log(), lineage_of(partition_));
    apply_local_retention();
    if (partition_.leads()) lead();
    if (reads_.expire_errors(remote_log(), context_.broker.loop().turn_time()))
        context_.broker.replicas().on_partition_changed(partition_);
}

/// Whether a deletion from the time when tiering was disabled may still be committed. A follower cannot see
/// the leader's pending writes, so it waits for a copy that began after that time.
bool TieredPartition::may_lose_copies() const {
    if (partition_.leads()) return deletion_pending_;
    return disabled_at_ && !view_.ranges().empty() &&
           tiering::origin_of(*view_.ranges().back().segment).image_offset < *disabled_at_;
}

void TieredPartition::apply_local_retention() {
    if (!partition_.config().remote_storage_enable) return;
    const bool reliable = synced() && !may_lose_copies();
    partition_.log()->tiering().set_deletable_below(reliable ? view_.deletable_below() : base::Offset(0));
    context_.broker.replicas().log_manager().apply_retention(partition_);
}

void TieredPartition::lead() {
    if (!synced() && sync_error_.empty()) return;

    const auto leader = leader_state_of(partition_, context_.broker);
    if (leader && synced()) run_task(*leader);

    const tiering::CopyLag lag = leader ? tiering::copy_lag(*leader, view_) : tiering::CopyLag();
    api::RemoteLogState state{.highest_remote_offset = view_.highest_offset().value,
                              .size = view_.size(),
                              .segments = static_cast<std::int32_t>(view_.ranges().size()),
                              .copy_lag_bytes = lag.bytes,
                              .copy_lag_segments = lag.segments,
                              .store_error = runner_ ? runner_->error() : sync_error_};
    if (context_.metadata.cache().full()) {
        state.store_error =
            "The cluster has too many remote segments. Lower the retention, or raise segment.bytes.";
    }
    if (!leader) state.store_error = leader.error().detail;
    if (const auto gap = view_.gap(partition_.local_log_start()); gap && synced()) {
        state.segment_error = fmt::format("No remote segment of {} holds the offsets {} to {}.",
                                          partition_.name().text(), gap->start.value, gap->end.value - 1);
    }

    if (std::exchange(state_, state) != state) context_.broker.replicas().on_partition_changed(partition_);
}

void TieredPartition::run_task(const tiering::LeaderState& state) {
    if (!task_) {
        task_.emplace(id_, partition_.leader_epoch(), context_.options,
                      static_cast<std::uint32_t>(context_.broker.rng().below(UINT32_MAX)));
        runner_.emplace(context_, &partition_, std::bind_front(&TieredPartition::on_step_done, this));
    }

    // Deletions wait for the followers' log start offsets. An idle follower reports its own only after a
    // response.
    if (state.low_watermark.value >= 0 && state.low_watermark < state.lineage.log_start)
        context_.broker.fetch().on_partition_changed(partition_.key());

    if (auto step = task_->next(state, context_.metadata.cache(), view_, context_.now())) {
        const bool trims = std::holds_alternative<tiering::AdvanceLogStart>(*step);
        if (!state.policy.enabled && std::holds_alternative<tiering::WriteMetadata>(*step))
            deletion_pending_ = true;
        runner_->run(std::move(*step));
        if (trims) view_.refresh(remote_log(), lineage_of(partition_));
    }

    if (!task_->failing()) runner_->clear_error();
}

void TieredPartition::on_step_done(const tiering::Step& step, tiering::StepResult result) {
    active_at_ = context_.broker.loop().turn_time();
    if (const auto* copy = std::get_if<tiering::CopySegment>(&step)) {
        ++copies_;
        if (result.ok)
            copy_bytes_ += copy->segment->size;
        else
            ++copy_errors_;
        context_.broker.replicas().on_partition_changed(partition_);
    }

    if (result.ok && std::holds_alternative<tiering::WriteMetadata>(step)) deletion_pending_ = false;
    task_->done(std::move(result), active_at_);
    advance();
}

// ---- reports

void TieredPartition::record_read(const base::Uuid& segment, const base::Result<std::size_t>& bytes) {
    active_at_ = context_.broker.loop().turn_time();
    reads_.record(segment, bytes, active_at_);
    context_.broker.replicas().on_partition_changed(partition_);
}

api::RemoteLogState TieredPartition::report() {
    api::RemoteLogState state = state_;
    state.local_log_start_offset = partition_.local_log_start().value;
    state.copy_disabled = partition_.config().remote_log_copy_disable;
    reads_.add_to(state, context_.broker.loop().turn_time());
    return state;
}

metrics::RemoteLogSample TieredPartition::sample() const {
    metrics::RemoteLogSample sample{.size = state_.size,
                                    .segments = state_.segments,
                                    .copy_lag_bytes = state_.copy_lag_bytes,
                                    .copy_lag_segments = state_.copy_lag_segments,
                                    .copy_bytes = copy_bytes_,
                                    .copies = copies_,
                                    .copy_errors = copy_errors_};
    reads_.add_to(sample);
    return sample;
}

} // namespace broker
