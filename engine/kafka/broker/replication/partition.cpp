#include "kafka/broker/replication/partition.h"

#include "base/log.h"
#include "kafka/broker/log/log_creator.h"
#include "kafka/metadata/remote_log_metadata_topic.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace broker {

using base::Instant;
using base::Offset;
using kafka::ErrorCode;

namespace {

storage::LogConfig log_config(const metadata::EffectiveTopicConfig& config, const PartitionContext& context) {
    storage::LogConfig log;
    log.restored_ms = context.restored_ms;
    log.segment_bytes = config.segment_bytes;
    log.segment_ms = config.segment_ms;
    log.segment_jitter_ms = config.segment_jitter_ms;
    log.segment_index_bytes = config.segment_index_bytes;
    log.index_interval_bytes = config.index_interval_bytes;

    log.retention_ms = config.retention_ms;
    log.retention_bytes = config.retention_bytes;
    log.delete_old = config.cleanup_delete;

    log.compact = config.cleanup_compact;
    log.delete_retention_ms = config.delete_retention_ms;
    log.min_compaction_lag_ms = config.min_compaction_lag_ms;
    log.max_compaction_lag_ms = config.max_compaction_lag_ms;
    log.min_cleanable_dirty_ratio = config.min_cleanable_dirty_ratio;

    log.flush_messages = config.flush_messages;
    log.preallocate = config.preallocate;

    log.remote_storage = config.remote_storage_enable;
    log.remote_copy_disabled = config.remote_log_copy_disable;

    const auto resolve = [](std::int64_t local, std::int64_t overall) {
        return local == -2 ? overall : local;
    };
    log.local_retention_ms = resolve(config.local_retention_ms, config.retention_ms);
    log.local_retention_bytes = resolve(config.local_retention_bytes, config.retention_bytes);
    return log;
}

/// Returns the codec for recompressing produced batches, or nullopt to keep the producer's.
std::optional<records::Codec> codec_of(metadata::CompressionType type) {
    using metadata::CompressionType;
    switch (type) {
    case CompressionType::uncompressed:
        return records::Codec::none;
    case CompressionType::gzip:
        return records::Codec::gzip;
    case CompressionType::snappy:
        return records::Codec::snappy;
    case CompressionType::lz4:
        return records::Codec::lz4;
    case CompressionType::zstd:
        return records::Codec::zstd;
    case CompressionType::producer:
        return std::nullopt;
    }
    return std::nullopt;
}

std::optional<int> level_of(const metadata::EffectiveTopicConfig& config) {
    using metadata::CompressionType;
    switch (config.compression_type) {
    case CompressionType::gzip:
        return config.gzip_level;
    case CompressionType::lz4:
        return config.lz4_level;
    case CompressionType::zstd:
        return config.zstd_level;
    default:
        return std::nullopt;
    }
}

} // namespace

replica::Assignment assignment_of(const metadata::PartitionInfo& info) {
    return {.leader = info.leader,
            .leader_epoch = info.leader_epoch,
            .partition_epoch = info.partition_epoch,
            .replicas = info.replicas,
            .isr = info.isr,
            .recovering = info.recovering};
}

Partition::Partition(storage::TopicPartition name, base::TopicId id, const PartitionContext& context)
    : name_(std::move(name)), id_(id), context_(context),
      syncs_before_commit_(name_.topic == metadata::remote_log_metadata_topic) {}
Partition::~Partition() = default;

void Partition::adopt(std::unique_ptr<storage::Log> log) {
    log_ = std::move(log);
    last_record_ms_ = log_->newest_timestamp();
    const Offset known = context_.dir.checkpointed_high_watermark(name_);
    high_watermark_ = std::clamp(known, local_log_start(), log_end());
}

Partition::Effects Partition::configure(const metadata::EffectiveTopicConfig& config) {
    Effects effects;
    config_ = config;
    if (log_) log_->set_config(log_config(config_, context_));
    if (leader_)
        add(effects, leader_->set_min_insync_replicas(config_.min_insync_replicas, context_.lag_clock.now()));
    return effects;
}

