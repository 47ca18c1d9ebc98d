#include "features/pipelines/firehose/spool_format.h"

#include "base/crc32c.h"

#include <algorithm>
#include <cstring>

namespace pipelines {
namespace {

constexpr std::size_t spool_header_bytes = 16;
/// Bounds the search for the next record in data that is made to look like headers.
constexpr std::int64_t max_failed_checksum_bytes = std::int64_t{1} << 32;

/// Returns the length of the first record according to its header, or 0 if there is no plausible header.
std::size_t stated_record_length(base::Bytes bytes) {
    constexpr std::uint64_t year_9999 = 253'370'764'800'000;
    if (bytes.size() < spool_header_bytes || base::load_be<std::uint64_t>(&bytes[8]) > year_9999) return 0;
    return spool_header_bytes + base::load_be<std::uint32_t>(&bytes[4]);
}

/// Whether the checksum is that of one record that fills `bytes`, whatever its size field says.
bool has_record_checksum(base::Bytes bytes) {
    base::Byte size[4];
    base::store_be(size, static_cast<std::uint32_t>(bytes.size() - spool_header_bytes));
    return base::crc32c(bytes.subspan(8), base::crc32c(size)) == base::load_be<std::uint32_t>(bytes.data());
}

/// Returns the position of the first intact record, or the size of `bytes`.
std::size_t find_intact_record(base::Bytes bytes, std::int64_t& checksum_budget) {
    for (std::size_t at = 0; at < bytes.size() && checksum_budget > 0; ++at) {
        const std::size_t length = stated_record_length(bytes.subspan(at));
        if (length == 0 || length > bytes.size() - at) continue;
        if (has_record_checksum(bytes.subspan(at, length))) return at;
        checksum_budget -= static_cast<std::int64_t>(length);
    }
    return bytes.size();
}

std::int64_t max_records_in(base::Bytes damaged, bool may_be_torn) {
    if (damaged.size() < spool_header_bytes) return 0;
    const std::size_t size = base::load_be<std::uint32_t>(&damaged[4]);
    if (spool_header_bytes + size == damaged.size() || has_record_checksum(damaged)) return 1;
    if (may_be_torn && stated_record_length(damaged) > damaged.size()) return 0;
    return static_cast<std::int64_t>(damaged.size() / spool_header_bytes);
}

} // namespace

void append_spool_record(std::vector<base::Byte>& out, std::string_view data, base::TimestampMs arrival) {
    const std::size_t at = out.size();
    out.resize(at + spool_header_bytes + data.size());
    base::store_be(&out[at + 4], static_cast<std::uint32_t>(data.size()));
    base::store_be(&out[at + 8], arrival);
    std::memcpy(out.data() + at + spool_header_bytes, data.data(), data.size());
    base::store_be(&out[at], base::crc32c(base::Bytes(out).subspan(at + 4)));
}

SpoolRecords parse_spool_records(base::Bytes bytes, std::int64_t first_offset,
                                 std::optional<std::int64_t> end_offset) {
    std::vector<FirehoseRecord> records;
    std::int64_t offset = first_offset, checksum_budget = max_failed_checksum_bytes;

    // A failed append can leave records behind whose offsets the next segment has reused.
    while (!bytes.empty() && (!end_offset || first_offset + std::ssize(records) < *end_offset)) {
        const std::size_t at = find_intact_record(bytes, checksum_budget);
        offset += max_records_in(bytes.first(at), at == bytes.size());
        if (at == bytes.size()) break;

        const base::Bytes record = bytes.subspan(at, stated_record_length(bytes.subspan(at)));
        records.push_back({0, offset++, base::load_be<std::int64_t>(&record[8]),
                           std::string(base::as_text(record.subspan(spool_header_bytes)))});
        bytes = bytes.subspan(at + record.size());
    }

    // A known end shows by how much the damaged records were overestimated.
    std::int64_t limit = end_offset.value_or(offset);
    for (auto it = records.rbegin(); it != records.rend(); ++it) it->offset = std::min(it->offset, --limit);
    return {std::move(records), end_offset.value_or(offset)};
}

} // namespace pipelines
