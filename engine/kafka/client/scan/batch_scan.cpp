#include "kafka/client/scan/batch_scan.h"

#include "kafka/client/scan/aborted_txn_tracker.h"
#include "kafka/client/scan/latest_offsets.h"
#include "kafka/client/scan/schema_resolver.h"
#include "kafka/records/control.h"
#include "kafka/records/reader.h"
#include "serde/filter.h"

#include <algorithm>
#include <cstring>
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
    if (filter.conditions.key && !filter.topic_decoder) {
        const auto schema_header = serde::find_schema_header(record.headers, serde::RecordPart::key);
        if (!record.key || !filter.conditions.key->may_match(*record.key, schema_header)) return false;
    }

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

/// Copies keys and values, so that a small record does not keep a large batch alive.
class PayloadCopier {
public:
    /// Makes room for the next `bytes`. A new block has room for at least `block_bytes`.
    void reserve(std::size_t bytes, std::size_t block_bytes) {
        if (block_.data() && bytes <= block_.size() - used_) return;
        block_ = base::Buffer::uninitialised(std::max(bytes, block_bytes));
        used_ = 0;
    }
    void copy(const std::optional<base::Bytes>& bytes, std::optional<base::Buffer>& into) {
        if (!bytes) return;
        if (!bytes->empty()) std::memcpy(block_.writable().data() + used_, bytes->data(), bytes->size());
        into = block_.slice(used_, bytes->size());
        used_ += bytes->size();
    }

private:
    base::Buffer block_;
    std::size_t used_ = 0;
};

std::size_t key_and_value_size(const RecordView& record) {
    return (record.key ? record.key->size() : 0) + (record.value ? record.value->size() : 0);
}

std::size_t size_of(const RecordView& record) {
    std::size_t size = key_and_value_size(record);
    for (const auto& header : record.headers)
        size += header.key.size() + (header.value ? header.value->size() : 0);
    return size;
}

void copy_metadata(const RecordView& view, const BatchHeader& batch, ScanRecord& record) {
    record.offset = view.offset;
    record.timestamp_ms = view.timestamp;
    record.log_append_time = batch.log_append_time();

    record.headers.reserve(view.headers.size());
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
}

/// A record that lags the newest timestamp by more than this is treated as replayed, at an unknown time.
constexpr std::int64_t max_producer_delay_ms = 600'000;

/// Ranks a replayed record (one with an old timestamp that follows the partition's newest timestamp) at the
/// start of the scan. That is the latest time at which it could have been written.
void rank_replayed_record(const RecordView& record, ScanPosition& position) {
    if (record.offset <= position.newest_at) return;
    if (record.timestamp >= position.newest_ms - max_producer_delay_ms) return;

    position.reached_ms = std::max(position.reached_ms, position.now_ms);
}

/// Updates `position` for the record and returns its sort key across partitions.
std::int64_t rank_of(const RecordView& record, const ScanFilter& filter, ScanPosition& position) {
    std::int64_t& reached = position.reached_ms;
    reached = std::max(reached, record.timestamp);

    rank_replayed_record(record, position);
    const std::int64_t rank = std::min(reached, position.max_rank_ms);
    if (position.first_ms == max_time_ms) position.first_ms = rank;
    return filter.by_time ? record.timestamp : rank;
}

base::Error corrupt_batch_error(const ScanPosition& position, const base::Error& why) {
    return {why.code,
            fmt::format("partition {}, offset {}: {}", position.partition, position.next, why.detail)};
}

bool has_possible_offset(const BatchHeader& header) {
    return header.base_offset >= 0 && header.base_offset <= max_batch_offset;
}

serde::ParsedRecord parser_for(const serde::Filter* where) {
    if (!where) return {{}, {}};

    serde::ParsedRecord parser(where->key_decoder(), where->value_decoder());
    parser.payload(serde::RecordPart::value).limit_to(where->value_members());
    return parser;
}

/// One call of scan_batches().
class BatchScanner {
public:
    BatchScanner(FetchedBatches& fetched, const ScanFilter& filter, ScanPosition& position,
                 const BatchScanLimits& limits)
        : fetched_(fetched), filter_(filter), position_(position), limits_(limits),
          transactions_(fetched, position.aborted_producers) {}