// ---- roles

Partition::Effects Partition::lead(const replica::Assignment& assignment) {
    Effects effects;
    const Instant now = context_.lag_clock.now();
    const bool new_epoch = assignment.leader_epoch > assignment_.leader_epoch;
    if (!leader_ && assignment.leader_epoch < assignment_.leader_epoch) return effects;

    if (new_epoch && has_staged()) effects = write_staged();
    if (new_epoch && log_) log_->begin_epoch(assignment.leader_epoch);

    follower_.reset();
    assignment_ = assignment;
    if (leader_) {
        add(effects, leader_->update(assignment, now));
        return effects;
    }

    const Offset before = high_watermark_;
    leader_.emplace(context_.self, assignment, context_.active,
                    replica::Leader::Start{.log_start = log_start(),
                                           .log_end = log_end(),
                                           .high_watermark = high_watermark_,
                                           .min_insync_replicas = config_.min_insync_replicas,
                                           .lag_max = context_.lag_max,
                                           .now = now,
                                           .commit_limit = commit_limit()});
    if (leader_->high_watermark() > before) {
        effects.high_watermark_moved = true;
        effects.readable_bytes += take_readable_bytes();
    }

    return effects;
}

Partition::Effects Partition::follow(const replica::Assignment& assignment) {
    Effects effects;
    if (assignment.leader_epoch < assignment_.leader_epoch) return effects;

    effects = resign();
    const bool same = follower_ && follower_->leader() == assignment.leader &&
                      follower_->epoch() == assignment.leader_epoch;
    assignment_ = assignment;
    if (assignment.leader == base::no_broker)
        follower_.reset();
    else if (!same)
        follower_.emplace(assignment.leader, assignment.leader_epoch);
    return effects;
}

Partition::Effects Partition::resign() {
    Effects effects;
    if (!leader_) return effects;

    high_watermark_ = leader_->high_watermark();
    effects.completed = leader_->resign();
    leader_.reset();

    const Effects written = write_staged();
    effects.completed.insert(effects.completed.end(), written.completed.begin(), written.completed.end());
    effects.refused = written.refused;
    return effects;
}

const replica::Assignment& Partition::assignment() const {
    return leader_ ? leader_->assignment() : assignment_;
}

void Partition::add(Effects& effects, replica::Effects core) {
    effects.completed.insert(effects.completed.end(), core.completed.begin(), core.completed.end());
    if (core.propose) effects.propose = std::move(core.propose);
    if (!core.high_watermark_moved) return;
    effects.high_watermark_moved = true;
    effects.readable_bytes += take_readable_bytes();
}

void Partition::track_uncommitted(Offset end, std::int64_t bytes) {
    constexpr std::size_t max_entries = 1024; // Caps the queue, which keeps growing below min ISR.
    if (uncommitted_.size() >= max_entries) {
        bytes += uncommitted_.back().bytes;
        uncommitted_.pop_back();
    }
    uncommitted_.push_back({end, bytes});
}

std::int64_t Partition::take_readable_bytes() {
    std::int64_t bytes = 0;
    while (!uncommitted_.empty() && uncommitted_.front().end <= high_watermark()) {
        bytes += uncommitted_.front().bytes;
        uncommitted_.pop_front();
    }

    // A transaction marker is small, but it makes all records that the open transaction blocked readable.
    constexpr std::int64_t plenty = 1 << 30;
    const Offset stable = last_stable_offset();
    const bool freed = blocked_stable_offset_ && stable > *blocked_stable_offset_;
    blocked_stable_offset_.reset();
    if (stable < high_watermark()) blocked_stable_offset_ = stable;

    if (freed) return plenty;
    return std::max<std::int64_t>(bytes, 1); // At least 1, so that waiting fetches wake up.
}

// ---- as leader

