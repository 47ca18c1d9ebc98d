#include "kafka/tiering/leader_state.h"

#include "base/planted.h"

#include <algorithm>

namespace tiering {

using base::Offset;

namespace {

std::span<const LocalSegment> closed_segments(const LeaderState& state) {
    return std::span(state.segments).first(state.segments.size() - 1);
}

bool lacks_copy(const LocalSegment& segment, const LeaderState& state, const RemoteView& view) {
    return view.first_missing(std::max(segment.offsets.start, state.lineage.known_start())) <
           segment.offsets.end;
}

/// The committed bytes after the remote tier. A deposed leader's uncommitted records must not count.
std::int64_t local_only_bytes(const LeaderState& state, const RemoteView& view) {
    std::int64_t bytes = 0;
    for (const LocalSegment& segment : state.segments) {
        const Offset start = RIPARIUM_PLANTED(both_tiers_counted) ? Offset(0) : view.highest_offset() + 1;
        const std::int64_t counted =
            std::min(segment.offsets.end, state.high_watermark) - std::max(segment.offsets.start, start);
        if (counted <= 0) continue;

        const double share =
            static_cast<double>(counted) / static_cast<double>(segment.offsets.end - segment.offsets.start);
        bytes += static_cast<std::int64_t>(share * static_cast<double>(segment.size));
    }

    return bytes;
}

/// Skips the records that an earlier leader deleted without this replica learning its log start offset. Any
/// other gap stays, so that it is reported.
Offset start_after_deletions(const LeaderState& state, const RemoteLog& log, const RemoteView& view) {
    const Offset limit = std::min(log.deleted_below(), state.local_log_start());
    Offset start = state.lineage.log_start;
    while (view.first_missing(start) < limit && !RIPARIUM_PLANTED(stale_log_start_kept)) {
        const auto next = view.from(view.first_missing(start));
        start = next == view.ranges().end() ? limit : std::min(next->offsets.start, limit);
    }
    return start;
}

Offset start_after_retention(const LeaderState& state, const RemoteView& view, base::TimestampMs now_ms) {
    const TopicPolicy& policy = state.policy;
    Offset start = state.lineage.log_start;
    std::int64_t bytes = view.size() + (policy.retention_bytes >= 0 ? local_only_bytes(state, view) : 0);

    for (const SegmentRange& range : view.ranges()) {
        bytes -= range.size();
        const bool too_large = policy.retention_bytes >= 0 && bytes >= policy.retention_bytes;
        // The age of a range says nothing about local records in a gap before it.
        const bool too_old = policy.retention_ms >= 0 &&
                             range.max_timestamp_ms <= now_ms - policy.retention_ms &&
                             range.offsets.start <= std::max(start, state.local_log_start());

        if ((!too_large && !too_old) || range.offsets.end > state.high_watermark) break;
        start = range.offsets.end;
    }

    return start;
}

} // namespace

Offset LeaderState::local_log_start() const {
    return std::max(lineage.log_start, segments.front().offsets.start);
}

CopyLag copy_lag(const LeaderState& state, const RemoteView& view) {
    CopyLag lag;
    for (const LocalSegment& segment : closed_segments(state)) {
        if (!lacks_copy(segment, state, view)) continue;
        lag.bytes += segment.size;
        ++lag.segments;
    }
    return lag;
}

const LocalSegment* next_segment_to_copy(const LeaderState& state, const RemoteView& view) {
    if (!state.policy.copies()) return nullptr;
    const Offset stable =
        RIPARIUM_PLANTED(copies_uncommitted) ? state.lineage.log_end : state.last_stable_offset;
    for (const LocalSegment& segment : closed_segments(state))
        if (lacks_copy(segment, state, view)) return segment.offsets.end <= stable ? &segment : nullptr;
    return nullptr;
}

Offset wanted_log_start(const LeaderState& state, const RemoteLog& log, const RemoteView& view,
                        base::TimestampMs now_ms) {
    Offset wanted = state.local_log_start();
    if (state.policy.enabled) {
        wanted =
            std::max(start_after_deletions(state, log, view), start_after_retention(state, view, now_ms));
    }
    return std::max(state.lineage.log_start, std::min(wanted, state.high_watermark));
}

} // namespace tiering
