#pragma once
// The steps that copy a leader's segments, one segment at a time: COPY_SEGMENT_STARTED, the upload, and
// COPY_SEGMENT_FINISHED. A failed upload is repeated without new records. Single-threaded.

#include "kafka/tiering/leader_state.h"
#include "kafka/tiering/steps.h"

namespace tiering {

class SegmentCopier {
public:
    SegmentCopier(TopicIdPartition partition, base::LeaderEpoch epoch, std::int32_t broker_id,
                  std::uint32_t seed)
        : partition_(std::move(partition)), epoch_(epoch), broker_id_(broker_id), sequence_(seed) {}

    /// Ends the current copy if it has finished or is no longer wanted. Returns false if its records were
    /// rejected or another broker has aborted it.
    bool reconcile(const LeaderState& state, const RemoteLog& log, const RemoteView& view);
    /// Returns nullopt if there is nothing to copy. REQUIRES: reconcile() has seen this state.
    std::optional<Step> next(const LeaderState& state, const RemoteView& view, base::TimestampMs now_ms);
    void done(bool ok, CustomMetadata custom_metadata);
    /// The copy in progress, or null.
    const SegmentPtr& current() const { return segment_; }
    bool uploaded() const { return segment_ && phase_ >= Phase::finish; }

private:
    enum class Phase { start, upload, finish, finished };

    TopicIdPartition partition_;
    base::LeaderEpoch epoch_;
    std::int32_t broker_id_;
    std::uint32_t sequence_;
    SegmentPtr segment_;
    CustomMetadata custom_metadata_;
    Phase phase_ = Phase::start;
};

} // namespace tiering