records::ProduceRules Partition::rules(std::int16_t version) const {
    records::ProduceRules rules;
    rules.max_message_bytes = config_.max_message_bytes;
    rules.segment_bytes = config_.segment_bytes;
    rules.compacted = config_.cleanup_compact;
    rules.log_append_time = config_.log_append_time;
    rules.timestamp_before_max_ms = config_.timestamp_before_max_ms;
    rules.timestamp_after_max_ms = config_.timestamp_after_max_ms;

    rules.now_ms = context_.clock.wall_ms();
    rules.compression = codec_of(config_.compression_type);
    rules.compression_level = level_of(config_);
    rules.produce_version = version;
    rules.rebuild_limit = std::max(rules.rebuild_limit, static_cast<std::size_t>(config_.max_message_bytes));
    return rules;
}

base::Result<storage::Log*> Partition::writable_log() {
    if (context_.dir.offline()) return *context_.dir.offline();
    if (log_) return log_.get();
    auto made = context_.dir.open_log(name_, id_, log_config(config_, context_));
    if (!made) return made.error();
    log_ = std::move(*made);
    if (leader_) log_->begin_epoch(leader_->epoch());
    return log_.get();
}

bool Partition::is_creating_folder() const {
    return log_ && log_->wants_folder() && context_.creator && context_.creator->is_creating(*this);
}

bool Partition::create_folder(base::LeaderEpoch first) {
    if (!log_ || !log_->wants_folder() || !context_.creator) return false;
    context_.creator->create(*this, first);
    return true;
}

bool Partition::awaits_folder() {
    return create_folder(base::no_epoch);
}

Produced Partition::append(const base::Buffer& records, const ProduceOptions& options) {
    return append_validated(records::validate_produced(records, rules(options.version)), options);
}

Produced Partition::append_validated(records::Validated checked, const ProduceOptions& options) {
    Produced produced;
    const auto refuse = [&](ErrorCode code, std::string message) {
        produced.code = code;
        produced.message = std::move(message);
        return produced;
    };
    if (options.acks < 0 && !leader_->accepts_acks_all()) return refuse(ErrorCode::not_enough_replicas, {});

    if (auto* refusal = std::get_if<records::Refusal>(&checked)) {
        produced.record_errors = std::move(refusal->record_errors);
        if (refusal->reached_log) produced.log_start_offset = log_start().value;
        return refuse(refusal->code, std::move(refusal->message));
    }
    auto& valid = std::get<records::ValidBatch>(checked);
    if (config_.log_append_time) records::update_append_time(valid, context_.clock.wall_ms());

    const auto log = writable_log();
    if (!log) return refuse(log.error().code, log.error().detail);
    produced.log_start_offset = log_start().value;
    auto verdict = (*log)->check_producer(valid.header);
    const auto* unfit = std::get_if<storage::ProducerState::Refused>(&verdict);
    if (options.skip_sequence_check && !(unfit && unfit->error.code == ErrorCode::invalid_producer_epoch))
        verdict = storage::ProducerState::Accepted{};
    if (const auto* refused = std::get_if<storage::ProducerState::Refused>(&verdict))
        return refuse(refused->error.code, refused->error.detail);
    produced.log_append_time = valid.log_append_time;
    if (const auto* duplicate = std::get_if<storage::ProducerState::Duplicate>(&verdict))
        return handle_duplicate(*duplicate, options, std::move(produced));

    if (valid.header.transactional())
        abort_hanging_transaction(base::ProducerId(valid.header.producer_id), valid.header.producer_epoch);
    const auto size = static_cast<std::int64_t>(valid.batch.size());
    const auto appended = (*log)->append(std::move(valid.batch), valid.header, leader_->epoch());
    produced.base_offset = appended.base_offset.value;
    produced.waits = true;
    staged_.push_back({options, (*log)->next_offset(), size, valid.header.record_count});
    produced.bytes = size;
    produced.records = valid.header.record_count;
    last_record_ms_ = std::max(last_record_ms_, valid.max_timestamp);
    return produced;
}

