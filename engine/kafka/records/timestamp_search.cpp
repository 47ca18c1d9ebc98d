#include "kafka/records/timestamp_search.h"

#include <utility>

namespace records {

TimestampSearch::Found TimestampSearch::first_at_or_after(const base::Buffer& batch, std::int64_t timestamp,
                                                          std::int64_t offset_from) {
    return run(batch, offset_from, [batch, timestamp, offset_from](std::size_t limit) {
        return records::first_at_or_after(batch, timestamp, offset_from, limit);
    });
}

TimestampSearch::Found TimestampSearch::latest_record(const base::Buffer& batch) {
    return run(batch, 0, [batch](std::size_t limit) { return records::latest_record(batch, limit); });
}

TimestampSearch::Found TimestampSearch::run(const base::Buffer& batch, std::int64_t offset_from,
                                            Search search) {
    const auto header = parse_header(batch.bytes());
    if (!header) return header.error();

    const Key key{header->base_offset, header->crc, offset_from};
    if (const auto stored = results_.find(key); stored != results_.end()) return stored->second;

    Found found = search(limit_);
    if (!found && found.error().code == kafka::ErrorCode::message_too_large &&
        limit_ < default_decompressed_limit) {
        deferred_ = std::move(search);
        deferred_key_ = key;
    }
    return found;
}

void TimestampSearch::run_deferred() {
    results_.emplace(deferred_key_, std::exchange(deferred_, nullptr)(default_decompressed_limit));
}

} // namespace records
