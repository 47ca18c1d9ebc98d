#pragma once
// The I/O that PartitionTask and DeletedTopicsTask ask their caller for. Values only; any thread.

#include "kafka/tiering/remote_log.h"

namespace tiering {

/// Append the records to `__remote_log_metadata`, in order. They all belong to one partition. Report success
/// only after this broker's MetadataCache has been given the log up to and including them.
struct WriteMetadata {
    std::vector<MetadataRecord> records;
};
/// Upload the local segment with this base offset, and its indexes. A failed upload is repeated with the same
/// id, and the task cleans up after it.
struct CopySegment {
    SegmentPtr segment;
};
/// Raise the log start offset, as DeleteRecords does.
struct AdvanceLogStart {
    base::Offset offset;
};
/// Remove all objects of these segments. Only `partition`, `id` and `start_offset` are reliable.
struct RemoveSegments {
    std::vector<SegmentPtr> segments;
};
/// List the segments that have an object in the store.
struct ListSegments {
    std::optional<TopicIdPartition> partition; ///< If unset, those of all partitions.
};
using Step = std::variant<WriteMetadata, CopySegment, AdvanceLogStart, RemoveSegments, ListSegments>;

struct StepResult {
    bool ok = true;
    CustomMetadata custom_metadata; ///< For CopySegment.
    /// For ListSegments: each segment once, with `partition`, `id` and `start_offset` from its keys.
    std::vector<SegmentMetadata> listed;
};

struct TaskOptions {
    std::int32_t broker_id = -1;
    base::Duration first_backoff = std::chrono::milliseconds(500); ///< Doubles with each failure.
    base::Duration max_backoff = std::chrono::seconds(5);
    base::Duration sweep_interval = std::chrono::minutes(10);    ///< Between listings that look for orphans.
    base::Duration late_upload_delay = std::chrono::seconds(30); ///< From an aborted copy to a listing.
    std::size_t max_deletions = 64;                              ///< Segments per step.
};

/// The current time.
struct Now {
    base::Instant instant;
    base::TimestampMs wall_ms = 0;
};

} // namespace tiering
