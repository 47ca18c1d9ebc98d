#pragma once
// The steps that delete a batch of one partition's segments: DELETE_SEGMENT_STARTED, the removal of the
// objects, and DELETE_SEGMENT_FINISHED. Objects are removed only if the cache, having read the first record
// back, has no live segment for them. That makes it safe to propose a copy that may still finish, or an
// object whose metadata this broker has not read yet. Single-threaded.

#include "kafka/tiering/metadata_cache.h"
#include "kafka/tiering/steps.h"

namespace tiering {

class SegmentDeleter {
public:
    void start(std::vector<SegmentPtr> segments);
    /// Returns nullopt when the batch is complete.
    std::optional<Step> next(const MetadataCache& cache, std::int32_t broker_id, base::TimestampMs now_ms);
    /// A failure drops the batch, so that the caller decides again with current knowledge.
    void done(bool ok);
    bool idle() const { return segments_.empty(); }

private:
    enum class Phase { mark, remove, finish };

    std::vector<SegmentPtr> segments_;
    Phase phase_ = Phase::mark;
};

} // namespace tiering
