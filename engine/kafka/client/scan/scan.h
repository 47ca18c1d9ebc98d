#pragma once
// Scan browses a topic's records: newest, oldest, from an offset or a time, or live, with optional filters.
// Results are ordered across partitions and paginated. A scan fetches ahead from all leaders within a fixed
// amount of memory, and follows leader changes. Thread: the ClusterClient's.

#include "kafka/client/cluster_client.h"
#include "serde/filter_mismatch.h"

#include <functional>
#include <limits>

namespace serde {
class Filter;
class KeySearch;
class TextSearch;
} // namespace serde

namespace client {

class ScanProfile;
class SchemaResolver;
struct ScanRecord;

/// An offset in a partition, and a time by which it had been reached.
struct ScanCursor {
    std::int32_t partition = 0;
    std::int64_t offset = 0;
    std::int64_t time_ms = -1;
    std::int32_t leader_epoch = -1; ///< As in LogPosition.

    ScanCursor() = default;
    bool operator==(const ScanCursor&) const = default;
};

struct ScanQuery {
    /// `newest` and `oldest` return the last or first `limit` records across partitions. `offset` and `time`
    /// start at `start_value`. `live` tails the topic from now, or from `after`.
    enum class Start { newest, oldest, offset, time, live };
    /// `written` keeps offset order within each partition and merges partitions by the highest timestamp so
    /// far; the newest records then include some from every partition. `time` sorts strictly by timestamp.
    enum class Order { written, time };

    std::string topic;
    base::TopicId topic_id;               ///< Unless zero, the scan fails if the topic has another ID.
    std::vector<std::int32_t> partitions; ///< empty: all
    Start start = Start::newest;
    Order order = Order::written;                       ///< Applies to `newest` and `oldest` only.
    std::int64_t start_value = 0;                       ///< an offset, or ms since 1970
    std::optional<std::int64_t> until_ms;               ///< Matches only records at or before this time.
    std::shared_ptr<const serde::TextSearch> contains;  ///< Null matches all records.
    std::optional<std::vector<base::Byte>> key;         ///< Matches only this exact key.
    std::shared_ptr<const serde::KeySearch> key_search; ///< Null matches all records.
    std::shared_ptr<const serde::Filter> where;         ///< Null matches all records.
    std::int64_t limit = 500;                           ///< Records per page; ignored by live scans.
    std::vector<ScanCursor> after;                      ///< The previous page's `next` (`ends` for live).
    std::vector<ScanCursor> before; ///< `ends` of the first page; later records are ignored.
    /// The result ends before `limit` with the record that reaches this size, and `next` continues it.
    std::int64_t max_bytes = std::numeric_limits<std::int64_t>::max();
    /// Matches only the latest record of each key as of `until_ms`, for which all keys are read first. It
    /// implies `read_committed`. In a live scan, each new record is the latest.
    bool latest_per_key = false;
    std::size_t max_key_bytes = std::size_t{160} << 20U; ///< The scan fails if those keys need more memory.
    /// If set, a record is matched and delivered only after its schemas have been looked up.
    std::shared_ptr<SchemaResolver> schemas;
    /// If set, it gets each record as it is read, and the pages only report progress. There is no limit, and
    /// no order across partitions. REQUIRES: `start` is `oldest`, and `order` is `written`. The offsets of
    /// `after` must be in the log.
    std::function<void(const ScanRecord&)> on_record;
    /// Like `on_record`, but the profile gets the records, and applies the conditions on their contents. It
    /// implies `read_committed`. Any start but `newest` is allowed. The last page follows its last result.
    std::shared_ptr<ScanProfile> profile;
    /// With `profile`: reads at most about this many records, the last of each partition in proportion. For
    /// large records, the sample is as much smaller as profile::sample_bytes requires.
    std::optional<std::int64_t> sample_records;
    bool read_committed = false;
    bool control = false;      ///< Includes transaction markers.
    bool mark_aborted = false; ///< Sets each record's transaction status (read_uncommitted only).
    base::Duration pace = std::chrono::milliseconds(50); ///< Minimum interval between pages.
    /// Each page must be acknowledged. Full pages then do not wait for `pace`.
    bool flow_control = false;
    /// The scan waits for the cluster without a time limit. A live scan always does.
    bool outlasts_outages = false;
    /// Overrides ClusterOptions::shares_connections, for live scans that would wait for each other's polls.
    bool needs_own_connections = false;

