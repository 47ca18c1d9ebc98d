#pragma once
// Extracts a scan's records from fetched batches: applies the offset range and filters, and skips control
// records and aborted transactions. No I/O. Private to engine/kafka/client.

#include "kafka/client/scan/scan.h"

#include "kafka/wire/coordinator_json.h"
#include "kafka/wire/messages/fetch.h"

#include <limits>
#include <set>

namespace serde {
class FilterEvidence;
}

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
    std::vector<ScanCursor> seen;             ///< Earlier end offsets and their times, sorted.
    std::int64_t newest_at = max_time_ms;     ///< Offset of the highest timestamp, if known.
    std::int64_t newest_ms = 0, now_ms = 0;   ///< That timestamp; the scan's start time.
    std::vector<ScanCursor> replays;          ///< Where runs of replayed old timestamps begin.
    std::set<std::int64_t> aborted_producers; ///< Producers inside an aborted transaction.
    bool beyond_stable = false;               ///< `next` is past the last stable offset.

    ScanPosition() = default;
    bool done() const { return next >= end; }
};

/// The conditions that a record must meet.
struct ScanFilter {
    std::shared_ptr<const serde::TextSearch> contains;
    std::optional<base::Bytes> key;
    std::shared_ptr<const serde::Filter> where;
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

/// The bytes that one fetch response may be expanded to. The rest of it is fetched again.
inline constexpr std::size_t max_expanded_fetch_bytes = std::size_t{128} << 20U;

struct BatchScan {
    std::size_t expanded_bytes = 0; ///< The decompressed batches, and the memory of `found`.
    std::vector<ScanRecord> found;  ///< in offset order
    std::int64_t scanned = 0;
    std::int64_t matched = 0; ///< Matches before the timestamp filter.
    /// Lookups were queued. Discard this result, and scan from the same position when they have finished.
    bool needs_schemas = false;
    std::int64_t undecodable = 0; ///< As in SchemaResolver.
    std::string undecodable_reason;

    BatchScan() = default;
};

/// Scans one partition of a fetch response and advances `position`. Stops at max_expanded_fetch_bytes. Fails
/// on a corrupt batch.
base::Result<BatchScan> scan_batches(const wire::FetchResponse::PartitionData& data, const ScanFilter& filter,
                                     ScanPosition& position);

} // namespace client