    base::Result<BatchScan> run() {
        FetchedBatches::Cursor& cursor = fetched_.cursor;
        records::BatchWalker walk(fetched_.bytes.bytes().subspan(cursor.position));
        while (!position_.done()) {
            const auto at = walk.next();
            if (!at && walk.error()) return corrupt(*walk.error());
            if (!at) break;
            if (result_.decoded_bytes >= limits_.step_bytes) return std::move(result_);

            const auto is_read = read_batch(*at);
            if (!is_read) return corrupt(is_read.error());
            if (!*is_read) return std::move(result_);

            cursor.batch.reset();
            cursor.position += at->bytes.size();
            advance_to(at->header.next_offset());
        }

        result_.is_complete = true;
        return std::move(result_);
    }

private:
    void advance_to(std::int64_t offset) {
        position_.next = std::max(position_.next, std::min(offset, position_.end));
    }

    /// The records before a corrupt batch are returned first. The next call then fails.
    base::Result<BatchScan> corrupt(const base::Error& why) {
        fetched_.cursor.batch.reset();
        if (result_.found.empty()) return corrupt_batch_error(position_, why);
        return std::move(result_);
    }

    /// Returns whether the batch has been read to its end.
    base::Result<bool> read_batch(const records::BatchWalker::At& at) {
        const BatchHeader& header = at.header;
        if (!has_possible_offset(header))
            return base::Error(kafka::ErrorCode::invalid_record, "its offset is impossible");

        const bool tracks_aborts = filter_.read_committed || filter_.mark_aborted;
        const bool is_aborted = tracks_aborts && transactions_.hides(header) && !header.control();
        const bool is_wanted =
            header.control() ? tracks_aborts || filter_.control : !(is_aborted && filter_.read_committed);
        std::optional<records::BatchReader>& reader = fetched_.cursor.batch;
        if (!is_wanted || (header.last_offset() < position_.next && !reader)) return true;

        if (!reader) {
            if (!records::crc_matches(at.bytes))
                return base::Error(kafka::ErrorCode::invalid_record, "its checksum is wrong");
            auto opened =
                records::BatchReader::open(fetched_.bytes.slice(fetched_.cursor.position, at.bytes.size()));
            if (!opened) return opened.error();
            reader.emplace(std::move(*opened));
        }
        return read_records(*reader, is_aborted);
    }

    base::Result<bool> read_records(records::BatchReader& reader, bool is_aborted) {
        const BatchHeader& header = reader.header();
        const bool can_stay_open =
            header.codec() == records::Codec::none || reader.payload().size() <= limits_.max_open_bytes;
        const bool is_shown = !header.control() || filter_.control;

        while (reader.next(view_)) {
            const std::size_t memory =
                sizeof(ScanRecord) + size_of(view_) + view_.headers.size() * sizeof(RecordHeader);
            result_.decoded_bytes += memory;

            if (is_shown && view_.offset >= position_.next && view_.offset < position_.end) {
                if (!result_.found.empty() && found_bytes_ + memory > limits_.max_found_bytes) {
                    fetched_.cursor.batch.reset();
                    return false;
                }

                if (take_record(reader, is_aborted)) found_bytes_ += memory;
                advance_to(std::min(view_.offset, header.last_offset()) + 1);
            }

            if (header.control())
                transactions_.ends(header, view_);
            else if (can_stay_open && result_.decoded_bytes >= limits_.step_bytes)
                return false;
        }

        if (reader.error()) return *reader.error();
        return true;
    }

    /// Applies the conditions to the current record, and counts it if it cannot be decoded.
    bool matches_content() {
        const serde::RecordConditions& conditions = filter_.conditions;
        if (conditions.empty()) return true;

        fields_.key = view_.key;
        fields_.value = view_.value;
        fields_.offset = view_.offset;
        fields_.timestamp_ms = view_.timestamp;
        fields_.headers.clear();
        for (const records::HeaderView& header : view_.headers)
            fields_.headers.emplace_back(header.key, header.value);
        parsed_.reset(fields_);

        undecodable_.reset();
        if (conditions.match(parsed_, &undecodable_, filter_.evidence)) return true;

        if (filter_.schemas && undecodable_ && ++result_.undecodable == 1)
            result_.undecodable_reason = filter_.schemas->explain(*undecodable_);
        return false;
    }

