// Retention, log start offset changes and truncation.

#include "kafka/storage/log.h"

#include "kafka/storage/tiered/log_tiering.h"

#include "base/assert.h"
#include "base/log.h"
#include "kafka/storage/compaction/compaction_output.h"

#include <algorithm>

namespace storage {

DiskWork deletion_job(Disk& disk, std::vector<fs::path> files) {
    return [files = std::move(files), &disk] {
        for (const fs::path& path : files) {
            if (auto removed = disk.remove(path); !removed)
                base::log::warn("storage", "{}", removed.error().detail);
        }
    };
}

void Log::set_log_start_offset(Offset offset) {
    RIPARIUM_ASSERT(offset <= log_end_offset_, "a log cannot start behind its end");
    if (offset <= log_start_offset_) return;
    log_start_offset_ = offset;
    if (epochs_.truncate_from_start(offset)) epochs_unwritten_ = true;
}

/// Returns how many of the oldest segments may be deleted. The count may include the active segment.
Result<std::size_t> Log::expired_segments(Offset high_watermark, std::int64_t max_ms,
                                          std::int64_t max_bytes) {
    std::size_t count = 0;
    while (count + 1 < segments_.size() && end_of(count) <= log_start_offset_) ++count;

    const auto is_empty_end = [&](std::size_t i) {
        return i + 1 == segments_.size() && segments_[i]->size() == 0;
    };

    if (max_ms >= 0) {
        const base::TimestampMs now = clock_.wall_ms();
        for (; count < segments_.size() && end_of(count) <= high_watermark; ++count) {
            if (is_empty_end(count)) break;

            const auto age = segments_[count]->age_timestamp(config_);
            if (!age) return age.error();
            if (now - std::max(*age, config_.restored_ms) <= max_ms) break;
        }
    }

    if (max_bytes >= 0) {
        std::uint64_t kept = 0;
        for (std::size_t i = count; i < segments_.size(); ++i) kept += segments_[i]->size();

        const auto wanted = static_cast<std::uint64_t>(max_bytes);
        for (; count < segments_.size() && end_of(count) <= high_watermark; ++count) {
            if (is_empty_end(count) || kept - segments_[count]->size() < wanted) break;
            kept -= segments_[count]->size();
        }
    }

    return count;
}

Result<RetentionResult> Log::apply_retention(Offset high_watermark) {
    RIPARIUM_ASSERT(staged_.empty(), "retention runs between turns");
    if (compacting_) return RetentionResult(); // Wait until compaction ends.
    if (tiering_ && tiering_->job_) return RetentionResult();

    const bool limited = config_.delete_old && (!config_.remote_storage || config_.remote_copy_disabled);
    auto count = expired_segments(high_watermark, limited ? config_.retention_ms : unlimited,
                                  limited ? config_.retention_bytes : unlimited);
    if (!count) return count.error();
    if (*count == 0) return RetentionResult();

    // An empty active segment has no file yet if the disk was full when it was rolled.
    if (*count + (active().size() == 0 ? 1 : 0) == segments_.size()) {
        if (auto rolled = roll_for_retention(); !rolled) {
            // Deleting the closed segments frees the space that the next attempt needs.
            if (--*count == 0) return rolled.error();
            base::log::warn("storage", "{}", rolled.error().detail);
        }
    }

    set_log_start_offset(segments_[*count]->base_offset());
    if (tiering_) {
        if (auto removed = tiering_->remove_checkpoint(); !removed) return removed.error();
    }

    auto result = delete_oldest(*count);
    if (result && epochs_unwritten_) {
        if (auto saved = write_epochs(); !saved) base::log::warn("storage", "{}", saved.error().detail);
    }
    return result;
}

/// Unlike roll_for_retention(), this fails without the transaction index, because the segment may be kept.
Result<> Log::roll_now() {
    if (failure_) return *failure_;
    if (active().size() == 0 || (tiering_ && tiering_->job_)) return {};
    if (auto saved = write_aborted(segments_.size() - 1); !saved) return saved;
    return roll_for_retention();
}

Result<> Log::roll_for_retention() {
    if (auto saved = write_aborted(segments_.size() - 1); !saved) {
        // Without a remote tier the segment is deleted next, which a full disk must not prevent. If it
        // survives a crash, the empty index makes recovery find its aborts again.
        if (config_.remote_storage || !disk_.open(active().path(".txnindex"), OpenMode::truncate))
            return saved;
        base::log::warn("storage", "{}", saved.error().detail);
    }

    if (active().size() > 0) roll();
    files_.used();
    tail_ = current_tail();

    // Create the new segment before deleting the others, because its name preserves the next offset.
    if (const auto made = active().file(); !made) return made.error();

    snapshot_due_ = false;
    write_snapshot();
    return {};
}

/// Deletes segments without moving the log start offset.
Result<RetentionResult> Log::delete_oldest(std::size_t count) {
    RetentionResult result;
    result.segments = count;
    for (std::size_t i = 0; i < count; ++i) result.bytes += segments_[i]->size();
    auto work = delete_segments(0, count);
    if (!work) return work.error();
    result.work = std::move(*work);
    aborted_.truncate_from_start(local_log_start_offset());
    return result;
}

/// Renames the segments' files to `.deleted`. The returned work unlinks them.
Result<DiskWork> Log::delete_segments(std::size_t first, std::size_t count) {
    if (count == 0) return DiskWork();

    std::vector<fs::path> marked;
    // A tail is deleted from its end, so that a crash leaves no gap and does not move the log's start.
    const bool tail = first + count == segments_.size();
    for (std::size_t n = 0; n < count; ++n) {
        const std::size_t i = tail ? segments_.size() - 1 - n : first + n;
        auto names = segments_[i]->mark_deleted();
        if (!names) return names.error();

        marked.insert(marked.end(), names->begin(), names->end());
        std::erase(snapshots_, segments_[i]->base_offset());
        std::erase(warm_, segments_[i]->base_offset());
    }

    segments_.erase(segments_.begin() + static_cast<std::ptrdiff_t>(first),
                    segments_.begin() + static_cast<std::ptrdiff_t>(first + count));
    names_unsynced_ = true;
    return deletion_job(disk_, std::move(marked));
}

namespace {

/// Whether no batch of the segment ends just before `offset`. In doubt, it returns true.
bool follows_gap(Segment& segment, Offset offset, const LogConfig& config) {
    if (offset == segment.base_offset()) return false;
    const auto before = segment.find(offset - 1, config);
    return !before || !*before || Offset((*before)->header.next_offset()) != offset;
}

} // namespace

Result<> Log::truncate_to(Offset offset) {
    RIPARIUM_ASSERT(staged_.empty(), "truncation happens between turns");
    if (offset >= log_end_offset_) {
        // The new leader may never have seen an empty epoch at the end of this log.
        if (epochs_.truncate_from_end(log_end_offset_)) empty_epoch_unwritten_ = true;
        return {};
    }

    const Offset first = segments_.front()->base_offset();
    if (offset < first || (offset == first && !has_remote_part()))
        return truncate_fully_and_start_at(std::min(offset, log_start_offset_));

    if (tiering_) tiering_->on_segments_changing();
    // A retry cannot complete a partial truncation. An error therefore fails the log, and recovery repairs
    // it.
    const std::size_t kept = segment_holding(offset);
    auto dropped = delete_segments(kept + 1, segments_.size() - kept - 1);
    if (!dropped) return fail(dropped.error());
    if (*dropped) (*dropped)();

    Segment& segment = active();
    const auto place = segment.find(offset, config_);
    if (!place) return fail(place.error());
    const Offset end = *place ? std::min(offset, Offset((*place)->header.base_offset)) : offset;
    if (has_gaps_ && follows_gap(segment, end, config_))
        if (auto removed = disk_.remove(folder_ / contiguous_file); !removed) return fail(removed.error());

    ++truncations_;
    if (cache_) cache_->clear();

    if (*place) {
        segment.remove_index_files();
        if (auto cut = segment.truncate((*place)->position); !cut) return fail(cut.error());
        segment.forget_index();
        if (const auto rebuilt = segment.index(config_); !rebuilt) return fail(rebuilt.error());
    }

    next_offset_ = log_end_offset_ = end;
    recovery_point_ = std::min(recovery_point_, log_end_offset_);
    cleaned_to_ = std::min(cleaned_to_, log_end_offset_);
    log_start_offset_ = std::min(log_start_offset_, log_end_offset_);
    tail_ = current_tail();
    if (epochs_.truncate_from_end(log_end_offset_)) epochs_unwritten_ = true;

    if (auto rebuilt = rebuild_producers(false); !rebuilt) return fail(rebuilt.error());
    return epochs_unwritten_ ? write_epochs() : Result<>();
}

Result<> Log::truncate_fully_and_start_at(Offset offset) {
    RIPARIUM_ASSERT(staged_.empty(), "truncation happens between turns");
    if (tiering_) tiering_->on_segments_changing();

    auto dropped = delete_segments(0, segments_.size());
    if (!dropped) return fail(dropped.error());
    if (*dropped) (*dropped)();

    // The checkpoint goes after the segments. Without it, a remaining segment would pass for the log's start.
    const auto removed = tiering_ ? tiering_->remove_checkpoint() : Result<>();
    if (!removed) (void)fail(removed.error());

    if (auto started = start_empty_at(offset); !started) return started;
    return removed && folder_created_ ? write_epochs() : removed;
}

/// REQUIRES: all segments are deleted.
Result<> Log::start_empty_at(Offset offset) {
    ++truncations_;
    if (cache_) cache_->clear();
    producers_.clear();
    aborted_.clear();
    epochs_.clear();

    segments_.push_back(std::make_unique<Segment>(disk_, folder_, offset, 0, clock_.wall_ms()));
    log_start_offset_ = log_end_offset_ = next_offset_ = recovery_point_ = cleaned_to_ = offset;
    tail_ = current_tail();

    for (const Offset snapshot : std::exchange(snapshots_, {})) {
        if (auto removed = disk_.remove(folder_ / offset_file_name(snapshot, ".snapshot")); !removed)
            return fail(removed.error());
    }

    if (folder_created_) {
        if (const auto made = active().file(); !made) return made.error();
    }
    return {};
}

} // namespace storage