Produced Partition::append_marker(const TransactionEnd& end, const ProduceOptions& options) {
    Produced produced;

    const auto refuse = [&](const base::Error& error) {
        produced.code = error.code;
        produced.message = error.detail;
        return produced;
    };

    if (options.acks < 0 && !leader_->accepts_acks_all())
        return refuse(base::Error(ErrorCode::not_enough_replicas));
    const auto log = writable_log();
    if (!log) return refuse(log.error());

    const auto checked = (*log)->producers().check_marker(end.producer, end.producer_epoch, end.marker);
    if (!checked) return refuse(checked.error());

    if (end.marker.committed) abort_hanging_transaction(end.producer, end.transaction_epoch());

    base::Buffer batch =
        records::build_marker(end.marker, end.producer.value, end.producer_epoch, context_.clock.wall_ms());
    const auto header = records::parse_header(batch.bytes());
    const auto size = static_cast<std::int64_t>(batch.size());

    produced.base_offset = (*log)->append(std::move(batch), *header, leader_->epoch()).base_offset.value;
    produced.waits = true;
    staged_.push_back({options, (*log)->next_offset(), size});
    return produced;
}

bool Partition::begins_transaction(const records::BatchHeader& header) const {
    if (!header.transactional()) return false;
    if (!log_) return true;
    if (log_->producers().in_transaction(base::ProducerId(header.producer_id), header.producer_epoch))
        return false;
    return !std::holds_alternative<storage::ProducerState::Duplicate>(log_->check_producer(header));
}

bool Partition::inherited_transaction(base::ProducerId producer, std::int16_t epoch) const {
    if (!log_ || !log_->producers().in_transaction(producer, epoch)) return false;
    const Offset first = *log_->producers().find(producer)->transaction_start;
    return first < log_end() && log_->epoch_of(first) < leader_epoch();
}

bool Partition::has_hanging_transaction(base::ProducerId producer, std::int16_t epoch) const {
    return log_ && log_->producers().find_hanging_transaction(producer, epoch) != nullptr;
}

/// Stages an abort marker ahead of the caller's batch. Without it, the next commit marker of this producer id
/// would also commit the records of the hanging transaction.
void Partition::abort_hanging_transaction(base::ProducerId producer, std::int16_t epoch) {
    const storage::ProducerEntry* hanging = log_->producers().find_hanging_transaction(producer, epoch);
    if (hanging == nullptr) return;

    base::log::warn("broker", "{}: aborting the hanging transaction of producer {} epoch {} at offset {}",
                    name_.text(), producer.value, hanging->epoch, hanging->transaction_start->value);
    base::Buffer marker =
        records::build_marker({.committed = false, .coordinator_epoch = hanging->coordinator_epoch},
                              producer.value, hanging->epoch, context_.clock.wall_ms());
    const auto header = records::parse_header(marker.bytes());
    log_->append(std::move(marker), *header, leader_->epoch());
}

Produced Partition::handle_duplicate(const storage::ProducerState::Duplicate& duplicate,
                                     const ProduceOptions& options, Produced produced) {
    // A duplicate gets the original batch's result, but not before the original is written or committed.
    produced.base_offset = duplicate.base_offset.value;

    const Offset end = duplicate.last_offset + 1;
    if (end > log_end() || (options.acks < 0 && end > high_watermark())) {
        staged_.push_back({options, end, 0});
        produced.waits = true;
    }
    return produced;
}

Partition::Effects Partition::write_staged() {
    Effects effects;
    const auto staged = std::exchange(staged_, {});
    if (staged.empty() || !log_) return effects;

    if (is_creating_folder()) context_.creator->cancel_job(*this);
    const auto result = log_->write_staged();
    if (!result) effects.refused = result.error();
    const auto synced = result ? log_->flush_if_due() : base::Result<>();
    if (!synced) effects.refused = synced.error();

    for (const Instant now = context_.clock.now(); const Staged& entry : staged) {
        if (!result || entry.records == 0) continue;
        bytes_in_.add(entry.bytes, now);
        records_in_.add(entry.records, now);
    }

    if (!leader_) {
        for (const Staged& entry : staged)
            effects.completed.push_back({entry.options.waiter, ErrorCode::not_leader_or_follower});
        return effects;
    }

    std::int64_t bytes = 0;
    for (const Staged& entry : staged) {
        // After a failed write, only the batches that end at or before the log end offset were stored.
        if (!synced || (!result && entry.end > log_end())) {
            effects.completed.push_back({entry.options.waiter, effects.refused->code});
            continue;
        }

        bytes += entry.bytes;
        if (entry.options.acks < 0)
            add(effects, leader_->wait(entry.options.waiter, entry.end, entry.options.deadline));
        else
            effects.completed.push_back({entry.options.waiter, ErrorCode::none});
    }

    if (bytes > 0) track_uncommitted(log_end(), bytes);
    if (syncs_before_commit_) // flush.messages may have synced the log already.
        add(effects, leader_->set_commit_limit(commit_limit(), context_.lag_clock.now()));
    add(effects, leader_->written(log_end(), context_.lag_clock.now()));
    return effects;
}

