// The decoding loop of a scan. It takes batches from the Fetcher's queues in short steps, so that responses
// are received and the next requests are sent in between.

#include "io/net/completion_token.h"
#include "kafka/client/scan/scan_profile.h"
#include "kafka/client/scan/scan_state.h"
#include "kafka/client/scan/schema_resolver.h"

#include <boost/asio/post.hpp>

#include <algorithm>
#include <fmt/format.h>
#include <tuple>

namespace client {
namespace {

constexpr std::size_t max_undelivered_pages = 4; // Decoding pauses above this backlog.
constexpr std::size_t turn_bytes = 512 << 10;    // Decoded before other work gets its turn.
/// The merge's decoded records, while the Fetcher buffers and after that.
constexpr std::size_t buffered_merge_bytes = 16 << 20, unbuffered_merge_bytes = 52 << 20;

std::size_t merge_budget(const Fetcher& fetcher) {
    return fetcher.is_buffering() ? buffered_merge_bytes : unbuffered_merge_bytes;
}

} // namespace

Awaitable<base::Result<bool>> Scan::State::read_ranges(ScanPositions positions, Fetcher::Plan plan,
                                                       std::optional<std::int64_t> max_bytes) {
    const auto self = shared_from_this();
    const auto is_read = [](const auto& entry) { return entry.second->position.done(); };
    fetcher->start(std::move(positions), std::move(plan));

    while (!stopping) {
        is_woken = false;
        if (max_bytes && appears_to_exceed(*max_bytes)) co_return false;
        if (const auto refusal = query.profile ? query.profile->failure() : std::nullopt) co_return *refusal;

        if (!paused && ready.size() <= max_undelivered_pages &&
            !(query.profile && query.profile->is_full())) {
            const auto has_decoded = co_await decode_queues();
            if (!has_decoded) co_return has_decoded.error();
            if (!*has_decoded && fetcher->failure()) co_return *fetcher->failure();
            is_woken = is_woken || *has_decoded;
        }

        // The final records are delivered with the last page, which follows immediately.
        if (stopping || (query.start != Start::live && std::ranges::all_of(fetcher->queues(), is_read)))
            break;
        fetcher->send_fetches();
        emit_page_if_due();

        if (is_woken)
            co_await boost::asio::post(cluster->context, boost::asio::use_awaitable);
        else
            co_await wake.async_wait(net::awaiting);
    }
    co_return true;
}

bool Scan::State::appears_to_exceed(std::int64_t max_bytes) const {
    // A profile cannot begin again, so it goes on as long as the estimate is not far off.
    if (profiled_bytes > 0) return profiled_bytes / 2 > max_bytes;
    return fetcher->bytes_per_offset() > max_bytes / std::max<std::int64_t>(1, total);
}

Awaitable<base::Result<>> Scan::State::finish_profile() {
    const auto self = shared_from_this();
    fetcher->drop_batches();
    query.profile->flush();

    while (!stopping && query.profile->is_flushing()) co_await wake.async_wait(net::awaiting);
    if (const auto refusal = query.profile->failure()) co_return *refusal;
    co_return base::Result<>();
}

Awaitable<base::Result<bool>> Scan::State::decode_queues() {
    std::vector<ScanRecord> live;
    base::Result<std::size_t> step = 0;
    std::size_t decoded_bytes = 0;

    for (merge_ready(); step && decoded_bytes < turn_bytes && !stopping; merge_ready()) {
        PartitionQueue* const queue = next_queue();
        if (!queue) break;
        step = co_await decode(*queue, live);
        if (step) decoded_bytes += *step + 1;
    }

    if (!std::ranges::is_sorted(live, ranks_before)) std::ranges::stable_sort(live, ranks_before);
    for (ScanRecord& record : live)
        if (!cancelled) add_ready(std::move(record));

    if (!step) co_return step.error();
    co_return decoded_bytes > 0;
}

/// Prefers the partition that blocks the merge, and otherwise takes turns.
///
/// The merge needs the current batch of every partition, and those may not fit in memory together. From then
/// on, each partition keeps only its share of a batch, decoded, and fetches the batch again for the rest.
PartitionQueue* Scan::State::next_queue() {
    const Fetcher::Queues& queues = fetcher->queues();
    if (const auto blocking = merge ? merge->blocking_partition() : std::nullopt) {
        PartitionQueue& queue = *queues.at(*blocking);
        if (!queue.fetched.empty()) return &queue;

        if (fetcher->is_starved(queue)) fetcher->stop_buffering();
        if (fetcher->is_buffering() && merge->bytes() >= buffered_merge_bytes) return nullptr;
    }

    const std::size_t ahead_bytes = decode_ahead_bytes();
    auto at = queues.upper_bound(last_decoded_partition);
    for (std::size_t i = 0; i < queues.size(); ++i, ++at) {
        if (at == queues.end()) at = queues.begin();
        PartitionQueue& queue = *at->second;
        if (queue.fetched.empty()) continue;

        if (!merge || merge->bytes_of(at->first) < ahead_bytes) {
            last_decoded_partition = at->first;
            return &queue;
        }
        if (!fetcher->is_buffering()) queue.rewind();
    }
    return nullptr;
}

std::size_t Scan::State::decode_ahead_bytes() const {
    if (fetcher->is_buffering()) return scan_limits().step_bytes / 2;
    return unbuffered_merge_bytes * 3 / 4 / fetcher->queues().size();
}

bool Scan::State::is_short_of_records(std::int32_t partition) const {
    if (merge->awaits(partition)) return true;
    return merge->bytes() < merge_budget(*fetcher) / 8 * 7 &&
           merge->bytes_of(partition) <= decode_ahead_bytes() / 3;
}

BatchScanLimits Scan::State::scan_limits() const {
    constexpr std::size_t min_share = 8 << 10;
    const std::size_t partitions = std::max<std::size_t>(1, fetcher->queues().size());

    BatchScanLimits limits;
    limits.shares_blocks = !top_records && !filtered();
    limits.max_open_bytes /= partitions;
    if (merge) {
        limits.max_found_bytes =
            std::clamp(buffered_merge_bytes / partitions, min_share, limits.max_found_bytes);
    }
    limits.step_bytes = std::min(limits.step_bytes, limits.max_found_bytes / 2);
    return limits;
}

Awaitable<base::Result<std::size_t>> Scan::State::decode(PartitionQueue& queue,
                                                         std::vector<ScanRecord>& live) {
    ScanPosition& position = queue.position;
    FetchedBatches& fetched = queue.fetched.front();
    if (fetched.new_position) move_position(position, *fetched.new_position);

    const ScanPosition start = position;
    const FetchedBatches::Cursor start_cursor = fetched.cursor;
    const auto undo = [&] {
        position = start;
        fetched.cursor = start_cursor;
        latest_offsets.records_found = 0;
    };

    if (query.schemas) query.schemas->expire_failures(std::chrono::steady_clock::now());
    auto scan = scan_batches(fetched, filter, position, scan_limits());
    while (scan && scan->needs_schemas) {
        undo();
        query.schemas->resolve([weak = weak_from_this()] {
            if (const auto self = weak.lock()) self->wake_reader();
        });

        while (!stopping && query.schemas->is_busy()) co_await wake.async_wait(net::awaiting);
        if (stopping) co_return 0;
        scan = scan_batches(fetched, filter, position, scan_limits());
    }
    if (!scan) co_return scan.error();
    const std::size_t decoded_bytes = scan->decoded_bytes;

    // With large records in many partitions, the merge cannot hold the next record of each. It then learns
    // only the rank, and the record is decoded again when its turn comes.
    const bool is_early = merge && !scan->found.empty() && scan->found.front().rank_ms > start.reached_ms;
    if (is_early && merge->bytes() >= merge_budget(*fetcher)) {
        undo();
        position.reached_ms = scan->found.front().rank_ms;
        merge->add({}, position);
        if (!fetcher->is_buffering()) queue.rewind();
        co_return decoded_bytes;
    }

    if (fetched.is_last) position.end = std::min(position.end, position.next);
    if (position.done())
        queue.fetched.clear();
    else if (scan->is_complete)
        queue.fetched.pop_front();

    const auto noted =
        note_omissions(*scan, position.partition, start.next, position.done() ? start.end : position.next);
    if (!noted) co_return noted.error();
    collect_records(position, std::move(*scan), live);
    co_return decoded_bytes;
}

void Scan::State::move_position(ScanPosition& position, const LogPosition& to) {
    if (to.offset != position.next) {
        const LogPosition from{position.partition, position.next, position.leader_epoch};
        warnings.push_back(describe_position_change(query.topic, from, to.offset));
        position.aborted_producers.clear();
    }

    position.next = to.offset;
    position.leader_epoch = to.leader_epoch;
}

base::Result<> Scan::State::note_omissions(const BatchScan& scan, std::int32_t partition, std::int64_t from,
                                           std::int64_t to) {
    if (latest_offsets.has_overflowed()) {
        return base::Error(base::ErrorCategory::invalid_argument,
                           fmt::format("There are more than {} keys, which is too many to find the latest "
                                       "record of each. Select fewer partitions, or one key",
                                       latest_offsets.key_count()));
    }

    const std::int64_t found = std::exchange(latest_offsets.records_found, 0);
    if (found < latest_offsets.count_between(partition, from, std::max(from, to)) &&
        !std::exchange(has_warned_of_compaction, true)) {
        warnings.emplace_back(
            "Keys are missing, because compaction removed their records during the scan. Read again.");
    }

    if (!query.schemas || scan.undecodable == 0) return {};
    SchemaResolver& schemas = *query.schemas;
    if (query.where && schemas.is_unavailable()) {
        return base::Error(kafka::ErrorCode::resource_not_found,
                           "The filter needs the schema registry. " + scan.undecodable_reason);
    }

    if (schemas.undecodable == 0) schemas.undecodable_reason = scan.undecodable_reason;
    schemas.undecodable += scan.undecodable;
    return {};
}

/// Whether the previous by-time page included this record. Breaks ties within one millisecond.
bool Scan::State::was_on_previous_page(const ScanRecord& record) const {
    const ScanCursor& place = query.after.front();
    const auto at = std::tie(record.rank_ms, record.partition, record.offset);
    const auto last = std::tie(place.time_ms, place.partition, place.offset);
    return query.start == Start::newest ? at >= last : at <= last;
}

void Scan::State::collect_records(ScanPosition& position, BatchScan scan, std::vector<ScanRecord>& live) {
    scanned += scan.scanned;

    if (!scan.chunk.records.empty()) {
        const std::size_t overhead = static_cast<std::size_t>(scan.scanned) * sizeof(ScanRecord);
        profiled_bytes += static_cast<std::int64_t>(std::max(scan.decoded_bytes, overhead + 1) - overhead);
        query.profile->add(std::move(scan.chunk), scan.decoded_bytes);
    }

    if (merge) return merge->add(std::move(scan.found), position);
    matched += scan.matched;
    if (query.on_record) {
        std::ranges::for_each(scan.found, std::ref(query.on_record));
        return;
    }

    if (!top_records) {
        std::move(scan.found.begin(), scan.found.end(), std::back_inserter(live));
        return;
    }

    if (filter.by_time && !query.after.empty())
        std::erase_if(scan.found, [this](const ScanRecord& record) { return was_on_previous_page(record); });
    top_records->add(std::move(scan.found));
    for (Range& range : ranges)
        if (range.partition == position.partition) range.first_ms = position.first_ms;

    // Narrow the filter, so that records that cannot qualify are not copied.
    if (const auto bound = top_records->bound(); bound && filter.by_time)
        (query.start == Start::newest ? filter.from_ms : filter.to_ms) = *bound;
}

void Scan::State::wake_reader() {
    is_woken = true;
    wake.cancel();
}

void Scan::State::stop_reading() {
    stopping = true;
    wake_reader();
    tick_timer.cancel();
    fetcher->stop();
    if (query.profile) query.profile->listen(nullptr);
}

} // namespace client
