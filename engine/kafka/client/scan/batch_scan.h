#pragma once
// Extracts a scan's records from fetched batches: applies the offset range and filters, and skips control
// records and aborted transactions. No I/O. Private to engine/kafka/client.

#include "kafka/client/scan/scan.h"

#include "kafka/client/log_position.h"
#include "kafka/records/reader.h"
#include "kafka/wire/coordinator_json.h"
#include "kafka/wire/messages/fetch.h"
#include "profile/record_chunk.h"
#include "serde/record_conditions.h"

#include <limits>
#include <set>

namespace client {

class LatestOffsets;

inline constexpr std::int64_t min_time_ms = std::numeric_limits<std::int64_t>::min();
inline constexpr std::int64_t max_time_ms = std::numeric_limits<std::int64_t>::max();

/// A scan's position in one partition. The offsets [next, end) remain to be read.
struct ScanPosition {
    std::int32_t partition = 0;
    std::int64_t next = 0;
    std::int64_t end = 0;
    std::int32_t leader_epoch = -1;           ///< In which `next` is valid. A later leader refuses the fetch.
    std::int64_t reached_ms = min_time_ms;    ///< Highest timestamp so far; no later record ranks lower.
    std::int64_t first_ms = max_time_ms;      ///< Sort key of the first record read.
    std::int64_t max_rank_ms = max_time_ms;   ///< Sort key of the record at `end`, if that has been read.
    std::int64_t newest_at = max_time_ms;     ///< Offset of the highest timestamp, if known.
    std::int64_t newest_ms = 0, now_ms = 0;   ///< That timestamp; the scan's start time.
    std::set<std::int64_t> aborted_producers; ///< Producers inside an aborted transaction.

    ScanPosition() = default;
    bool done() const { return next >= end; }
};

/// The conditions that a record must meet.
struct ScanFilter {
    std::optional<base::Bytes> key;
    serde::RecordConditions conditions;
    bool fills_chunk = false; ///< The records go to BatchScan::chunk, whatever `conditions` says.
    serde::FilterEvidence* evidence = nullptr;
    SchemaResolver* schemas = nullptr;
    wire::CoordinatorDecoder topic_decoder = nullptr;
    /// Until it is finished, the records are added to it and none matches. Then only its records match.
    LatestOffsets* latest_offsets = nullptr;
    std::int64_t until_ms = max_time_ms;                     ///< Later records do not count as matches.
    std::int64_t from_ms = min_time_ms, to_ms = max_time_ms; ///< Inclusive timestamp range.
    bool by_time = false;                                    ///< Sort by timestamp instead of write order.
    bool read_committed = false;
    bool control = false, mark_aborted = false; ///< as in ScanQuery

    ScanFilter() = default;
};

/// What a Fetch response brought for one partition, not yet decoded.
struct FetchedBatches {
    /// How far scan_batches() has got. Together with a ScanPosition, a copy restores that state.
    struct Cursor {
        std::size_t position = 0; ///< In `bytes`, of the current batch.
        std::size_t aborts_begun = 0;
        std::optional<records::BatchReader> batch; ///< Set if the current batch is partly read.
    };

    base::Buffer bytes;
    std::vector<wire::FetchResponse::AbortedTransaction> aborts; ///< Sorted by first offset.
    std::int64_t next_offset = -1;                               ///< After the last whole batch.
    std::int64_t offset_count = 0;                               ///< Of the whole batches.
    std::size_t largest_batch = 0;
    bool is_corrupt = false;       ///< A batch header is invalid, and scan_batches() will fail there.
    bool is_beyond_stable = false; ///< The batches are past the last stable offset.
    Cursor cursor;

    bool is_last = false; ///< The partition has no more to read, even if its range has more offsets.
    /// Instead of batches: the leader has changed, or its log no longer has the position.
    std::optional<LogPosition> new_position;
    std::shared_ptr<const void> memory; ///< Counts `bytes` against the Fetcher's budget.

    FetchedBatches() = default;
    /// Reads only the batch headers.
    static FetchedBatches of(const wire::FetchResponse::PartitionData& data);
};

/// Limits the memory of one call of scan_batches().
struct BatchScanLimits {
    /// The call returns once it has decoded this much, unless it would have to decompress a batch again.
    std::size_t step_bytes = 128 << 10;
    std::size_t max_found_bytes = 8 << 20; ///< Only a single record can exceed it.
    std::size_t max_open_bytes = 48 << 20; ///< A larger decompressed batch is not kept between calls.
    /// Neighbouring records share blocks of memory. That is faster, but wasteful if only a few are kept.
    bool shares_blocks = false;

    BatchScanLimits() = default;
};

/// The memory that a record needs.
inline std::size_t memory_of(const ScanRecord& record) {
    return sizeof record + static_cast<std::size_t>(record.size) +
           record.headers.size() * sizeof(RecordHeader);
}

struct BatchScan {
    std::size_t decoded_bytes = 0; ///< A measure of the work done.
    bool is_complete = false;      ///< Nothing is left in the batches.
    std::vector<ScanRecord> found; ///< in offset order
    profile::RecordChunk chunk;
    std::int64_t scanned = 0;
    std::int64_t matched = 0; ///< Matches before the timestamp filter.
    /// Lookups were queued. Discard this result, and scan from the same position when they have finished.
    bool needs_schemas = false;
    std::int64_t undecodable = 0; ///< As in SchemaResolver.
    std::string undecodable_reason;

    BatchScan() = default;
};

/// Scans the next part of `fetched`, and advances its cursor and `position`. The records do not keep the
/// batches alive. Fails on a corrupt batch.
base::Result<BatchScan> scan_batches(FetchedBatches& fetched, const ScanFilter& filter,
                                     ScanPosition& position, const BatchScanLimits& limits = {});

} // namespace client