Partition::Effects Partition::fetched_by(const replica::Leader::FollowerFetch& fetch) {
    Effects effects;
    leader_->log_start_moved(log_start());
    add(effects, leader_->fetched(fetch, context_.lag_clock.now()));
    return effects;
}

Offset Partition::commit_limit() const {
    if (!syncs_before_commit_) return Offset(INT64_MAX);
    return log_ ? log_->recovery_point() : Offset(0);
}

Partition::Effects Partition::on_synced() {
    Effects effects;
    add(effects, leader_->set_commit_limit(commit_limit(), context_.lag_clock.now()));
    return effects;
}

Partition::Effects Partition::check_isr() {
    Effects effects;
    add(effects, leader_->check_isr(context_.lag_clock.now()));
    return effects;
}

Partition::Effects Partition::proposal_accepted(std::uint64_t id, const replica::Assignment& committed) {
    Effects effects;
    add(effects, leader_->proposal_accepted(id, committed, context_.lag_clock.now()));
    return effects;
}

Partition::Effects Partition::proposal_failed(std::uint64_t id, ErrorCode code) {
    Effects effects;
    add(effects, leader_->proposal_failed(id, code, context_.lag_clock.now()));
    return effects;
}

Partition::Effects Partition::expire_produces(Instant now) {
    Effects effects;
    if (leader_) add(effects, leader_->expire(now));
    return effects;
}

Instant Partition::next_produce_deadline() const {
    return leader_ ? leader_->next_deadline() : Instant::max();
}

base::Result<Offset> Partition::delete_records(std::int64_t offset) {
    const Offset target = offset < 0 ? high_watermark() : Offset(offset);
    if (target > high_watermark() || offset < -1) {
        return base::Error(
            ErrorCode::offset_out_of_range,
            fmt::format("offset {} is beyond the high watermark {}", offset, high_watermark().value));
    }
    advance_log_start(target);
    return log_start();
}

// ---- the log

void Partition::advance_log_start(Offset offset) {
    if (log_) log_->set_log_start_offset(std::min(offset, high_watermark()));
    if (leader_) leader_->log_start_moved(log_start());
}

base::LeaderEpoch Partition::View::latest_epoch() const {
    if (partition_.leader_) return partition_.leader_->epoch();
    return partition_.log_ ? partition_.log_->latest_epoch() : base::no_epoch;
}

replica::EpochEnd Partition::View::end_of(base::LeaderEpoch requested) const {
    if (requested.value < 0) return {};
    // An empty log has no epoch checkpoint file and needs none.
    if (partition_.leader_ && requested == partition_.leader_->epoch()) return {requested, log_end()};

    if (partition_.log_) {
        const storage::EpochEnd end = partition_.log_->epoch_end_offset(requested);
        return {end.epoch, end.end};
    }

    if (!partition_.leader_ || requested > partition_.leader_->epoch()) return {};
    return {requested, log_start()};
}

Offset Partition::log_start() const {
    return log_ ? log_->log_start_offset() : Offset(0);
}
Offset Partition::log_end() const {
    return log_ ? log_->log_end_offset() : Offset(0);
}
std::int64_t Partition::size() const {
    return log_ ? static_cast<std::int64_t>(log_->size()) : 0;
}

} // namespace broker
