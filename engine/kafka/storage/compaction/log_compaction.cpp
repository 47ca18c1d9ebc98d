// Log's part in compaction: planning it, and swapping in the finished segments.

#include "kafka/storage/log.h"

#include "kafka/storage/compaction/segment_swap.h"
#include "kafka/storage/tiered/log_tiering.h"

#include "base/assert.h"

#include <algorithm>
#include <fmt/format.h>

namespace storage {
namespace {

Error truncated_during_compaction(const TopicPartition& partition) {
    return {kafka::ErrorCode::offset_out_of_range,
            partition.text() + " was truncated while it was being compacted"};
}

/// Plans another pass over a clean log, which removes the expired tombstones.
void mark_all_dirty(CompactionPlan& plan, Offset log_start) {
    plan.first_dirty = log_start;
    plan.dirty_bytes += plan.clean_bytes;
    plan.clean_bytes = 0;
}

void add_last_batches(CompactionPlan& plan, const ProducerState& producers) {
    for (const auto& [id, entry] : producers.sorted()) {
        CompactionPlan::LastBatch& last = plan.producers[id];
        last.epoch = entry.epoch;
        if (!entry.empty()) last.last_offset = Offset(entry.last().last_offset);
    }
}

} // namespace

Result<std::optional<CompactionPlan>> Log::compaction_plan(Offset high_watermark, bool even_if_clean) {
    const std::optional<CompactionPlan> nothing;
    if (!config_.compact || compacting_ || failure_ || segments_.size() < 2) return nothing;
    if (config_.remote_storage || has_remote_part()) return nothing;

    const Offset stable = last_stable_offset(high_watermark);
    CompactionPlan plan{.folder = folder_, .config = config_, .truncations = truncations_};
    plan.first_dirty = std::max(cleaned_to_, log_start_offset_);

    const base::TimestampMs young = clock_.wall_ms() - config_.min_compaction_lag_ms;
    for (std::size_t i = 0; i + 1 < segments_.size() && end_of(i) <= stable; ++i) {
        const bool dirty = end_of(i) > plan.first_dirty;
        if (dirty && config_.min_compaction_lag_ms > 0) {
            const auto latest = segments_[i]->latest(config_);
            if (!latest) return latest.error();
            if (latest->timestamp > young) break;
        }

        plan.sources.push_back({segments_[i]->base_offset(), end_of(i), segments_[i]->size()});
        (dirty ? plan.dirty_bytes : plan.clean_bytes) += segments_[i]->size();
    }

    if (plan.dirty_bytes == 0 && even_if_clean) mark_all_dirty(plan, log_start_offset_);
    if (plan.dirty_bytes == 0) return nothing;

    const auto overdue = is_overdue(segment_holding(plan.first_dirty));
    if (!overdue) return overdue.error();
    plan.overdue = *overdue;
    return std::optional(std::move(plan));
}

void Log::begin_compaction(CompactionPlan& plan) {
    compacting_ = true;
    plan.aborted = aborted_.overlapping(plan.sources.front().base, plan.sources.back().end);
    add_last_batches(plan, producers_);
}

/// Like Kafka, this uses the timestamp of each segment's first batch.
Result<bool> Log::is_overdue(std::size_t first_dirty) {
    if (config_.max_compaction_lag_ms == INT64_MAX) return false;

    const base::TimestampMs due = clock_.wall_ms() - config_.max_compaction_lag_ms;
    for (std::size_t i = first_dirty; i + 1 < segments_.size(); ++i) {
        Segment& segment = *segments_[i];
        if (!segment.first_timestamp()) {
            if (const auto header = segment.header_at(0)) segment.set_first_timestamp(header->max_timestamp);
            touch(segment);
        }

        const base::TimestampMs first = segment.first_timestamp().value_or(base::no_timestamp);
        if (first > 0 && first < due) return true;
    }

    return false;
}

Result<DiskWork> Log::swap_in(const CleanedSegment& cleaned) {
    // A truncation may have removed the newer records that justified dropping older ones.
    if (cleaned.truncations != truncations_) return truncated_during_compaction(partition_);

    if (auto noted = write_gaps_marker(); !noted) return noted.error();
    if (tiering_) tiering_->on_segments_changing();

    const std::size_t first = segment_holding(cleaned.base);
    std::size_t last = first;
    while (last < segments_.size() && segments_[last]->base_offset() < cleaned.end) ++last;
    RIPARIUM_ASSERT(segments_[first]->base_offset() == cleaned.base && last < segments_.size(),
                    "only closed segments are compacted");

    const base::TimestampMs modified = segments_[last - 1]->modified_ms();
    auto replaced = swap_segment(disk_, folder_, cleaned.base, cleaned.end);
    if (!replaced) return fail(replaced.error());

    for (std::size_t i = first; i < last; ++i) std::erase(warm_, segments_[i]->base_offset());
    const auto at = segments_.begin() + static_cast<std::ptrdiff_t>(first);
    *at = std::make_unique<Segment>(disk_, folder_, cleaned.base, cleaned.size, modified);
    segments_.erase(at + 1, segments_.begin() + static_cast<std::ptrdiff_t>(last));

    if (cache_ && cache_->holds(Offset(cleaned.end.value - 1)))
        cache_->clear(); // The cache holds the uncompacted batches.
    aborted_.forget(cleaned.base, cleaned.end);
    names_unsynced_ = true;
    return deletion_job(disk_, std::move(*replaced));
}

/// Writes the marker file before the first offset gap, so that recovery does not treat the gap as data loss.
Result<> Log::write_gaps_marker() {
    if (has_gaps_) return {};
    for (const fs::path& path : {folder_ / contiguous_file, folder_ / gaps_file}) {
        if (auto written = write_new_file(disk_, path, {}); !written) return written;
        add_unsynced_file(path);
    }
    has_gaps_ = true;
    return {};
}

void Log::end_compaction(std::optional<Offset> cleaned_to) {
    compacting_ = false;
    if (cleaned_to) cleaned_to_ = std::min(std::max(cleaned_to_, *cleaned_to), log_end_offset_);
}

} // namespace storage