    void add_to_chunk(const base::Buffer& batch) {
        if (view_.timestamp < filter_.from_ms) return;

        profile::RecordChunk& chunk = result_.chunk;
        chunk.partition = position_.partition;
        if (chunk.batches.empty() || chunk.batches.back().data() != batch.data())
            chunk.batches.push_back(batch);

        chunk.records.push_back({view_.key, view_.value, view_.offset, view_.timestamp, chunk.headers.size(),
                                 view_.headers.size()});
        for (const records::HeaderView& header : view_.headers)
            chunk.headers.emplace_back(header.key, header.value);
    }

    /// Adds the current record to the result if it matches. Returns whether it was copied.
    bool take_record(const records::BatchReader& reader, bool is_aborted) {
        ++result_.scanned;
        const std::int64_t rank = rank_of(view_, filter_, position_);
        if (!is_candidate(view_, filter_, position_.partition)) return false;
        if (filter_.schemas && !filter_.topic_decoder && needs_schemas(view_, *filter_.schemas))
            result_.needs_schemas = true;
        if (result_.needs_schemas) return false;

        if (filter_.fills_chunk) add_to_chunk(reader.payload());
        if (filter_.fills_chunk || !matches_content()) return false;

        ++result_.matched;
        if (view_.timestamp < filter_.from_ms || view_.timestamp > filter_.to_ms) return false;

        if (result_.found.empty() && limits_.shares_blocks) {
            const std::size_t expected = limits_.step_bytes / (sizeof(ScanRecord) + size_of(view_));
            result_.found.reserve(std::min(expected + expected / 8, fetched_.bytes.size()) + 1);
        }
        ScanRecord& record = result_.found.emplace_back();
        record.partition = position_.partition;
        record.rank_ms = rank;
        copy_metadata(view_, reader.header(), record);

        const std::size_t max_block_bytes = limits_.step_bytes / 8;
        copier_.reserve(key_and_value_size(view_),
                        limits_.shares_blocks ? std::min(reader.payload().size(), max_block_bytes) : 0);
        copier_.copy(view_.key, record.key);
        copier_.copy(view_.value, record.value);

        if (fetched_.is_beyond_stable) record.transaction_status = ScanRecord::TransactionStatus::pending;
        if (is_aborted) record.transaction_status = ScanRecord::TransactionStatus::aborted;
        if (reader.header().control()) {
            const auto type = records::parse_control_key(view_);
            record.control = type ? records::name(*type) : std::string_view("UNKNOWN");
        }
        return true;
    }

    FetchedBatches& fetched_;
    const ScanFilter& filter_;
    ScanPosition& position_;
    const BatchScanLimits& limits_;
    AbortedTxnTracker transactions_;
    PayloadCopier copier_;
    RecordView view_;
    serde::RecordFields fields_{.partition = position_.partition,
                                .schemas = filter_.schemas ? &filter_.schemas->cache() : nullptr,
                                .topic_decoder = filter_.topic_decoder};
    serde::ParsedRecord parsed_ = parser_for(filter_.conditions.where.get());
    std::optional<serde::Decoded> undecodable_;
    BatchScan result_;
    std::size_t found_bytes_ = 0;
};

} // namespace

FetchedBatches FetchedBatches::of(const wire::FetchResponse::PartitionData& data) {
    FetchedBatches fetched;
    if (!data.records.parts.empty()) fetched.bytes = data.records.parts.front(); // A decoded field has one.
    if (data.aborted_transactions) fetched.aborts = *data.aborted_transactions;
    std::ranges::sort(fetched.aborts, {}, &wire::FetchResponse::AbortedTransaction::first_offset);

    records::BatchWalker walk(fetched.bytes.bytes());
    while (const auto at = walk.next()) {
        fetched.is_corrupt = !has_possible_offset(at->header);
        if (fetched.is_corrupt) return fetched;

        fetched.next_offset = std::max(fetched.next_offset, at->header.next_offset());
        fetched.offset_count += at->header.next_offset() - at->header.base_offset;
        fetched.largest_batch = std::max(fetched.largest_batch, at->bytes.size());
    }

    fetched.is_corrupt = walk.error().has_value();
    return fetched;
}

base::Result<BatchScan> scan_batches(FetchedBatches& fetched, const ScanFilter& filter,
                                     ScanPosition& position, const BatchScanLimits& limits) {
    return BatchScanner(fetched, filter, position, limits).run();
}

} // namespace client
