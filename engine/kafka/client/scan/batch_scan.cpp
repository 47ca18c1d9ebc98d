#include "kafka/client/scan/batch_scan.h"

#include "kafka/client/scan/aborted_txn_tracker.h"
#include "kafka/client/scan/latest_offsets.h"
#include "kafka/client/scan/schema_resolver.h"
#include "kafka/records/control.h"
#include "kafka/records/reader.h"
#include "serde/filter.h"

#include <algorithm>
#include <fmt/format.h>

namespace client {
namespace {

using records::BatchHeader;
using records::RecordView;

constexpr std::int64_t max_batch_offset = std::int64_t{1} << 62; // Adding a delta cannot overflow.

bool needs_schemas(const RecordView& record, SchemaResolver& schemas) {
    bool needed = false;
    for (const auto part : {serde::RecordPart::value, serde::RecordPart::key}) {
        if (const auto& bytes = part == serde::RecordPart::key ? record.key : record.value)
            needed |= schemas.needs_lookup(part, *bytes, serde::find_schema_header(record.headers, part));
    }
    return needed;
}

/// Applies the conditions that need no decoding, and collects the keys for `latest_offsets`.
bool is_candidate(const RecordView& record, const ScanFilter& filter, std::int32_t partition) {
    if (record.timestamp > filter.until_ms) return false;
    if (filter.key && !(record.key && std::ranges::equal(*record.key, *filter.key))) return false;

    LatestOffsets* const index = filter.latest_offsets;
    if (!index) return true;
    if (index->is_finished()) {
        const bool is_latest = index->contains(partition, record.offset);
        if (is_latest) ++index->records_found;
        return is_latest;
    }

    if (record.key)
        index->add(base::as_text(*record.key), {record.timestamp, partition, record.offset});
    else
        ++index->records_without_key;
    return false;
}

/// Applies the search and the filter expression, and notes in `result` what the record needs from the
/// registry.
bool matches_content(const RecordView& record, const ScanFilter& filter, std::int32_t partition,
                     BatchScan& result) {
    if (filter.schemas && !filter.topic_decoder && needs_schemas(record, *filter.schemas))
        result.needs_schemas = true;
    if (result.needs_schemas) return false;
    if (!filter.where && !filter.contains) return true;

    serde::RecordFields fields{.key = record.key,
                               .value = record.value,
                               .partition = partition,
                               .offset = record.offset,
                               .timestamp_ms = record.timestamp,
                               .schemas = filter.schemas ? &filter.schemas->cache() : nullptr,
                               .topic_decoder = filter.topic_decoder};
    fields.headers.reserve(record.headers.size());
    for (const records::HeaderView& header : record.headers)
        fields.headers.emplace_back(header.key, header.value);

    std::optional<serde::Decoded> undecodable;
    if ((!filter.where ||
         filter.where->matches(fields, filter.schemas ? &undecodable : nullptr, filter.evidence)) &&
        (!filter.contains || filter.contains->matches(fields, &undecodable)))
        return true;

    if (filter.schemas && undecodable && ++result.undecodable == 1)
        result.undecodable_reason = filter.schemas->explain(*undecodable);
    return false;
}

/// Copies the bytes, so that a small record in the GUI does not keep a large batch alive.
std::optional<base::Buffer> copy_bytes(const std::optional<base::Bytes>& bytes) {
    if (!bytes) return {};
    return base::Buffer::copy_of(*bytes);
}

std::size_t size_of(const RecordView& record) {
    std::size_t size = (record.key ? record.key->size() : 0) + (record.value ? record.value->size() : 0);
    for (const auto& header : record.headers)
        size += header.key.size() + (header.value ? header.value->size() : 0);
    return size;
}

ScanRecord record_of(const RecordView& view, const BatchHeader& batch, std::int32_t partition,
                     std::int64_t rank) {
    ScanRecord record;
    record.partition = partition;
    record.offset = view.offset;
    record.timestamp_ms = view.timestamp;
    record.rank_ms = rank;
    record.log_append_time = batch.log_append_time();
    record.key = copy_bytes(view.key);
    record.value = copy_bytes(view.value);

    for (const records::HeaderView& from : view.headers) {
        RecordHeader header;
        header.key = std::string(from.key);
        if (from.value) header.value.emplace(from.value->begin(), from.value->end());
        record.headers.push_back(std::move(header));
    }

    record.leader_epoch = batch.partition_leader_epoch;
    record.codec = batch.codec();
    record.batch_offset = batch.base_offset;
    record.batch_count = batch.record_count;
    record.producer_id = batch.producer_id;
    record.producer_epoch = batch.producer_epoch;
    record.sequence = view.sequence;
    record.transactional = batch.transactional();
    record.size = static_cast<std::int32_t>(size_of(view));
    return record;
}

/// A record that lags the newest timestamp by more than this is treated as replayed, at an unknown time.
constexpr std::int64_t max_producer_delay_ms = 600'000;

/// Ranks a replayed record (one with an old timestamp that follows the partition's newest timestamp) at the
/// time when a scan first saw it. That is the latest time at which it could have been written.
void rank_replayed_record(const RecordView& record, ScanPosition& position) {
    if (record.offset <= position.newest_at) return;
    if (record.timestamp >= position.newest_ms - max_producer_delay_ms) return;

    const std::int64_t at = position.seen.empty() ? position.now_ms : position.seen.front().time_ms;
    if (at <= position.reached_ms) return;
    position.reached_ms = at;

    ScanCursor& place = position.replays.emplace_back();
    place.partition = position.partition;
    place.offset = record.offset;
    place.time_ms = at;
}

/// Updates `position` for the record and returns its sort key across partitions.
std::int64_t rank_of(const RecordView& record, const ScanFilter& filter, ScanPosition& position) {
    std::int64_t& reached = position.reached_ms;
    reached = std::max(reached, record.timestamp);

    while (!position.seen.empty() && position.seen.front().offset <= record.offset) {
        reached = std::max(reached, position.seen.front().time_ms);
        position.seen.erase(position.seen.begin());
    }

    rank_replayed_record(record, position);
    if (position.first_ms == max_time_ms) position.first_ms = reached;
    return filter.by_time ? record.timestamp : reached;
}

base::Error corrupt_batch_error(const ScanPosition& position, const base::Error& why) {
    return {why.code,
            fmt::format("partition {}, offset {}: {}", position.partition, position.next, why.detail)};
}

} // namespace

base::Result<BatchScan> scan_batches(const wire::FetchResponse::PartitionData& data, const ScanFilter& filter,
                                     ScanPosition& position) {
    BatchScan result;
    const bool follows = filter.read_committed || filter.mark_aborted;
    AbortedTxnTracker transactions(follows ? data.aborted_transactions : std::nullopt,
                                   position.aborted_producers);
    RecordView view;

    const auto look_at = [&](const BatchHeader& header, bool aborted) {
        if (view.offset < position.next || view.offset >= position.end) return;

        ++result.scanned;
        const std::int64_t rank = rank_of(view, filter, position);
        if (!is_candidate(view, filter, position.partition)) return;
        if (!matches_content(view, filter, position.partition, result)) return;

        ++result.matched;
        if (view.timestamp < filter.from_ms || view.timestamp > filter.to_ms) return;

        ScanRecord& record = result.found.emplace_back(record_of(view, header, position.partition, rank));
        result.expanded_bytes += sizeof record + size_of(view) + view.headers.size() * sizeof(RecordHeader);
        if (position.beyond_stable) record.transaction_status = ScanRecord::TransactionStatus::pending;
        if (aborted) record.transaction_status = ScanRecord::TransactionStatus::aborted;

        if (!header.control()) return;
        const auto type = records::parse_control_key(view);
        record.control = type ? records::name(*type) : std::string_view("UNKNOWN");
    };

    for (const base::Buffer& part : data.records.parts) {
        records::BatchWalker walk(part.bytes());
        while (const auto at = walk.next()) {
            if (result.expanded_bytes > max_expanded_fetch_bytes) return result;
            if (at->header.base_offset < 0 || at->header.base_offset > max_batch_offset) {
                return corrupt_batch_error(position,
                                           {kafka::ErrorCode::invalid_record, "its offset is impossible"});
            }

            const bool control = at->header.control();
            const bool aborted = follows && transactions.hides(at->header);
            const bool wanted = control ? follows || filter.control : !(aborted && filter.read_committed);
            if (!wanted || at->header.last_offset() < position.next) {
                position.next = std::max(position.next, at->header.next_offset());
                continue;
            }

            if (!records::crc_matches(at->bytes)) {
                return corrupt_batch_error(position,
                                           {kafka::ErrorCode::invalid_record, "its checksum is wrong"});
            }
            auto reader = records::BatchReader::open(part.slice(at->position, at->bytes.size()));
            if (!reader) return corrupt_batch_error(position, reader.error());

            while (reader->next(view)) {
                if (!control || filter.control) look_at(at->header, aborted && !control);
                if (control) transactions.ends(at->header, view);
                if (result.expanded_bytes <= max_expanded_fetch_bytes) continue;
                position.next = result.found.back().offset + 1;
                return result;
            }

            result.expanded_bytes += reader->payload().size();
            if (reader->error()) return corrupt_batch_error(position, *reader->error());
            position.next = std::max(position.next, at->header.next_offset());
        }
        if (walk.error()) return corrupt_batch_error(position, *walk.error());
    }

    return result;
}

} // namespace client
