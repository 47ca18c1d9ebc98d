// Invariant: a committed value with a key is removed only if a later committed record has the same key.
// Records keep their offsets and their order.
//
// - The first pass maps each key of the dirty range to its newest offset. The plan ends at or before the last
//   stable offset and aborted batches are skipped, so a record that may yet disappear never replaces another.
// - The second pass rewrites the segments, oldest first. So it can stop after any of them: the older values
//   of a key are gone before its tombstone, and the records of a transaction before its marker.
// - Removing a tombstone takes two compactions. The first stores a delete horizon in its batch, and one after
//   that time removes it. This gives a consumer that read the old value time to see the deletion (KIP-534).

#include "kafka/storage/compaction/compaction.h"

#include "kafka/storage/compaction/compaction_output.h"
#include "kafka/storage/segment.h"

#include "kafka/records/codec.h"
#include "kafka/records/record.h"

#include <fmt/format.h>

namespace storage {
namespace {

Result<base::Buffer> plain_records(const records::BatchHeader& header, const base::Buffer& batch) {
    base::Buffer payload = batch.slice(records::header_size);
    if (header.codec() == records::Codec::none || payload.empty()) return payload;
    return records::decompress(header.codec(), payload.bytes());
}

/// Visits each record. Returns false if the records do not match the header's count.
template <class Visit>
bool each_record_of(const records::BatchHeader& header, Bytes payload, Visit visit) {
    const Byte* p = payload.data();
    const Byte* end = p + payload.size();
    records::RawRecord record;

    for (std::int32_t i = 0; i < header.record_count; ++i) {
        p = records::read_record(p, end, record);
        if (p == nullptr) return false;
        visit(record);
    }
    return p == end;
}

Bytes key_of(const records::RawRecord& record) {
    return {record.key, static_cast<std::size_t>(std::max(record.key_length, 0))};
}

std::int64_t saturating_add_ms(base::TimestampMs now, std::int64_t by) {
    return by > INT64_MAX - now ? INT64_MAX : now + by;
}

} // namespace

Compaction::Compaction(Disk& disk, CompactionPlan plan, base::TimestampMs now, Options options)
    : disk_(disk), plan_(std::move(plan)), now_(now), map_(options.map_bytes, options.secret),
      transactions_(plan_.aborted), cleaned_to_(plan_.first_dirty) {
    while (source_ < plan_.sources.size() && plan_.sources[source_].end <= plan_.first_dirty) ++source_;
}

Compaction::~Compaction() = default;

void Compaction::discard() {
    if (output_) output_->discard();
    output_.reset();
}

Result<std::optional<CleanedSegment>> Compaction::step(std::uint64_t bytes) {
    const std::uint64_t until = stats_.bytes_read + bytes;
    while (stage_ != Stage::done && stats_.bytes_read < until) {
        if (stage_ == Stage::keys) {
            if (const auto read = read_keys(); !read) return read.error();
            continue;
        }

        auto finished = clean();
        if (!finished) discard();
        if (!finished || *finished) return finished;
    }
    return std::optional<CleanedSegment>();
}

/// Advances to the next batch of the current segment. Returns false at its end.
Result<bool> Compaction::next_batch() {
    const CompactionPlan::Source& source = plan_.sources[source_];
    const fs::path path = plan_.folder / offset_file_name(source.base, ".log");

    if (!scanner_) {
        auto file = disk_.open(path, OpenMode::read);
        if (!file) return file.error();
        scanner_.emplace(std::move(*file), 0, source.size, BatchScanner::Read::batches);
    }

    const auto step = scanner_->next();
    if (!step) return step.error();

    // Verify the CRC, or the rewritten batch's new CRC would hide existing corruption.
    if (*step == BatchScanner::Step::batch && records::crc_matches(scanner_->batch())) {
        stats_.bytes_read += scanner_->header().total_size();
        return true;
    }

    if (*step == BatchScanner::Step::end) return false;
    return Error(kafka::ErrorCode::corrupt_message, fmt::format("{} holds no valid record batch at byte {}",
                                                                path.string(), scanner_->position()));
}

// ---- building the offset map

Result<> Compaction::read_keys() {
    if (source_ == plan_.sources.size()) {
        finish_offset_map();
        return {};
    }

    const auto more = next_batch();
    if (!more) return more.error();

    if (!*more) {
        cleaned_to_ = plan_.sources[source_].end;
        ++source_;
        scanner_.reset();
        return {};
    }

    const records::BatchHeader& header = scanner_->header();
    if (header.last_offset() < plan_.first_dirty.value) return {};

    if (header.control()) {
        (void)transactions_.is_marker_obsolete(header);
    } else if (!transactions_.is_aborted(header)) {
        const auto noted = add_keys_to_map(header);
        if (!noted) return noted.error();
        if (!*noted) {
            finish_offset_map(); // A later compaction handles the rest.
            return {};
        }
    }

    cleaned_to_ = base::Offset(header.next_offset());
    return {};
}

/// Returns false if the offset map is full.
Result<bool> Compaction::add_keys_to_map(const records::BatchHeader& header) {
    const auto payload = plain_records(header, scanner_->buffer());
    if (!payload) return payload.error();

    bool room = true;
    const bool whole = each_record_of(header, payload->bytes(), [&](const records::RawRecord& record) {
        const base::Offset offset(header.base_offset + record.offset_delta);
        if (record.key_length < 0 || offset < plan_.first_dirty || !room) return;
        room = map_.put(key_of(record), offset);
    });

    if (!whole) return malformed(header);
    return room;
}

Error Compaction::malformed(const records::BatchHeader& header) const {
    return {kafka::ErrorCode::corrupt_message,
            fmt::format("{}: the records of the batch at offset {} do not match its header",
                        plan_.folder.string(), header.base_offset)};
}

void Compaction::finish_offset_map() {
    scanner_.reset();
    transactions_ = CleanedTransactions(plan_.aborted);
    source_ = group_end_ = 0;
    stage_ = cleaned_to_ > plan_.first_dirty ? Stage::records : Stage::done;
}

// ---- rewriting the segments

Result<std::optional<CleanedSegment>> Compaction::clean() {
    const auto& sources = plan_.sources;
    if (source_ == group_end_) {
        if (source_ == sources.size() || sources[source_].base >= cleaned_to_) {
            output_.reset();
            stage_ = Stage::done;
            return std::optional<CleanedSegment>();
        }
        begin_group();
    }

    const auto more = next_batch();
    if (!more) return more.error();
    if (*more) {
        if (auto cleaned = clean_batch(); !cleaned) return cleaned.error();
        return std::optional<CleanedSegment>();
    }

    scanner_.reset();
    stats_.bytes_before += sources[source_].size;
    if (++source_ < group_end_) return std::optional<CleanedSegment>();

    if (auto finished = output_->finish(); !finished) return finished.error();
    stats_.bytes_after += output_->size();
    return std::optional(CleanedSegment{.base = output_->base(),
                                        .end = sources[source_ - 1].end,
                                        .size = output_->size(),
                                        .truncations = plan_.truncations});
}

/// Groups adjacent small segments into one output segment.
void Compaction::begin_group() {
    const auto& sources = plan_.sources;
    const auto max_size = static_cast<std::uint64_t>(plan_.config.segment_bytes);
    std::uint64_t size = sources[source_].size;
    for (++group_end_; group_end_ < sources.size() && sources[group_end_].base < cleaned_to_; ++group_end_) {
        size += sources[group_end_].size;
        if (size > max_size || sources[group_end_].end - sources[source_].base > INT32_MAX) break;
    }
    output_ = std::make_unique<CleanedFile>(disk_, plan_.folder, sources[source_].base, plan_.config);
}

/// Whether the batch is the last of its output segment. At least its header is kept, so that each segment
/// ends where the next begins. A gap there would look like data loss and would stall followers.
bool Compaction::ends_group() const {
    const auto& sources = plan_.sources;
    if (scanner_->position() + scanner_->header().total_size() < sources[source_].size) return false;
    for (std::size_t i = source_ + 1; i < group_end_; ++i)
        if (sources[i].size > 0) return false;
    return true;
}

/// Whether this is an active producer's last batch, whose header must be kept.
bool Compaction::is_last_of_producer(const records::BatchHeader& header) const {
    const auto found = plan_.producers.find(base::ProducerId(header.producer_id));
    if (!header.has_producer() || found == plan_.producers.end()) return false;
    const CompactionPlan::LastBatch& last = found->second;
    if (last.last_offset) return last.last_offset->value == header.last_offset();
    return header.control() && header.producer_epoch == last.epoch;
}

bool Compaction::retain(const records::BatchHeader& header, const records::RawRecord& record) const {
    const base::Offset offset(header.base_offset + record.offset_delta);
    if (offset >= cleaned_to_) return true;
    if (record.key_length < 0) return false;
    const auto newest = map_.find(key_of(record));
    if (newest && offset < *newest) return false;
    return record.value_length >= 0 || !past_delete_horizon(header);
}

bool Compaction::past_delete_horizon(const records::BatchHeader& header) const {
    const LogConfig& config = plan_.config;
    if (config.restored_ms != 0 && now_ - config.restored_ms < config.delete_retention_ms) return false;
    return header.delete_horizon() && header.base_timestamp <= now_ && !plan_.isr_incomplete;
}

Result<> Compaction::clean_batch() {
    const records::BatchHeader header = scanner_->header();
    const base::Buffer batch = scanner_->buffer();
    stats_.records_before += static_cast<std::uint64_t>(header.record_count);

    const bool keep_header = ends_group() || is_last_of_producer(header);
    // Like tombstones, obsolete markers are removed after the delete horizon.
    const bool obsolete =
        header.control() ? transactions_.is_marker_obsolete(header) : transactions_.is_aborted(header);
    const bool due = !header.control() || past_delete_horizon(header);
    if (obsolete && due) return keep_header ? put(header_only_batch(header)) : Result<>();

    const auto payload = plain_records(header, batch);
    if (!payload) return payload.error();

    std::vector<bool> kept;
    std::size_t count = 0;
    bool needs_horizon = header.control() && obsolete;
    const bool whole = each_record_of(header, payload->bytes(), [&](const records::RawRecord& record) {
        kept.push_back(header.control() || retain(header, record));
        if (!kept.back()) return;
        ++count;
        needs_horizon = needs_horizon || (!header.control() && record.value_length < 0);
    });

    if (!whole) return malformed(header);
    if (count == 0) return keep_header ? put(header_only_batch(header)) : Result<>();

    stats_.records_after += count;
    std::optional<base::TimestampMs> horizon;
    if (needs_horizon && !header.delete_horizon())
        horizon = saturating_add_ms(now_, plan_.config.delete_retention_ms);

    if (count == kept.size() && !horizon) return output_->add(header, batch.bytes());
    return put(filter_batch(header, *payload, kept, horizon));
}

Result<> Compaction::put(const base::Buffer& batch) {
    const auto header = records::parse_header(batch.bytes());
    if (!header) return header.error();
    return output_->add(*header, batch.bytes());
}

} // namespace storage
