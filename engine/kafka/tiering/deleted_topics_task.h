#pragma once
// Removes the remote segments of deleted topics, including topics that were deleted while brokers were down.
// It also removes late uploads of aborted copies, whose partition may no longer have a PartitionTask.
// It is driven like PartitionTask. One broker of the cluster should run it, but several do no harm. A stale
// image is safe, because a segment's id says how recent an image must be to know its topic. Single-threaded.

#include "kafka/tiering/backoff.h"
#include "kafka/tiering/segment_deleter.h"

#include <functional>

namespace tiering {

/// The topics of a broker's cluster metadata image.
struct KnownTopics {
    base::Offset image_offset; ///< The image's last offset.
    std::function<bool(const base::TopicId&)> contains;
};

class DeletedTopicsTask {
public:
    explicit DeletedTopicsTask(TaskOptions options) : options_(options) {}

    /// Returns nullopt if a step is in flight or there is nothing to do now.
    std::optional<Step> next(const KnownTopics& topics, const MetadataCache& cache, Now now);
    void done(StepResult result, base::Instant now);

private:
    enum class Activity { none, deletion, sweep, orphan_removal };

    std::vector<SegmentPtr> recorded_segments(const KnownTopics& topics, const MetadataCache& cache);
    std::vector<SegmentPtr> listed_segments(const KnownTopics& topics, const MetadataCache& cache);

    TaskOptions options_;
    SegmentDeleter deleter_;
    Activity in_flight_ = Activity::none;
    Backoff backoff_;
    TopicIdPartition last_partition_; ///< Partitions take turns, so that one that fails blocks no other.
    SweepSchedule sweeps_;
    std::vector<SegmentMetadata> listed_; ///< The part of the last listing that is not checked yet.
};

} // namespace tiering