    ScanQuery() = default;
};

struct ScanRecord {
    /// The record's visibility under read_committed: visible, aborted, or past the last stable offset. Set
    /// only with `mark_aborted`.
    enum class TransactionStatus { settled, aborted, pending };

    std::int32_t partition = 0;
    std::int64_t offset = 0;
    std::int64_t timestamp_ms = -1;
    std::int64_t rank_ms = -1; ///< The sort key across partitions.
    bool log_append_time = false;
    std::optional<base::Buffer> key;   ///< nullopt is a null key. It does not keep the batch alive.
    std::optional<base::Buffer> value; ///< nullopt is a tombstone.
    std::vector<RecordHeader> headers;
    std::int32_t leader_epoch = -1;
    records::Codec codec = records::Codec::none;
    std::int64_t batch_offset = -1; ///< The batch's base offset.
    std::int32_t batch_count = 1;
    std::int64_t producer_id = -1;
    std::int16_t producer_epoch = -1;
    std::int32_t sequence = -1;
    bool transactional = false;
    TransactionStatus transaction_status = TransactionStatus::settled;
    std::string_view control; ///< "COMMIT" or "ABORT"; empty for a data record.
    std::int32_t size = 0;    ///< serialised size before compression

    ScanRecord() = default;
};

struct ScanPage {
    std::vector<ScanRecord> records;    ///< At most 500 or about 2 MiB, in ascending scan order.
    std::int64_t scanned = 0;           ///< Records read so far.
    std::int64_t matched = 0;           ///< So far; can exceed the records returned.
    std::int64_t total = 0;             ///< Known number of records to read; 0 for live scans.
    std::int64_t offsets_left = 0;      ///< With a profile: how much of `total` is still unread.
    std::int64_t offsets_unsampled = 0; ///< What `sample_records` has left out of `total`.
    std::int64_t bytes_read = 0;        ///< Bytes fetched so far, before decompression.
    std::int64_t bytes_per_offset = 0;  ///< The average so far, before decompression.
    bool finished = false;              ///< True on the last page.
    bool cancelled = false;
    std::optional<base::Error> failure; ///< Set only on the last page.
    std::vector<ScanCursor> next;       ///< Last page: the cursor, or empty at the end.
    std::vector<ScanCursor> ends;       ///< Last page: the end offsets at the scan's start.
    /// Since the last page: truncations, and records that were deleted before the scan could read them.
    std::vector<std::string> warnings;
    /// Last page, or any page of a live scan: why `where` could not match any record.
    std::optional<serde::FilterMismatch> mismatch;
    /// With `read_committed`: the offsets from the start of an open transaction on, which cannot be read yet.
    /// A live scan counts only those that it has waited for.
    std::int64_t blocked_offsets = 0;
    std::string waiting; ///< Why the scan is waiting for the cluster; empty while it reads.

    ScanPage() = default;
};

/// Whether a reader that outlasts outages should wait and try again.
bool is_outage(const ClusterClient::State& cluster, const base::Error& error);

/// A running scan. Releasing the pointer does not stop it; call cancel().
class Scan {
public:
    using OnPage = std::function<void(ScanPage)>;
    static constexpr int max_unacknowledged_pages = 8;

    /// Calls `on_page` at most once per `pace` (except for the last page) until a page is `finished`. It is
    /// never called from inside start() or cancel().
    static std::shared_ptr<Scan> start(const ClusterClient& client, ScanQuery query, OnPage on_page);

    /// Stops the scan. For newest and by-time scans, the records found so far are still delivered.
    void cancel();
    /// A paused scan fetches no records and delivers no pages.
    void pause(bool paused);
    /// With `flow_control`, allows one more page.
    void acknowledge_page();

    struct State;
    explicit Scan(std::shared_ptr<State> state) : state_(std::move(state)) {}

private:
    std::shared_ptr<State> state_;
};

} // namespace client
