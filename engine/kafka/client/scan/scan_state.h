#pragma once
// The implementation of Scan: offset selection (scan_range.cpp), decoding (scan_reading.cpp) and page
// delivery (scan.cpp). Private to engine/kafka/client. One thread.

#include "kafka/client/scan/fetcher.h"
#include "kafka/client/scan/latest_offsets.h"
#include "kafka/client/scan/scan_order.h"
#include "serde/filter.h"

namespace client {

using ScanPositions = std::vector<ScanPosition>;

struct Scan::State : std::enable_shared_from_this<Scan::State> {
    using Start = ScanQuery::Start;
    using Order = ScanQuery::Order;
    /// A partition's offset range. A backward scan has read [read_from, end).
    struct Range {
        std::int32_t partition = 0;
        std::int64_t first = 0, end = 0;
        std::int64_t read_from = 0;
        std::int64_t first_ms = max_time_ms;    // Sort key of the record at read_from.
        std::int64_t max_rank_ms = max_time_ms; // The lowest sort key in [read_from, end).
        std::int64_t at_start_time = -1;        // With Start::time: the first offset, if there is one.
        std::int64_t after_until_time = -1;     // For a sample: the first offset after `until_ms`, if any.
        std::int64_t newest_at = -1, newest_ms = -1; // The highest timestamp's offset and value, if known.
        std::int32_t leader_epoch = -1;              // In which `end` was read.
        bool is_look_back_limited = false;
        bool done() const { return read_from <= first; }
    };

    State(std::shared_ptr<ClusterClient::State> c, ScanQuery q, OnPage p);

    // ---- offset selection
    Awaitable<base::Result<>> read_all();
    Awaitable<base::Result<>> find_ranges();
    /// Looks up all the offsets that the query needs, in one round trip.
    Awaitable<base::Result<>> list_ranges(Topic topic, bool refreshes);
    /// The first pass of `latest_per_key`.
    Awaitable<base::Result<>> read_keys();
    /// Warns of keys that have records only between the ends of the ranges and `log_ends`.
    Awaitable<base::Result<>> check_later_keys(const std::vector<PartitionOffset>& log_ends);
    Awaitable<base::Result<>> read_forward();
    /// Narrows the positions to a sample, and reads that.
    Awaitable<base::Result<>> read_sample(ScanPositions positions);
    /// Waits for the profile's last result.
    Awaitable<base::Result<>> finish_profile();
    Awaitable<bool> add_partition_when_online(std::int32_t partition);
    void add_new_partitions(const Topic& topic);
    Awaitable<base::Result<>> read_backward();
    /// Fills `top_records` with the newest records of the ranges.
    Awaitable<base::Result<>> read_newest(std::int64_t limit, std::int64_t max_bytes);
    /// Reads the ranges from their `read_from` to `log_ends`, in order.
    Awaitable<base::Result<>> stream_newest(std::vector<std::int64_t> log_ends);
    /// Returns the offset that each partition must be read back to, so that no newer record is missed.
    Awaitable<base::Result<std::vector<std::int64_t>>> required_start_offsets(std::int64_t depth);
    void limit_look_back(std::vector<std::int64_t>& from);
    bool has_older_records() const;
    bool is_unordered() const { return query.on_record || query.profile; }
    ScanPosition forward_position(const Range& range) const;
    ScanPosition backward_position(Range& range, std::int64_t from) const;
    bool filtered() const {
        return query.contains || query.key || query.key_search || query.where || query.until_ms ||
               query.latest_per_key;
    }

    // ---- decoding
    /// Returns when all ranges are read or the limit is reached. Gives up and returns false as soon as the
    /// ranges appear to hold more than `max_bytes`.
    Awaitable<base::Result<bool>> read_ranges(ScanPositions positions, Fetcher::Plan plan = {},
                                              std::optional<std::int64_t> max_bytes = {});
    bool appears_to_exceed(std::int64_t max_bytes) const;
    /// Decodes for a short time. Returns whether there was anything to decode.
    Awaitable<base::Result<bool>> decode_queues();
    PartitionQueue* next_queue();
    /// The memory up to which a partition is decoded before the merge needs it.
    std::size_t decode_ahead_bytes() const;
    bool is_short_of_records(std::int32_t partition) const;
    /// Decodes one step of the queue's first batches, and returns the bytes that it has decoded.
    Awaitable<base::Result<std::size_t>> decode(PartitionQueue& queue, std::vector<ScanRecord>& live);
    void move_position(ScanPosition& position, const LogPosition& to);
    BatchScanLimits scan_limits() const;
    /// Counts what the step could not decode or find. `from` and `to` are its offsets.
    base::Result<> note_omissions(const BatchScan& scan, std::int32_t partition, std::int64_t from,
                                  std::int64_t to);
    void collect_records(ScanPosition& position, BatchScan scan, std::vector<ScanRecord>& live);
    bool was_on_previous_page(const ScanRecord& record) const;
    void wake_reader();
    /// Ends read_ranges() and the fetches.
    void stop_reading();

    // ---- page delivery
    void merge_ready();
    void add_ready(ScanRecord&& record);
    void finish(const base::Result<>& result);
    void emit_top_records();
    std::vector<ScanCursor> cursor_after(const std::vector<ScanRecord>& records) const;
    std::int64_t unread_offsets() const;
    /// Delivers a page if one is due.
    void emit_page_if_due();
    void schedule_page(base::Instant at);
    /// Reports what the scan waits for, and repeats itself until reading ends.
    void tick();
    std::string waiting_reason() const;

    std::shared_ptr<ClusterClient::State> cluster;
    ScanQuery query;
    const bool scans_all_partitions =
        query.partitions.empty(); // Captured before find_ranges() fills the list.
    OnPage on_page;
    ScanFilter filter;
    serde::FilterEvidence evidence;
    LatestOffsets latest_offsets{query.max_key_bytes};
    boost::asio::steady_timer page_timer, tick_timer;
    boost::asio::steady_timer wake; // Never expires; see wake_reader().
    bool is_woken = false;
    std::vector<Range> ranges;
    std::vector<std::int32_t> offline; // Skipped partitions, reported in the last page.
    std::shared_ptr<Fetcher> fetcher;
    std::int32_t last_decoded_partition = -1;

    std::optional<Merge> merge;                // For forward scans.
    std::optional<TopRecords> top_records;     // For backward and by-time scans.
    std::deque<std::vector<ScanRecord>> ready; // The records of the next pages. Only the last may grow.
    std::size_t last_ready_bytes = 0;
    std::int64_t merged_bytes = 0;
    int unacknowledged_pages = 0;
    std::vector<std::string> warnings; // For the next page.
    bool has_warned_of_compaction = false;
    std::int64_t profiled_bytes = 0;
    std::vector<ScanCursor> next, ends;
    std::int64_t scanned = 0, matched = 0, total = 0, shown_scanned = 0, blocked_offsets = 0, unsampled = 0;
    std::string waiting;
    bool has_news = false; // A page is due even without records.
    bool stopping = false, paused = false, read_to_end = false, is_finished = false, cancelled = false;
    std::optional<base::Error> failure;
    const base::Instant started_at = std::chrono::steady_clock::now();
    const std::int64_t started_ms = cluster->clock.wall_ms();
    std::optional<int> lookup_ticks = 0; // How long the first offsets have taken, until they are known.
    base::Instant last_page_at{};
};

} // namespace client
