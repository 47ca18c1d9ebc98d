// Invariant: a segment is `copy_finished` only after its upload has succeeded, because replicas delete their
// local segments once they see that state. The upload starts only after `copy_started` was read back from the
// metadata log, so the next leader can find and delete whatever an interrupted copy leaves behind.

#include "kafka/tiering/segment_copier.h"

#include "base/planted.h"
#include "kafka/tiering/segment_id.h"

#include <algorithm>

namespace tiering {

bool SegmentCopier::reconcile(const LeaderState& state, const RemoteLog& log, const RemoteView& view) {
    if (!segment_) return true;
    const SegmentPtr recorded = log.segment(segment_->id);
    const bool finished = recorded && recorded->state == SegmentState::copy_finished;
    const bool open = recorded && recorded->state == SegmentState::copy_started && phase_ != Phase::finished;
    const LocalSegment* wanted = next_segment_to_copy(state, view);
    if (!open || !wanted || wanted->offsets != OffsetRange{segment_->start_offset, segment_->end_offset + 1})
        segment_.reset();
    return open || finished;
}

std::optional<Step> SegmentCopier::next(const LeaderState& state, const RemoteView& view,
                                        base::TimestampMs now_ms) {
    if (segment_ && phase_ == Phase::upload) return CopySegment{segment_};
    if (segment_) {
        return WriteMetadata{{SegmentUpdate{partition_, segment_->id, broker_id_, now_ms, custom_metadata_,
                                            SegmentState::copy_finished}}};
    }

    const LocalSegment* local = next_segment_to_copy(state, view);
    if (!local) return std::nullopt;

    SegmentMetadata segment;
    segment.partition = partition_;
    segment.id = make_segment_id(partition_, {epoch_, state.image_offset}, sequence_++);
    segment.start_offset = local->offsets.start;
    segment.end_offset = local->offsets.end - 1;
    segment.broker_id = broker_id_;
    segment.max_timestamp_ms = local->max_timestamp_ms;
    segment.event_timestamp_ms = now_ms;
    segment.leader_epochs = state.lineage.epochs_in(local->offsets);
    segment.size = static_cast<std::int32_t>(std::min<std::int64_t>(local->size, INT32_MAX));
    segment.txn_index_empty = local->txn_index_empty;

    segment_ = std::make_shared<const SegmentMetadata>(std::move(segment));
    phase_ = Phase::start;
    return WriteMetadata{{*segment_}};
}

void SegmentCopier::done(bool ok, CustomMetadata custom_metadata) {
    if (phase_ == Phase::start) {
        // The record of a failed write may still arrive at any time, so its id is never used for an upload.
        if (!ok) segment_.reset();
        phase_ = Phase::upload;
    } else if (phase_ == Phase::upload && (ok || RIPARIUM_PLANTED(failed_upload_finishes))) {
        // It is never null, which distinguishes the deletion of this segment from the abort of its copy.
        custom_metadata_ = std::move(custom_metadata).value_or(std::vector<base::Byte>());
        phase_ = Phase::finish;
    } else if (ok) {
        phase_ = Phase::finished;
    }
}

} // namespace tiering
