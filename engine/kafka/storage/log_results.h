#pragma once
// The options, results and disk pool jobs of Log (log.h). Sizes are bytes and times are Unix milliseconds.

#include "kafka/storage/disk/disk_types.h"

#include "base/types.h"
#include "base/uuid.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace records {
class TimestampSearch;
}

namespace storage {

using base::LeaderEpoch;
using base::Offset;

class OpenFiles;
class TailCache;

struct OpenOptions {
    base::TopicId topic_id{}; ///< Written to a new folder's partition.metadata, unless zero.
    Offset recovery_point{0}; ///< The log is synced below this offset.
    Offset log_start_offset{0};
    Offset cleaned_to{0};                  ///< The log is compacted below this offset.
    bool clean = false;                    ///< After a clean shutdown, only the end of the log is checked.
    std::shared_ptr<TailCache> cache;      ///< Shared by the node's logs. Null disables it.
    std::shared_ptr<OpenFiles> open_files; ///< Shared by the node's logs. If null, files stay open.
};

struct AppendResult {
    Offset base_offset;
    Offset last_offset;
};

struct Fetched {
    base::Buffers data; ///< whole batches, in order
    Offset next_offset; ///< The offset after the last batch, or the requested offset if there is none.
    std::size_t bytes() const { return base::total_size(data); }
};

struct TimestampOffset {
    base::TimestampMs timestamp = base::no_timestamp;
    Offset offset{-1};
    LeaderEpoch leader_epoch = base::no_epoch;
};

using records::TimestampSearch;
/// Holds no value when no record matches.
using TimestampResult = base::Result<std::optional<TimestampOffset>>;

/// Makes the log durable up to `mark`. Run it on the disk pool. On success, pass `mark` to Log::flushed. On
/// failure, take the log directory offline, because the kernel may have dropped the dirty pages.
struct FlushJob {
    struct Mark {
        Offset upto;
        std::uint64_t truncations = 0; ///< A mark from before a truncation is ignored.
    };
    Mark mark;
    std::function<Result<>()> run; ///< empty when nothing needs syncing
};

/// Slow work that does not affect the log's state, such as unlink. Run it on the disk pool at any time.
using DiskWork = std::function<void()>;
/// Returns work that removes the files and logs any failure.
DiskWork deletion_job(Disk& disk, std::vector<fs::path> files);

/// The result of Log::folder_job().
struct NewFolder {
    std::shared_ptr<File> segment; ///< The first segment, still empty.
    std::string epochs;            ///< The content of leader-epoch-checkpoint, or empty if none.
};

/// A summary of log recovery.
struct Recovery {
    bool scanned = false;              ///< batches were read and checked
    std::uint64_t truncated_bytes = 0; ///< Bytes truncated after the last valid batch.
    std::size_t dropped_segments = 0;
};

struct RetentionResult {
    std::size_t segments = 0;
    std::uint64_t bytes = 0;
    DiskWork work; ///< unlinks the files; empty when there are none
};

} // namespace storage
