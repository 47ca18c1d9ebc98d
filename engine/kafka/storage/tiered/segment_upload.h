#pragma once
// A closed segment on its way to the remote tier (KIP-405). Sizes are bytes. Any thread.
// Source: Apache Kafka's LogSegmentData.

#include "kafka/storage/disk/disk_types.h"

#include "base/types.h"

#include <functional>

namespace storage {

struct ClosedSegment {
    base::Offset base_offset;
    base::Offset next_offset; ///< The base offset of the next segment.
    std::uint64_t size = 0;
    /// The largest record timestamp, or the time of the last write if no record has one.
    base::TimestampMs max_timestamp = base::no_timestamp;
    bool has_aborted_transactions = false;
};

/// The content of a segment's remote objects, in the formats of the local files.
struct SegmentUpload {
    std::uint64_t size = 0; ///< The size of the `.log` file.
    /// Fills all of `into` from position `at` of the `.log` file. It blocks. It still works after retention
    /// has deleted the segment, and fails with OFFSET_OUT_OF_RANGE once the log is truncated or destroyed.
    std::function<Result<>(std::span<Byte> into, std::uint64_t at)> read;
    std::vector<Byte> offset_index;
    std::vector<Byte> time_index;
    std::vector<Byte> transaction_index; ///< Empty if no transaction was aborted in the segment.
    std::vector<Byte> producer_snapshot; ///< The producer state at the segment's end.
    std::vector<Byte> leader_epochs;     ///< From the log start offset to the segment's end.
};

/// Opens the segment and reads or rebuilds its indexes. It blocks, so do not run it on an event loop. The job
/// and its result may outlive the log, but not the Disk.
using SegmentUploadJob = std::function<Result<SegmentUpload>()>;

} // namespace storage
