#pragma once
// Everything that the leader of one partition does to the remote tier in one leader epoch: copying,
// retention, disabling and the removal of orphans (decision 0101). Single-threaded.
//
// The caller:
// 1. Creates a task for each leader epoch of a partition that is tiered or still has remote segments, once
//    its MetadataCache has caught up.
// 2. Calls next() periodically, carries out the step, calls done(), and calls next() again at once.
// 3. Destroys the task when the epoch ends. A step in flight may complete or not.

#include "kafka/tiering/backoff.h"
#include "kafka/tiering/segment_copier.h"
#include "kafka/tiering/segment_deleter.h"

namespace tiering {

class PartitionTask {
public:
    /// `seed` is a random number for segment ids.
    PartitionTask(TopicIdPartition partition, base::LeaderEpoch epoch, TaskOptions options,
                  std::uint32_t seed);

    /// Refreshes the replica's `view`. Returns nullopt if a step is in flight or there is nothing to do now.
    std::optional<Step> next(const LeaderState& state, const MetadataCache& cache, RemoteView& view, Now now);
    void done(StepResult result, base::Instant now);

    base::LeaderEpoch epoch() const { return epoch_; }
    /// True from a failed step until that work succeeds or is no longer needed.
    bool failing() const;

private:
    enum class Activity { none, advance, deletion, copy, sweep };

    std::optional<Step> begin(Activity activity, Step step);
    std::optional<Step> next_deletion(const LeaderState& state, const MetadataCache& cache,
                                      const RemoteView& view, Now now);
    std::vector<SegmentPtr> obsolete_segments(const LeaderState& state, const RemoteLog& log) const;
    std::vector<SegmentPtr> abandoned_segments(const LeaderState& state, const RemoteLog& log,
                                               const RemoteView& view);
    std::vector<SegmentPtr> unknown_segments(const RemoteLog& log);

    TopicIdPartition partition_;
    base::LeaderEpoch epoch_;
    TaskOptions options_;
    SegmentCopier copier_;
    SegmentDeleter deleter_;
    Activity in_flight_ = Activity::none;
    Backoff advance_backoff_, deletion_backoff_, copy_backoff_, sweep_backoff_;
    SweepSchedule sweeps_;
    std::vector<SegmentMetadata> listed_; ///< The part of the last listing that is not checked yet.
    std::size_t duplicates_ = 0; ///< The finished segments outside the view that were found to be valid.
};

} // namespace tiering
