// Selects the offsets that a scan reads: forwards until the limit, or backwards until the newest records are
// certain.

#include "kafka/client/concurrently.h"
#include "kafka/client/position_check.h"
#include "kafka/client/scan/fetch_error.h"
#include "kafka/client/scan/scan_state.h"
#include "kafka/client/scan/schema_resolver.h"
#include "profile/profile.h"

#include <algorithm>
#include <boost/asio/co_spawn.hpp>
#include <cmath>
#include <fmt/format.h>

namespace client {
namespace {

constexpr std::int64_t search_depth = 10'000; // Initial depth per partition for filtered scans.
/// Reading this much more than a backward scan needs is cheaper than another round trip.
constexpr std::int64_t spare_offsets = 3000, spare_bytes = 16 << 20;
/// More of the newest records than this are not held in memory, but counted first and then read again.
constexpr std::int64_t max_held_records = 50'000, max_held_bytes = 16 << 20;
constexpr std::int64_t max_look_back_bytes = 512 << 20;

/// The result of one ListOffsets query.
struct OffsetLookup {
    std::map<std::int32_t, PartitionOffset> found;
    std::optional<base::Error> error;
};

/// Asks for the partitions of `query`. If `skips_offline`, those without a leader are left out.
Awaitable<void> look_up(ClusterClient::State& cluster, const ScanQuery& query, std::int64_t timestamp,
                        bool read_committed, bool skips_offline, OffsetLookup& result) {
    std::vector<std::int32_t> offline;
    auto* const skipped = skips_offline ? &offline : nullptr;
    const auto listed =
        co_await cluster.list_offsets(query.topic, query.partitions, timestamp, read_committed, skipped);

    if (!listed) result.error = listed.error();
    if (!listed) co_return;
    for (const PartitionOffset& offset : *listed) result.found[offset.partition] = offset;
}

Awaitable<void> refresh_topic(ClusterClient::State& cluster, std::string topic) {
    const std::vector<std::string> names(1, topic);
    (void)co_await cluster.refresh_metadata(names);
}

template <class Places>
auto find_by_partition(Places& places, std::int32_t partition) {
    return std::find_if(places.begin(), places.end(),
                        [&](const auto& place) { return place.partition == partition; });
}

/// Returns 0 if the partition has no cursor.
std::int64_t highest_offset(const std::vector<ScanCursor>& cursors, std::int32_t partition) {
    std::int64_t offset = 0;
    for (const ScanCursor& cursor : cursors)
        if (cursor.partition == partition) offset = std::max(offset, cursor.offset);
    return offset;
}

/// Moves the cursors of `query.after` that the logs no longer contain, and adds a warning for each.
Awaitable<base::Result<>> check_cursors(std::shared_ptr<ClusterClient::State> cluster,
                                        const std::vector<Scan::State::Range>& ranges, ScanQuery& query,
                                        std::vector<std::string>& warnings) {
    std::vector<LogPosition> doubtful;
    for (const Scan::State::Range& range : ranges) {
        const auto cursor = find_by_partition(query.after, range.partition);
        if (cursor == query.after.end()) continue;
        if (cursor->offset < 0) cursor->offset = range.first;
        if (cursor->leader_epoch < 0) cursor->leader_epoch = range.leader_epoch;

        // The user's start offset may be beyond the end of a short partition, which is no truncation.
        const bool is_at_start =
            query.start == ScanQuery::Start::offset && cursor->offset == query.start_value;
        if (is_at_start && cursor->offset >= range.first) {
            cursor->leader_epoch = range.leader_epoch;
            continue;
        }

        const bool is_in_range = cursor->offset >= range.first && cursor->offset <= range.end;
        if (!is_in_range || cursor->leader_epoch != range.leader_epoch)
            doubtful.push_back({cursor->partition, cursor->offset, cursor->leader_epoch});
    }

    const auto checks = co_await check_positions(cluster, query.topic, doubtful);
    if (!checks) co_return checks.error();

    for (const LogPosition& position : doubtful) {
        const PositionCheck& check = checks->at(position.partition);
        ScanCursor& cursor = *find_by_partition(query.after, position.partition);
        cursor.offset = check.resume_offset(position.offset);
        cursor.leader_epoch = check.leader_epoch;
        if (cursor.offset != position.offset)
            warnings.push_back(describe_position_change(query.topic, position, cursor.offset));
    }
    co_return base::Result<>();
}

/// Keeps the same part of each partition, so that their proportions stay true. That part ends at the end
/// time, or later if there is room. Returns the number of offsets that remain, at most about `records`.
std::int64_t narrow_to_sample(ScanPositions& positions, const std::vector<Scan::State::Range>& ranges,
                              std::int64_t records) {
    const auto end_of_period = [&](std::size_t i) {
        const std::int64_t offset = ranges[i].after_until_time;
        return std::max(positions[i].next,
                        offset < 0 ? positions[i].end : std::min(offset, positions[i].end));
    };

    double in_period = 0;
    for (std::size_t i = 0; i < positions.size(); ++i)
        in_period += static_cast<double>(end_of_period(i) - positions[i].next);
    const double part = std::min(1.0, static_cast<double>(records) / std::max(1.0, in_period));
    const auto spare = static_cast<std::int64_t>(std::max(0.0, static_cast<double>(records) - in_period));

    std::int64_t later = 0, kept = 0;
    for (std::size_t i = 0; i < positions.size(); ++i)
        later += std::max<std::int64_t>(0, positions[i].end - end_of_period(i));

    for (std::size_t i = 0; i < positions.size(); ++i) {
        ScanPosition& position = positions[i];
        const std::int64_t end = end_of_period(i);
        if (part < 1)
            position.next = end - std::llround(std::ceil(static_cast<double>(end - position.next) * part));
        if (later > spare) position.end = std::min(position.end, end + spare / std::ssize(positions));
        kept += std::max<std::int64_t>(0, position.end - position.next);
    }
    return kept;
}

} // namespace

Awaitable<base::Result<>> Scan::State::read_all() {
    const auto self = shared_from_this();

    Retry retry = cluster->retry();
    auto found = co_await find_ranges();
    while (!found && !stopping && query.outlasts_outages && is_outage(*cluster, found.error())) {
        co_await retry.pause();
        found = co_await find_ranges();
    }
    if (!found || stopping) co_return found;
    lookup_ticks.reset();

    if (query.latest_per_key && query.start != Start::live) {
        const auto indexed = co_await read_keys();
        if (!indexed || stopping) co_return indexed;
    }

    if (query.start == Start::newest) co_return co_await read_backward();
    const auto read = co_await read_forward();
    if (!query.profile) co_return read;

    const auto profiled = co_await finish_profile();
    co_return read ? profiled : read;
}

Awaitable<base::Result<>> Scan::State::find_ranges() {
    const auto self = shared_from_this();

    const std::vector<std::string> names(1, query.topic);

    // Another client may have added partitions or recreated the topic since it was cached. That is rare, so
    // it is checked while the offsets are looked up.
    for (bool refreshes = cluster->topics.contains(query.topic) && !cluster->has_recent_topics(names);;
         refreshes = false) {
        const auto topic = co_await cluster->topic(query.topic);
        if (!topic) co_return topic.error();
        const auto listed = co_await list_ranges(*topic, refreshes);

        const auto current = cluster->topics.find(query.topic);
        const bool has_changed = current == cluster->topics.end() || current->second.id != topic->id ||
                                 current->second.partitions.size() != topic->partitions.size();
        if (refreshes && has_changed && (listed || !is_outage(*cluster, listed.error()))) continue;

        if (!query.topic_id.is_zero() && query.topic_id != topic->id) co_return topic_recreated_error();
        if (!listed) co_return listed;
        const bool keeps_id = current != cluster->topics.end() && current->second.id == topic->id;
        fetcher->set_topic(keeps_id ? current->second : *topic);
        break;
    }

    query.partitions.clear();
    for (const Range& range : ranges) query.partitions.push_back(range.partition);

    const bool continues_cursors = query.start != Start::newest && !filter.by_time && !query.on_record;
    if (!continues_cursors) co_return base::Result<>();
    co_return co_await check_cursors(cluster, ranges, query, warnings);
}

Awaitable<base::Result<>> Scan::State::list_ranges(Topic topic, bool refreshes) {
    const auto self = shared_from_this();
    if (scans_all_partitions) {
        query.partitions.clear();
        for (const Partition& partition : topic.partitions) query.partitions.push_back(partition.index);
    }
    fetcher->connect(topic, query.partitions);

    const bool is_live = query.start == Start::live, committed = query.read_committed;
    const bool skips = scans_all_partitions && (is_live || !query.outlasts_outages);
    const std::int64_t start_time = std::max<std::int64_t>(0, query.start_value);
    OffsetLookup written, last, first, newest, by_time, later;

    // In this order, a record that is written between the first two requests does not look like a
    // transaction.
    std::vector<Awaitable<void>> lookups;
    if (committed && !is_live) lookups.push_back(look_up(*cluster, query, latest, false, skips, written));
    lookups.push_back(look_up(*cluster, query, latest, committed, skips, last));
    lookups.push_back(look_up(*cluster, query, earliest, false, skips, first));
    if (query.start == Start::time)
        lookups.push_back(look_up(*cluster, query, start_time, committed, skips, by_time));
    if (query.sample_records && query.until_ms && !is_live) {
        const std::int64_t time = std::clamp<std::int64_t>(*query.until_ms, -1, max_time_ms - 1) + 1;
        lookups.push_back(look_up(*cluster, query, time, committed, skips, later));
    }
    // Records after the highest timestamp were written later than it. If the broker does not support this
    // lookup, only the timestamps that are read determine the order.
    if (query.start == Start::newest && !filter.by_time)
        lookups.push_back(look_up(*cluster, query, max_timestamp, false, skips, newest));
    if (refreshes) lookups.push_back(refresh_topic(*cluster, query.topic));

    const std::int64_t now = cluster->clock.wall_ms();
    co_await run_concurrently(std::move(lookups));
    for (const OffsetLookup* lookup : {&last, &first, &by_time})
        if (lookup->error) co_return *lookup->error;

    ranges.clear();
    ends.clear();
    offline.clear();
    blocked_offsets = 0;
    for (const std::int32_t partition : query.partitions) {
        if (!last.found.contains(partition) || !first.found.contains(partition) ||
            (query.start == Start::time && !by_time.found.contains(partition))) {
            offline.push_back(partition);
            continue;
        }

        Range& range = ranges.emplace_back();
        range.partition = partition;
        range.first = std::max<std::int64_t>(0, first.found[partition].offset);
        range.end = std::max(range.first, last.found[partition].offset);
        range.leader_epoch = last.found[partition].leader_epoch;
        range.at_start_time = by_time.found[partition].offset;
        if (later.found.contains(partition)) range.after_until_time = later.found[partition].offset;
        range.newest_at = newest.found[partition].offset;
        range.newest_ms = newest.found[partition].timestamp;
        blocked_offsets +=
            std::clamp<std::int64_t>(written.found[partition].offset - range.end, 0, INT32_MAX);

        ScanCursor& end = ends.emplace_back();
        end.partition = partition;
        end.offset = range.end;
        end.time_ms = now;
        end.leader_epoch = range.leader_epoch;

        if (!query.before.empty() && !is_live)
            range.end = std::clamp(highest_offset(query.before, partition), range.first, range.end);
    }
    co_return base::Result<>();
}

Awaitable<base::Result<>> Scan::State::read_keys() {
    const auto self = shared_from_this();
    ScanPositions positions;
    for (const Range& range : ranges) {
        ScanPosition& position = positions.emplace_back();
        position.partition = range.partition;
        position.next = range.first;
        position.end = range.end;
        position.leader_epoch = range.leader_epoch;
        total += range.end - range.first;
    }

    filter.latest_offsets = &latest_offsets;
    const auto done = co_await read_ranges(std::move(positions));
    if (!done) co_return done.error();
    if (stopping) co_return base::Result<>();

    if (latest_offsets.records_without_key > 0) {
        warnings.push_back(
            fmt::format("Records without a key are left out: {}.", latest_offsets.records_without_key));
    }

    // A log without gaps has not been compacted.
    if (scanned < total) {
        const auto stable = co_await cluster->list_offsets(query.topic, query.partitions, latest, true);
        if (!stable) co_return stable.error();
        const auto checked = co_await check_later_keys(*stable);
        if (!checked || stopping) co_return checked;
    }

    latest_offsets.finish();
    scanned = total = 0;
    co_return base::Result<>();
}

Awaitable<base::Result<>> Scan::State::check_later_keys(const std::vector<PartitionOffset>& log_ends) {
    const auto self = shared_from_this();
    ScanPositions positions;
    for (const PartitionOffset& log_end : log_ends) {
        const auto range = std::ranges::find(ranges, log_end.partition, &Range::partition);
        if (range == ranges.end() || log_end.offset <= range->end) continue;

        ScanPosition& position = positions.emplace_back();
        position.partition = log_end.partition;
        position.next = range->end;
        position.end = log_end.offset;
        position.leader_epoch = log_end.leader_epoch;
        total += position.end - position.next;
    }
    if (positions.empty()) co_return base::Result<>();

    latest_offsets.freeze();
    const auto done = co_await read_ranges(std::move(positions));
    if (!done) co_return done.error();

    if (latest_offsets.has_later_keys()) {
        warnings.emplace_back("Some keys that were written after reading began are left out. They are new, "
                              "or compaction has removed their earlier records.");
    }
    co_return base::Result<>();
}

// ---- forward scans

ScanPosition Scan::State::forward_position(const Range& range) const {
    ScanPosition position;
    position.partition = range.partition;
    position.leader_epoch = range.leader_epoch;
    position.end = query.start == Start::live ? max_time_ms : range.end;

    position.next = range.first;
    // A partition that is missing from the cursor is new and is read from its start.
    if (query.start == Start::live && query.after.empty()) position.next = range.end;
    if (query.start == Start::offset) position.next = std::max(range.first, query.start_value);
    if (query.start == Start::time)
        position.next = range.at_start_time < 0 ? range.end : std::max(range.first, range.at_start_time);

    const bool goes_on = merge || query.on_record || query.start == Start::live;
    if (const auto after = find_by_partition(query.after, range.partition);
        goes_on && after != query.after.end()) {
        position.next = after->offset;
        position.reached_ms = after->time_ms;
        position.leader_epoch = after->leader_epoch;
    }
    return position;
}

Awaitable<base::Result<>> Scan::State::read_forward() {
    const auto self = shared_from_this();
    // Later offsets may have earlier timestamps.
    if (query.start == Start::time) filter.from_ms = query.start_value;

    if (filter.by_time) {
        top_records.emplace(TopRecords::End::first, static_cast<std::size_t>(query.limit), 0,
                            query.max_bytes);
    } else if (query.start != Start::live && !is_unordered())
        merge.emplace();

    Fetcher::Plan plan;
    if (merge) plan.is_awaited = std::bind_front(&State::is_short_of_records, this);
    if (merge && !filtered()) plan.wanted_offsets = query.limit;

    ScanPositions positions;
    for (const Range& range : ranges) {
        positions.push_back(forward_position(range));
        const ScanPosition& position = positions.back();
        if (merge) merge->begin(position);
        if (query.start != Start::live) total += std::max<std::int64_t>(0, position.end - position.next);
    }
    if (query.start == Start::live) {
        for (const std::int32_t partition : offline) {
            boost::asio::co_spawn(cluster->context, add_partition_when_online(partition),
                                  [self](const std::exception_ptr&, bool) {});
        }
    }

    if (query.sample_records && query.start != Start::live && !query.latest_per_key)
        co_return co_await read_sample(std::move(positions));

    const auto done = co_await read_ranges(std::move(positions), std::move(plan));
    if (!done) co_return done.error();
    co_return base::Result<>();
}

Awaitable<base::Result<>> Scan::State::read_sample(ScanPositions positions) {
    const auto self = shared_from_this();
    const std::int64_t all_offsets = total;
    const std::int64_t max_bytes =
        profile::sample_bytes * std::max<std::int64_t>(1, *query.sample_records / profile::sample_records);

    for (std::int64_t records = *query.sample_records;;) {
        ScanPositions sample = positions;
        total = narrow_to_sample(sample, ranges, records);
        unsampled = all_offsets - total;

        // One record of each partition is read whatever its size.
        const auto limit = total > std::ssize(sample) ? std::optional(max_bytes) : std::nullopt;
        const auto is_read = co_await read_ranges(std::move(sample), {}, limit);
        if (!is_read) co_return is_read.error();
        if (*is_read || profiled_bytes > 0) co_return base::Result<>();
        records = std::min(records / 2, max_bytes / (fetcher->bytes_per_offset() + 1));
    }
}

void Scan::State::add_new_partitions(const Topic& topic) {
    if (query.start != Start::live || !scans_all_partitions) return;

    for (std::size_t index = ranges.size() + offline.size(); index < topic.partitions.size(); ++index) {
        ranges.push_back({.partition = static_cast<std::int32_t>(index),
                          .leader_epoch = topic.partitions[index].leader_epoch});
        fetcher->add(forward_position(ranges.back()));
    }
}

/// Adds an offline partition to a live scan once it has a leader, starting at the scan's start time.
Awaitable<bool> Scan::State::add_partition_when_online(std::int32_t partition) {
    const auto self = shared_from_this();
    const std::vector<std::int32_t> one(1, partition);
    Retry retrying = cluster->retry();

    while (!stopping && !cluster->closed) {
        co_await retrying.pause();
        const auto end = co_await cluster->list_offsets(query.topic, one, latest, query.read_committed);
        if (!end) continue;
        const auto since_offsets =
            co_await cluster->list_offsets(query.topic, one, started_ms, query.read_committed);
        if (!since_offsets || stopping) continue;

        const std::int64_t from = since_offsets->front().offset < 0
                                      ? end->front().offset
                                      : std::min(since_offsets->front().offset, end->front().offset);
        std::erase(offline, partition);
        ranges.push_back(
            {.partition = partition, .first = 0, .end = from, .leader_epoch = end->front().leader_epoch});
        fetcher->add(forward_position(ranges.back()));
        wake_reader();
        co_return true;
    }

    co_return false;
}

// ---- backward scans

ScanPosition Scan::State::backward_position(Range& range, std::int64_t from) const {
    ScanPosition position;
    position.partition = range.partition;
    position.next = std::max(range.first, from);
    position.leader_epoch = range.leader_epoch;
    position.end = range.read_from;

    if (range.newest_at >= 0 && range.newest_at < position.next) position.reached_ms = range.newest_ms;
    if (range.newest_at >= 0) {
        position.newest_at = range.newest_at;
        position.newest_ms = range.newest_ms;
        position.now_ms = started_ms;
    }

    // Earlier records must not rank after those that have been read, or a page could have a gap.
    position.max_rank_ms = range.max_rank_ms = std::min(range.max_rank_ms, range.first_ms);
    range.read_from = position.next;
    range.first_ms = max_time_ms;
    return position;
}

bool Scan::State::has_older_records() const {
    const auto is_unread = [](const Range& range) { return !range.done(); };
    return top_records->has_dropped() ||
           (query.start == Start::newest && std::ranges::any_of(ranges, is_unread));
}

Awaitable<base::Result<>> Scan::State::read_backward() {
    const auto self = shared_from_this();
    std::vector<std::int64_t> log_ends;
    std::int64_t offsets = 0;
    for (Range& range : ranges) {
        const auto after = find_by_partition(query.after, range.partition);
        if (!filter.by_time && after != query.after.end())
            range.end = std::clamp(after->offset, range.first, range.end);
        range.read_from = range.first;
        log_ends.push_back(range.end);
        offsets += std::min<std::int64_t>(range.end - range.first, INT64_MAX >> 24);
    }

    if (filter.by_time || query.max_bytes < INT64_MAX)
        co_return co_await read_newest(query.limit, query.max_bytes);
    if (query.limit > max_held_records && offsets <= query.limit) co_return co_await stream_newest(log_ends);

    // A result that is too large to hold is walked in parts, only to find where it starts.
    for (std::int64_t missing = query.limit;;) {
        const auto done = co_await read_newest(std::min(missing, max_held_records), max_held_bytes);
        if (!done || stopping) co_return done;

        const auto found = static_cast<std::int64_t>(top_records->size());
        const bool is_complete = found == missing || !has_older_records();
        if (is_complete && missing == query.limit) co_return done;

        for (const ScanCursor& start : cursor_after(top_records->take())) {
            Range& range = *find_by_partition(ranges, start.partition);
            range.read_from = range.end = start.offset;
        }
        missing -= found;
        if (is_complete) co_return co_await stream_newest(log_ends);
    }
}

Awaitable<base::Result<>> Scan::State::stream_newest(std::vector<std::int64_t> log_ends) {
    for (std::size_t i = 0; i < ranges.size(); ++i) {
        ranges[i].first = ranges[i].read_from;
        ranges[i].end = log_ends[i];
    }

    top_records.reset();
    scanned = matched = total = 0;
    if (query.schemas) query.schemas->undecodable = 0;
    query.start = Start::oldest;
    query.after.clear();
    return read_forward();
}

Awaitable<base::Result<>> Scan::State::read_newest(std::int64_t limit, std::int64_t max_bytes) {
    const auto self = shared_from_this();
    limit = std::min<std::int64_t>(limit, INT32_MAX);

    // Reserve a share per partition, or one that recently received old timestamps would not appear at all.
    const std::int64_t count = std::max<std::int64_t>(1, std::ssize(ranges));
    const std::int64_t min_share = 2 * limit >= 3 * count ? 1 : 0; // If the page has room for it.
    const std::int64_t share = filter.by_time ? 0 : std::max(min_share, limit / (2 * count));
    const std::int64_t scanned_before = scanned, matched_before = matched, total_before = total;

    std::int64_t depth = std::min(limit, std::max(2 * limit, spare_offsets) / count + 1);
    if (filtered()) depth = std::max(depth, std::min(search_depth, 10 * search_depth / count + 1));
    std::vector<std::int64_t> from;
    const auto begin = [&] {
        top_records.emplace(TopRecords::End::last, limit, share, max_bytes);
        std::tie(scanned, matched, total) = std::tie(scanned_before, matched_before, total_before);
        from.clear();
        for (Range& range : ranges) {
            range.read_from = range.end;
            range.first_ms = range.max_rank_ms = max_time_ms;
            from.push_back(range.end - depth);
        }
    };
    begin();

    // The first depth is a guess. If the records turn out to be large, the scan begins again with less.
    Fetcher::Plan plan;
    plan.is_at_log_end = query.after.empty() && total_before == 0;
    std::optional<std::int64_t> guess_bytes;
    if (!filtered() && total_before == 0 && (!filter.by_time || query.after.empty()))
        guess_bytes = spare_bytes;

    for (;; plan.is_at_log_end = false) {
        ScanPositions positions;
        for (std::size_t i = 0; i < ranges.size(); ++i) {
            if (ranges[i].done() || from[i] >= ranges[i].read_from) continue;
            positions.push_back(backward_position(ranges[i], from[i]));
            total += positions.back().end - positions.back().next;
        }
        if (positions.empty()) co_return base::Result<>();

        const auto max_round_bytes = std::exchange(guess_bytes, std::nullopt);
        const auto is_read = co_await read_ranges(std::move(positions), plan, max_round_bytes);
        if (!is_read) co_return is_read.error();
        if (stopping) co_return base::Result<>();

        const std::int64_t record_bytes = fetcher->bytes_per_offset() + 1;
        if (!*is_read) {
            depth = std::min(limit, max_bytes / record_bytes) / count + 1;
            begin();
            continue;
        }

        depth = std::max(std::min(2 * depth, INT64_MAX >> 8),
                         std::min(limit, spare_bytes / record_bytes / count));
        auto further = co_await required_start_offsets(depth);
        if (!further) co_return further.error();
        from = std::move(*further);
    }
}

/// One record from a wrong clock, early in a large log, must not cause all of that log to be read.
void Scan::State::limit_look_back(std::vector<std::int64_t>& from) {
    std::int64_t offsets_left = max_look_back_bytes / (fetcher->bytes_per_offset() + 1);
    for (std::size_t i = 0; i < ranges.size(); ++i) {
        const std::int64_t distance = std::max<std::int64_t>(0, ranges[i].read_from - from[i]);
        if (distance <= offsets_left) {
            offsets_left -= distance;
            continue;
        }

        const std::string warning = fmt::format(
            "Partition {} has newer records from offset {} on. They are not shown, because they are "
            "over {} MiB before its end. Read from that offset to see them.",
            ranges[i].partition, from[i], max_look_back_bytes >> 20U);
        if (!std::exchange(ranges[i].is_look_back_limited, true)) warnings.push_back(warning);
        from[i] = ranges[i].read_from;
    }
}

Awaitable<base::Result<std::vector<std::int64_t>>> Scan::State::required_start_offsets(std::int64_t depth) {
    const auto self = shared_from_this();
    const std::optional<std::int64_t> threshold = top_records->threshold();
    std::vector<std::int64_t> from;

    if (threshold && filter.by_time && *threshold >= 0) {
        // No record before these offsets reaches the threshold.
        const auto found =
            co_await cluster->list_offsets(query.topic, query.partitions, *threshold, query.read_committed);
        if (!found) co_return found.error();
        for (std::size_t i = 0; i < ranges.size(); ++i) {
            const std::int64_t offset = i < found->size() ? (*found)[i].offset : -1;
            from.push_back(offset < 0 ? ranges[i].read_from : offset);
        }
        limit_look_back(from);
        co_return from;
    }

    for (const Range& range : ranges) {
        const bool enough = threshold && !filter.by_time && *threshold >= range.first_ms;
        from.push_back(enough ? range.read_from : range.read_from - depth);
    }
    co_return from;
}

} // namespace client
