#include "kafka/tiering/partition_task.h"

#include "base/planted.h"
#include "kafka/tiering/segment_id.h"

#include <utility>

namespace tiering {

namespace {

/// A broker records a copy before it uploads. An object with a broker's id that the metadata never had thus
/// belongs to another copy of the cluster, or its metadata was lost. It is kept until its first offset
/// expires.
bool is_orphan(const SegmentMetadata& listed, const RemoteLog& log) {
    if (log.segment(listed.id)) return false;
    return log.discarded(listed.id) || listed.start_offset < log.deleted_below() ||
           origin_of(listed) == SegmentOrigin();
}

} // namespace

PartitionTask::PartitionTask(TopicIdPartition partition, base::LeaderEpoch epoch, TaskOptions options,
                             std::uint32_t seed)
    : partition_(std::move(partition)), epoch_(epoch), options_(options),
      copier_(partition_, epoch, options.broker_id, seed) {}

/// Retention takes two steps. The leader first advances the log start offset, and deletes a segment only once
/// every live replica has followed. So a live replica that takes over does not offer offsets whose objects
/// are gone. Each activity has its own backoff, so that a failing one does not block those after it.
std::optional<Step> PartitionTask::next(const LeaderState& state, const MetadataCache& cache,
                                        RemoteView& view, Now now) {
    const RemoteLog& log = cache.log(partition_);
    view.refresh(log, state.lineage);
    const bool deposed = log.latest_leader_epoch() > epoch_ && !RIPARIUM_PLANTED(deposed_leader_deletes);
    if (deposed || in_flight_ != Activity::none) return std::nullopt;

    const bool was_uploaded = copier_.uploaded();
    if (!copier_.reconcile(state, log, view))
        copy_backoff_.record(false, now.instant, options_);
    else if ((was_uploaded && !copier_.current()) || !next_segment_to_copy(state, view))
        copy_backoff_.reset();

    const base::Offset log_start = wanted_log_start(state, log, view, now.wall_ms);
    if (log_start == state.lineage.log_start)
        advance_backoff_.reset();
    else if (advance_backoff_.ready(now.instant))
        return begin(Activity::advance, AdvanceLogStart{log_start});

    if (deletion_backoff_.ready(now.instant)) {
        if (auto step = next_deletion(state, cache, view, now))
            return begin(Activity::deletion, std::move(*step));
        deletion_backoff_.reset();
    }
    if (copy_backoff_.ready(now.instant) && (copier_.current() || !cache.full())) {
        if (auto step = copier_.next(state, view, now.wall_ms))
            return begin(Activity::copy, std::move(*step));
    }
    if (sweeps_.due(now.instant) && sweep_backoff_.ready(now.instant))
        return begin(Activity::sweep, ListSegments{partition_});
    return std::nullopt;
}

std::optional<Step> PartitionTask::begin(Activity activity, Step step) {
    in_flight_ = activity;
    return step;
}

void PartitionTask::done(StepResult result, base::Instant now) {
    switch (std::exchange(in_flight_, Activity::none)) {
    case Activity::none:
        break;
    case Activity::advance:
        advance_backoff_.record(result.ok, now, options_);
        break;
    case Activity::deletion:
        deleter_.done(result.ok);
        if (deleter_.idle()) deletion_backoff_.record(result.ok, now, options_);
        break;
    case Activity::copy:
        copier_.done(result.ok, std::move(result.custom_metadata));
        if (!result.ok) copy_backoff_.record(false, now, options_);
        break;
    case Activity::sweep:
        sweep_backoff_.record(result.ok, now, options_);
        if (!result.ok) break;
        sweeps_.swept(now, options_);
        listed_ = std::move(result.listed);
        duplicates_ = 0;
    }
}

bool PartitionTask::failing() const {
    return advance_backoff_.failing() || deletion_backoff_.failing() || copy_backoff_.failing() ||
           sweep_backoff_.failing();
}

std::optional<Step> PartitionTask::next_deletion(const LeaderState& state, const MetadataCache& cache,
                                                 const RemoteView& view, Now now) {
    if (auto step = deleter_.next(cache, options_.broker_id, now.wall_ms)) return step;

    const RemoteLog& log = cache.log(partition_);
    std::vector<SegmentPtr> segments = obsolete_segments(state, log);
    for (const SegmentPtr& segment : segments) {
        if (segment->state == SegmentState::copy_started)
            sweeps_.request(now.instant + options_.late_upload_delay);
    }

    // A gap means that metadata or leader epochs were lost. What looks like an orphan may be the missing
    // data.
    if (view.gap(state.local_log_start()) || !cache.complete())
        listed_.clear();
    else if (segments.empty())
        segments = abandoned_segments(state, log, view);
    if (segments.empty()) segments = unknown_segments(log);

    deleter_.start(std::move(segments));
    return deleter_.next(cache, options_.broker_id, now.wall_ms);
}

/// Interrupted deletions, interrupted copies, and segments that every live replica has given up.
std::vector<SegmentPtr> PartitionTask::obsolete_segments(const LeaderState& state,
                                                         const RemoteLog& log) const {
    std::vector<SegmentPtr> segments;
    const auto fills_batch = [&](const SegmentPtr& segment) {
        segments.push_back(segment);
        return segments.size() >= options_.max_deletions;
    };

    for (const auto& [key, segment] : log.deleting())
        if (fills_batch(segment)) return segments;
    for (const auto& [key, segment] : log.copying()) {
        const bool own = copier_.current() && copier_.current()->id == segment->id;
        if (!own && !RIPARIUM_PLANTED(interrupted_copies_kept) && fills_batch(segment)) return segments;
    }

    base::Offset below = std::min(state.low_watermark, state.lineage.log_start);
    if (!state.policy.enabled && below == state.local_log_start()) below = base::Offset(INT64_MAX);
    for (const auto& [key, segment] : log.finished())
        if (key.first >= below || (segment->end_offset < below && fills_batch(segment))) break;
    return segments;
}

/// Segments whose records an unclean election has removed from the log. They are kept while any replica could
/// bring their lineage back.
std::vector<SegmentPtr> PartitionTask::abandoned_segments(const LeaderState& state, const RemoteLog& log,
                                                          const RemoteView& view) {
    const Lineage& lineage = state.lineage;
    const std::size_t unused = log.finished().size() - view.ranges().size();
    const bool agreed = state.all_replicas_follow && state.low_watermark >= lineage.log_start;
    if (unused == duplicates_ || !agreed || lineage.known_start() > lineage.log_start) return {};

    std::vector<SegmentPtr> segments;
    // Newest first: abandoned segments follow the valid ones that a leader inherits.
    for (auto it = log.finished().rbegin(); it != log.finished().rend(); ++it) {
        if (lineage.valid_range(*it->second).empty()) segments.push_back(it->second);
        if (segments.size() >= options_.max_deletions) break;
    }

    if (segments.empty()) duplicates_ = unused;
    return segments;
}

/// The orphans of the last listing.
std::vector<SegmentPtr> PartitionTask::unknown_segments(const RemoteLog& log) {
    std::vector<SegmentPtr> segments;
    for (; !listed_.empty() && segments.size() < options_.max_deletions; listed_.pop_back()) {
        if (listed_.back().partition == partition_ && is_orphan(listed_.back(), log))
            segments.push_back(std::make_shared<const SegmentMetadata>(std::move(listed_.back())));
    }
    if (listed_.empty()) listed_.shrink_to_fit();
    return segments;
}

} // namespace tiering
