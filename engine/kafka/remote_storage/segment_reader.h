#pragma once
// Reads the records of remote segments. Every byte that it returns was verified against the segment's
// metadata (see chunk_index.h). Sizes are bytes, and timestamps are Unix milliseconds.
//
// Thread: any thread except an event loop, because every call blocks. Calls may run concurrently.
// Errors: those of ObjectStore; see is_damage(). The message names the object.

#include "kafka/remote_storage/segment_objects.h"
#include "kafka/storage/log_results.h"
#include "kafka/storage/transaction_index.h"

#include <memory>

namespace remote_storage {

class IndexCache;

struct RemoteBatches {
    base::Buffer data;          ///< Whole batches. Empty only if the segment has none in the range.
    base::Offset next_offset;   ///< Where the next read continues.
    std::uint64_t position = 0; ///< The position of `data` in the segment.
};

class SegmentReader {
public:
    using Segment = tiering::SegmentMetadata;
    static constexpr std::size_t default_cache_bytes = std::size_t{32} << 20U;

    explicit SegmentReader(std::shared_ptr<ObjectStore> store, std::size_t cache_bytes = default_cache_bytes);
    ~SegmentReader();

    /// Reads from the batch that holds `from`: at least one batch, and otherwise at most `max_bytes`.
    /// Intact batches before a damaged place are returned, and the next read fails.
    base::Result<RemoteBatches> read(const Segment& segment, base::Offset from, std::size_t max_bytes,
                                     std::stop_token stop);
    /// Likewise, from the first batch that starts at or after byte `position`.
    base::Result<RemoteBatches> read_at(const Segment& segment, std::uint64_t position, std::size_t max_bytes,
                                        std::stop_token stop);

    /// Adds the transactions that overlap [from, upto) and whose abort markers are in `segment`, below
    /// `marker_limit`. Returns true if no later segment can hold another one.
    base::Result<bool> collect_aborted(const Segment& segment, base::Offset from, base::Offset upto,
                                       base::Offset marker_limit,
                                       std::vector<storage::AbortedTransaction>& into, std::stop_token stop);

    /// Finds the first record in [from, upto) that is not older than `timestamp`.
    storage::TimestampResult find_by_timestamp(const Segment& segment, std::int64_t timestamp,
                                               base::Offset from, base::Offset upto, std::stop_token stop);

private:
    std::shared_ptr<ObjectStore> store_;
    std::unique_ptr<IndexCache> indexes_;
};

} // namespace remote_storage
