#pragma once
// Reads the files of a log's oldest closed segments while the log stays in use on its loop. Thread: any
// except an event loop, because every call blocks. Errors: OFFSET_OUT_OF_RANGE if the log's generation has
// ended, and KAFKA_STORAGE_ERROR otherwise.

#include "kafka/storage/tiered/segment_upload.h"
#include "kafka/storage/tiered/tier_checkpoint.h"

namespace storage {

class ProducerState;

/// A period in which no closed segment of a log changes. Any thread.
struct LogGeneration {
    /// Set before a file changes, so data is valid if this is still false after it was read.
    std::atomic<bool> ended = false;

    /// The last producer snapshot that was rebuilt. It keeps the upload of a whole log linear.
    std::mutex mutex;
    base::Offset rebuilt_at{-1};
    std::vector<Byte> rebuilt_snapshot;
};

class SegmentFiles {
public:
    struct Extent {
        base::Offset base_offset;
        std::uint64_t size = 0;
    };
    struct Source {
        Disk* disk = nullptr;
        fs::path folder;
        std::vector<Extent> segments;                     ///< From the first local segment on. Not empty.
        base::Offset end;                                 ///< The offset after the last of them.
        std::vector<base::Offset> snapshots;              ///< The snapshot files, ascending.
        std::shared_ptr<const TierCheckpoint> checkpoint; ///< May be null.
        std::shared_ptr<LogGeneration> generation;
        std::int32_t index_interval_bytes = 0;
    };
    explicit SegmentFiles(Source source) : source_(std::move(source)) {}

    /// The producer snapshot at the end of the last segment. If there is no such file, the batch headers are
    /// replayed from the nearest earlier snapshot.
    Result<std::vector<Byte>> producer_snapshot() const;
    /// Adds the last segment's file, offset index, time index and producer snapshot to `upload`.
    Result<SegmentUpload> complete(SegmentUpload upload) const;

private:
    base::Offset load_nearest_snapshot(ProducerState& state) const;
    Result<> replay(const Extent& segment, base::Offset from, ProducerState& state) const;
    Result<> add_indexes(const std::shared_ptr<File>& file, SegmentUpload& upload) const;
    fs::path path_of(base::Offset offset, std::string_view suffix) const;

    Source source_;
};

} // namespace storage
