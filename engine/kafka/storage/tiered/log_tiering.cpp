#include "kafka/storage/tiered/log_tiering.h"

#include "kafka/storage/log.h"
#include "kafka/storage/tiered/segment_files.h"

#include "base/assert.h"
#include "base/log.h"

#include <algorithm>
#include <utility>

namespace storage {
namespace {

/// Returns the offset in the name of a segment, index or snapshot file.
std::optional<Offset> offset_in_name(std::string_view name) {
    return parse_offset_file_name(name.substr(0, name.find('.')), "");
}

/// Returns the base offset of the first segment. REQUIRES: `entries` is sorted by name.
std::optional<Offset> first_segment_in(const std::vector<DirectoryEntry>& entries) {
    for (const DirectoryEntry& entry : entries)
        if (const auto offset = parse_offset_file_name(entry.name, ".log")) return offset;
    return std::nullopt;
}

/// The marker is redundant, so a failure only leaves it to the next move or load.
void write_tier_marker(Disk& disk, const fs::path& folder) {
    if (const fs::path path = folder / tier_marker_file; !disk.exists(path))
        (void)write_new_file(disk, path, {});
}

} // namespace

LogTiering::~LogTiering() {
    if (generation_) generation_->ended = true;
    if (job_) job_->cancel(); // If it is too late, the next load() completes the move.
}

// ---- recovery

/// Reads the checkpoint, and removes the files below its local start from the disk and from `entries`.
Result<> LogTiering::load(std::vector<DirectoryEntry>& entries) {
    const fs::path path = log_.folder_ / tier_checkpoint_file;
    const bool exists = std::ranges::count(entries, tier_checkpoint_file, &DirectoryEntry::name) > 0;
    const auto bytes = exists ? read_file(log_.disk_, path, INT32_MAX) : std::vector<Byte>();
    if (!bytes) return bytes.error();

    write_tier_marker(log_.disk_, log_.folder_);

    auto checkpoint = TierCheckpoint::decode(*bytes);
    if (!checkpoint) {
        base::log::warn("storage", "{} is missing or corrupt; the log's other checkpoints are used",
                        path.string());
        checkpoint = {
            log_.log_start_offset_, first_segment_in(entries).value_or(log_.log_start_offset_), {}, {}};
    }

    const Offset start = checkpoint->local_start;
    const auto is_offloaded = [&](const DirectoryEntry& entry) {
        return offset_in_name(entry.name).value_or(start) < start;
    };

    for (const DirectoryEntry& entry : entries) {
        if (!is_offloaded(entry)) continue;
        // After kill -9 the checkpoint may not be durable yet.
        if (!std::exchange(log_.names_unsynced_, true)) {
            if (auto synced = log_.disk_.sync_folder(log_.folder_); !synced) return synced;
        }
        if (auto removed = log_.disk_.remove(log_.folder_ / entry.name); !removed) return removed;
    }

    std::erase_if(entries, is_offloaded);
    if (!first_segment_in(entries))
        entries.push_back({.name = offset_file_name(start, ".log"), .modified_ms = log_.clock_.wall_ms()});

    log_.log_start_offset_ = std::max(log_.log_start_offset_, checkpoint->log_start);
    checkpoint_ = std::make_shared<TierCheckpoint>(std::move(*checkpoint));
    return {};
}

/// leader-epoch-checkpoint is not synced before it is replaced, so it is trusted only for the local tier.
void LogTiering::restore_epochs() {
    if (checkpoint_->epochs.entries().empty()) return;
    EpochCache merged = checkpoint_->epochs;
    for (const EpochCache::Entry& entry : log_.epochs_.entries())
        if (entry.start >= checkpoint_->local_start) merged.assign(entry.epoch, entry.start);
    if (merged.entries() != log_.epochs_.entries()) log_.epochs_unwritten_ = true;
    log_.epochs_ = std::move(merged);
}

/// Sets the log's producer state to that at the start of its first segment.
void LogTiering::restore_producers() {
    if (!checkpoint_ || checkpoint_->local_start != log_.segments_.front()->base_offset()) return;
    if (auto state = ProducerState::decode_snapshot(checkpoint_->producer_snapshot, log_.clock_.wall_ms()))
        log_.producers_ = std::move(*state);
}

// ---- upload

/// The log's producer state includes staged batches, so it is past the roll by the time of the write.
void LogTiering::on_roll_staged() {
    staged_snapshots_[log_.next_offset_] = log_.producers_.encode_snapshot();
}

void LogTiering::on_rolled() {
    const auto staged = staged_snapshots_.extract(log_.log_end_offset_);
    if (staged.empty()) return;
    log_.write_snapshot(staged.mapped());
    log_.snapshot_due_ = false;
}

void LogTiering::on_segments_changing() {
    if (const auto generation = std::exchange(generation_, nullptr)) generation->ended = true;
    deletable_below_ = Offset(0);
    cancel();
}

Result<std::vector<ClosedSegment>> LogTiering::closed_segments(Offset from, std::size_t max_count) {
    std::vector<ClosedSegment> closed;
    const auto& aborted = log_.aborted_.entries();

    std::size_t i = log_.segment_holding(std::max(from, log_.log_start_offset_));
    for (; i + 1 < log_.segments_.size() && closed.size() < max_count; ++i) {
        Segment& segment = *log_.segments_[i];
        const auto timestamp = segment.age_timestamp(log_.config_);
        if (!timestamp) return timestamp.error();

        const auto marker =
            std::ranges::lower_bound(aborted, segment.base_offset(), {}, &AbortedTransaction::last_offset);
        closed.push_back({segment.base_offset(), log_.end_of(i), segment.size(), *timestamp,
                          marker != aborted.end() && marker->last_offset < log_.end_of(i)});
    }
    return closed;
}

ClosedSegment LogTiering::active_segment() const {
    return {log_.active().base_offset(), log_.log_end_offset_, log_.active().size(), log_.newest_timestamp()};
}

SegmentFiles LogTiering::files_up_to(std::size_t segment_count) {
    if (!generation_) generation_ = std::make_shared<LogGeneration>();
    std::vector<SegmentFiles::Extent> segments;
    for (std::size_t i = 0; i < segment_count; ++i)
        segments.push_back({log_.segments_[i]->base_offset(), log_.segments_[i]->size()});
    return SegmentFiles({&log_.disk_, log_.folder_, std::move(segments), log_.end_of(segment_count - 1),
                         log_.snapshots_, checkpoint_, generation_, log_.config_.index_interval_bytes});
}

EpochCache LogTiering::epochs_below(Offset end) const {
    EpochCache epochs = log_.epochs_;
    epochs.truncate_from_end(end);
    return epochs;
}

Result<SegmentUploadJob> LogTiering::upload_job(Offset base_offset) {
    const std::size_t i = log_.segment_holding(base_offset);
    if (i + 1 == log_.segments_.size() || log_.segments_[i]->base_offset() != base_offset) {
        return Error(
            kafka::ErrorCode::offset_out_of_range,
            fmt::format("{} has no closed segment at offset {}", log_.partition_.text(), base_offset.value));
    }

    SegmentUpload upload;
    upload.transaction_index = log_.aborted_.encode(base_offset, log_.end_of(i));
    const std::string text = epochs_below(log_.end_of(i)).encode();
    const Bytes epochs = base::as_bytes(text);
    upload.leader_epochs.assign(epochs.begin(), epochs.end());

    return SegmentUploadJob(
        [files = files_up_to(i + 1), upload = std::move(upload)] { return files.complete(upload); });
}

// ---- moving the local log start offset

Result<LogTiering::Job> LogTiering::begin_local_retention(Offset high_watermark) {
    RIPARIUM_ASSERT(log_.staged_.empty(), "retention runs between turns");
    const LogConfig& config = log_.config_;
    if (job_ || log_.compacting_ || log_.failure_ || !config.remote_storage || config.remote_copy_disabled)
        return Job();

    const auto expired =
        log_.expired_segments(high_watermark, config.local_retention_ms, config.local_retention_bytes);
    if (!expired) return expired.error();
    const std::size_t count = std::min(*expired, log_.segment_holding(deletable_below_));

    // Roll only if all closed segments are copied, so that a store outage does not pile up tiny segments.
    if (*expired == log_.segments_.size() && count + 1 == *expired) {
        if (auto rolled = log_.roll_for_retention(); !rolled) return rolled.error();
    }

    const Offset start = log_.segments_[count]->base_offset();
    if (start <= log_.local_log_start_offset()) return Job();

    restarting_ = false;
    job_ = std::make_shared<TierCheckpointJob>(
        log_.disk_, log_.folder_, TierCheckpoint{log_.log_start_offset_, start, epochs_below(start), {}},
        [files = files_up_to(count)] { return files.producer_snapshot(); });
    return job_;
}

Result<LogTiering::Job> LogTiering::begin_restart(TierCheckpoint state) {
    state.epochs.truncate_from_start(state.log_start);
    state.epochs.truncate_from_end(state.local_start);
    if (state.log_start.value < 0 || state.epochs.entries().empty() ||
        !ProducerState::decode_snapshot(state.producer_snapshot, 0)) {
        return Error(
            kafka::ErrorCode::corrupt_message,
            fmt::format(
                "the remote segment that ends at offset {} has invalid leader epochs or producer state",
                state.local_start.value - 1));
    }

    if (const auto error = std::exchange(log_.folder_error_, {})) return *error;
    on_segments_changing();
    if (log_.failure_) return *log_.failure_;

    // The checkpoint replaces only the files below it, so a longer log must be gone first.
    if (log_.log_end_offset_ >= state.local_start) {
        if (auto emptied = log_.truncate_fully_and_start_at(state.log_start); !emptied)
            return emptied.error();
    }

    restarting_ = true;
    job_ = std::make_shared<TierCheckpointJob>(log_.disk_, log_.folder_, std::move(state));
    return job_;
}

Result<RetentionResult> LogTiering::finish() {
    // If tiering was turned off meanwhile, the remote copies are being deleted.
    const bool revoked = !restarting_ && deletable_below_ < job_->checkpoint().local_start;
    if (const Result<> written = job_->result(); !written || revoked) {
        cancel();
        if (!written) return written.error();
        return RetentionResult();
    }

    checkpoint_ = std::make_shared<TierCheckpoint>(std::exchange(job_, nullptr)->checkpoint());
    write_tier_marker(log_.disk_, log_.folder_);

    const Offset start = checkpoint_->local_start;
    auto result = restarting_ ? finish_restart() : log_.delete_oldest(log_.segment_holding(start));
    if (!result) return log_.fail(result.error());

    // A replay from an earlier snapshot would miss the deleted batches.
    std::erase_if(log_.snapshots_, [&](Offset at) {
        if (at < start) (void)log_.disk_.remove(log_.folder_ / offset_file_name(at, ".snapshot"));
        return at < start;
    });
    return result;
}

Result<RetentionResult> LogTiering::finish_restart() {
    RetentionResult result{log_.segments_.size(), log_.size(), {}};
    auto work = log_.delete_segments(0, result.segments);
    if (!work) return work.error();
    result.work = std::move(*work);

    // The checkpoint is enough to recover the log, and the next write creates a missing segment file.
    if (const auto started = log_.start_empty_at(checkpoint_->local_start); !started)
        base::log::warn("storage", "{}", started.error().detail);

    log_.log_start_offset_ = checkpoint_->log_start;
    restore_epochs();
    restore_producers();
    return result;
}

void LogTiering::cancel_restart() {
    if (restarting_) cancel();
}

void LogTiering::cancel() {
    const Job job = std::exchange(job_, nullptr);
    if (!job || job->cancel()) return;
    const fs::path path = log_.folder_ / tier_checkpoint_file;
    auto restored =
        checkpoint_ ? replace_file(log_.disk_, path, checkpoint_->encode(), true) : log_.disk_.remove(path);
    if (restored && !checkpoint_) restored = log_.disk_.sync_folder(log_.folder_);
    if (!restored) (void)log_.fail(restored.error());
}

/// The removal becomes durable with the next flush, like that of the segments. REQUIRES: no job.
Result<> LogTiering::remove_checkpoint() {
    if (!std::exchange(checkpoint_, nullptr)) return {};
    if (auto removed = log_.disk_.remove(log_.folder_ / tier_marker_file); !removed) return removed;
    return log_.disk_.remove(log_.folder_ / tier_checkpoint_file);
}

} // namespace storage
