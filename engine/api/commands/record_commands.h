#pragma once
// Commands that produce and read records, and their responses. Values only; any thread.

#include "api/commands/command.h"
#include "api/rows/compression.h"
#include "base/bytes.h"
#include "base/partitioner.h"
#include "serde/filter_mismatch.h"

#include <limits>
#include <memory>
#include <optional>
#include <variant>
#include <vector>

namespace serde {
class Filter;
struct ResolvedSchema;
} // namespace serde

namespace api {

struct Header {
    std::string key;
    std::optional<std::vector<base::Byte>> value; ///< Unset means a null value.
};

struct ProduceRecord {
    std::string topic;
    /// If unset: `partitioner` hashes the key. Records without a key go round-robin.
    std::optional<std::int32_t> partition;
    std::optional<std::vector<base::Byte>> key;   ///< Unset means a null key.
    std::optional<std::vector<base::Byte>> value; ///< Unset means a null value (a tombstone).
    std::vector<Header> headers;
    std::optional<std::int64_t> timestamp_ms; ///< Unset means the current time.
    Compression compression = Compression::none;
    std::int16_t acks = -1;
    /// Unset follows the topic's newest keys, and refuses a key that does not fit them.
    std::optional<base::Partitioner> partitioner;
};

/// The records of an input that a topic is the most likely to reject.
struct RecordExtremes {
    struct Mark {
        std::int64_t value = 0;
        std::int64_t place = 0; ///< The record's line or number in the input.
    };
    std::optional<Mark> oldest, newest, largest, first_without_key;
    bool has_keys = false;

    void add(std::int64_t place, std::int64_t bytes, bool has_key, std::optional<std::int64_t> timestamp_ms);
    /// Otherwise a topic accepts all of the records or none, and its configs are not worth a round trip.
    bool may_differ() const;
};

/// The one production guard for sending. A single record with a value needs no confirmation, unless its topic
/// has an internal name. A `count` of 0 stands for an input that has not been read yet.
Impact write_impact(const std::string& topic, std::size_t count, bool has_tombstone);

/// Produces the records as fast as possible, in order within each partition. Response: one ProduceResponse,
/// in which `done` of `total` records were written. Several records are written idempotently.
struct ProduceRecords {
    using Response = struct ProduceResponse;
    static constexpr Permissions permissions{.topic = "Write", .cluster = "IdempotentWrite"};
    std::vector<ProduceRecord> records; ///< All for one topic. The first record's acks and compression apply.
    /// Commands with the same random number, other than 0, keep their order without waiting for each other's
    /// responses. If one fails, all later ones do, and its `done` includes their records that were written.
    std::uint64_t job = 0;
    /// Describes the whole job, in its first command. Nothing is written if the topic would reject one of
    /// these records, or if its retention would delete one.
    RecordExtremes checked;

    Impact impact() const;
    Refresh refresh() const { return {{PollKind::end_offsets}}; }
};

/// How records of several partitions are merged, since Kafka orders only within a partition. `written` keeps
/// offset order and merges by each partition's running maximum timestamp; a scan from the newest includes
/// records of every partition. `time` sorts by timestamp, regardless of offset.
enum class RecordOrder { written, time };

struct FromNewest {
    RecordOrder order = RecordOrder::written;
    bool operator==(const FromNewest&) const = default;
};
struct FromOldest {
    RecordOrder order = RecordOrder::written;
    bool operator==(const FromOldest&) const = default;
};
struct FromOffset {
    std::int64_t offset = 0; ///< Applies to every selected partition. The order is `written`.
    bool operator==(const FromOffset&) const = default;
};
struct FromTime {
    std::int64_t timestamp_ms = 0; ///< Only records at or after this time. The order is `written`.
    bool operator==(const FromTime&) const = default;
};
/// Reads only new records, until CancelScan.
struct LiveTail {
    bool operator==(const LiveTail&) const = default;
};
using ScanStart = std::variant<FromNewest, FromOldest, FromOffset, FromTime, LiveTail>;

/// An offset in one partition, and a time by which it was reached.
struct RecordPosition {
    std::int32_t partition = 0;
    std::int64_t offset = 0;
    std::int64_t time_ms = -1;
    std::int32_t leader_epoch = -1; ///< In which the offset was valid (KIP-320); -1 if unknown.
    bool operator==(const RecordPosition&) const = default;
};

/// Reads records. Response: RecordsResponse pages, the last of which has `finished` set.
struct ScanRecords {
    using Response = struct RecordsResponse;
    static constexpr Permissions permissions{.topic = "Read"};
    static constexpr Effect effect = Effect::reads;
    std::string topic;
    std::vector<std::int32_t> partitions; ///< Empty means all partitions.
    ScanStart start = FromNewest{};
    std::string contains; ///< Text to find with serde::TextSearch. Empty matches all records.
    std::optional<std::vector<base::Byte>> key; ///< If set, the key must equal these bytes.
    std::shared_ptr<const serde::Filter> where; ///< An optional filter that each record must match.
    std::int64_t limit = 500; ///< The page size in records, over all partitions. Ignored by LiveTail.
    std::vector<RecordPosition> after; ///< `next` of the previous page.
    bool read_committed = false;
    bool control = false;      ///< Include control records.
    bool mark_aborted = false; ///< Without read_committed: report each record's TransactionStatus.
    /// Look up the schemas of framed keys and values, so that `contains` and `where` see the decoded text.
    bool resolve_schemas = false;
    std::string key_format, value_format; ///< The serde::Decoder specs for `contains`. Empty means automatic.
    std::optional<std::int64_t> until_ms; ///< Only records at or before this time.
    /// Only the latest committed record of each key as of `until_ms`, which may be a tombstone. The start and
    /// the filters then select among those. Each page first reads all keys. Ignored by LiveTail.
    bool latest_per_key = false;
    /// `ends` of the first page. Later records are ignored, so that the pages of `latest_per_key` agree.
    std::vector<RecordPosition> before;
    /// The receiver sends AcknowledgePage for every response but the last. The scan then runs as fast as the
    /// receiver, and at most eight responses ahead. Otherwise it sends at most 20 responses a second.
    bool flow_control = false;
    bool operator==(const ScanRecords&) const = default;
};

/// Returns a scan with flow control for all records that `scan` matches on any page, in the order of the log.
inline ScanRecords scan_of_all_matches(ScanRecords scan) {
    if (!std::holds_alternative<FromOffset>(scan.start) && !std::holds_alternative<FromTime>(scan.start))
        scan.start = FromOldest{};
    scan.limit = std::numeric_limits<std::int64_t>::max();
    scan.after.clear();
    scan.before.clear();
    scan.control = false;
    scan.flow_control = true;
    return scan;
}

/// Cancels a scan, a profile or an apply.
struct CancelScan {
    static constexpr Permissions permissions{};
    static constexpr Effect effect = Effect::reads;
    RequestId scan = 0;
};
/// A paused scan reads nothing until it is resumed.
struct PauseScan {
    static constexpr Permissions permissions{};
    static constexpr Effect effect = Effect::reads;
    RequestId scan = 0;
    bool paused = true;
};
/// Says that one response of a scan with `flow_control` has been processed.
struct AcknowledgePage {
    static constexpr Permissions permissions{};
    static constexpr Effect effect = Effect::reads;
    RequestId scan = 0;
};

struct ProduceResponse {
    std::int32_t partition = -1; ///< Set for a single record, like `latency_us`.
    std::int64_t offset = -1;    ///< The offset of the first record.
    std::int64_t latency_us = 0; ///< From the request's first byte to its response.
    std::int32_t done = 0;       ///< The records written, out of `total`.
    std::int32_t total = 1;
    std::optional<Failed> failure;
    bool may_be_written = false; ///< With `failure`: the leader may have written the record anyway.
};

/// Whether read_committed consumers see a record: yes, never, or not yet.
enum class TransactionStatus { settled, aborted, pending };

struct Record {
    std::int32_t partition = 0;
    std::int64_t offset = 0;
    std::int64_t timestamp_ms = -1;
    bool log_append_time = false;
    std::optional<base::Buffer> key;   ///< Unset for a null key.
    std::optional<base::Buffer> value; ///< Unset for a null value.
    std::vector<Header> headers;
    std::int32_t leader_epoch = -1;
    Compression compression = Compression::none;
    std::int32_t batch_count = 1; ///< The number of records in its batch.
    std::int64_t producer_id = -1;
    std::int16_t producer_epoch = -1;
    std::int32_t sequence = -1;
    bool transactional = false;
    std::int32_t size = 0;          ///< The serialised size in bytes, before compression.
    std::int64_t batch_offset = -1; ///< The offset that identifies the record's batch.
    TransactionStatus transaction_status = TransactionStatus::settled;
    std::string control; ///< "COMMIT" or "ABORT" for a control record; empty for a data record.
};

struct RecordsResponse {
    std::vector<Record> records; ///< Found since the last response, in the requested order, oldest first.
    std::int64_t scanned = 0;    ///< Records read since the scan began.
    std::int64_t matched = 0;    ///< Records matched since the scan began.
    std::int64_t total = 0;      ///< The estimated number of records to scan; 0 for LiveTail.
    std::int64_t bytes_read = 0; ///< Bytes read since the scan began.
    bool finished = false;       ///< This is the last response of the scan.
    bool cancelled = false;
    std::optional<Failed> failure;    ///< Only set if `finished`.
    std::vector<RecordPosition> next; ///< If `finished`: the start of the next page; empty at the end.
    std::vector<RecordPosition>
        ends; ///< With `finished`: the end offset of each partition when the scan began.
    /// The schemas looked up since the last response. A schema never arrives later than its records.
    std::vector<std::shared_ptr<const serde::ResolvedSchema>> schemas;
    /// Records since the scan began that did not match, but might have if they could have been decoded.
    std::int64_t undecodable = 0;
    std::string undecodable_reason; ///< For the first of them.
    /// Since the last response: truncations, and records that were deleted before the scan could read them.
    std::vector<std::string> warnings;
    /// If `finished`, or for LiveTail: nothing matched, and the records lack a field of `where` or its type.
    std::optional<serde::FilterMismatch> mismatch;
    /// With read_committed: the offsets from the start of an open transaction on, which cannot be read yet.
    std::int64_t blocked_offsets = 0;
    std::string waiting; ///< Why the scan is waiting for the cluster; empty while it reads.
};

using RecordCommands = base::TypeList<ProduceRecords, ScanRecords, CancelScan, PauseScan, AcknowledgePage>;
template <base::ListedIn<RecordCommands> T>
inline constexpr bool is_command<T> = true;

using RecordResponses = base::TypeList<ProduceResponse, RecordsResponse>;
template <base::ListedIn<RecordResponses> T>
inline constexpr bool is_response<T> = true;

/// Whether this is the final response to its request.
bool is_last(const ResponseBody& what);

} // namespace api
