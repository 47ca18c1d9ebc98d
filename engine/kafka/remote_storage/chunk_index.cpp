#include "kafka/remote_storage/chunk_index.h"

#include "base/crc32c.h"
#include "kafka/storage/batch_scanner.h"

#include <algorithm>

namespace remote_storage {
namespace {

constexpr std::size_t chunk_entry_size = 24;
/// The index of a 1 GiB segment then takes at most 768 KiB.
constexpr std::uint32_t min_chunk_bytes = 32U << 10U;
constexpr std::size_t batch_crc_start = 21;

} // namespace

bool Chunk::matches(base::Bytes bytes) const {
    std::uint32_t crc = 0;
    records::BatchWalker walker(bytes);
    while (const auto at = walker.next()) {
        if (!storage::well_formed(at->header) || !records::crc_matches(at->bytes)) return false;
        crc = base::crc32c(at->bytes.first(records::header_size), crc);
    }
    return walker.position() == end - begin && crc == headers_crc;
}

std::optional<std::vector<Chunk>> decode_chunks(base::Bytes object, std::int64_t log_size,
                                                base::Offset last_offset) {
    if (object.empty() || object.size() % chunk_entry_size != 0) return std::nullopt;

    std::vector<Chunk> chunks;
    chunks.reserve(object.size() / chunk_entry_size);
    Chunk last;

    for (const base::Byte* p = object.data(); p != object.data() + object.size(); p += chunk_entry_size) {
        const Chunk chunk{last.end, base::load_be<std::uint32_t>(p),
                          base::Offset(base::load_be<std::int64_t>(p + 4)),
                          base::load_be<std::int64_t>(p + 12), base::load_be<std::uint32_t>(p + 20)};
        if (chunk.end <= last.end || chunk.next_offset <= last.next_offset) return std::nullopt;
        last = chunks.emplace_back(chunk);
    }

    if (last.end != log_size || last.next_offset - 1 != last_offset) return std::nullopt;
    return chunks;
}

bool ChunkIndexBuilder::add(base::Bytes piece) {
    while (!piece.empty() && !failed_) {
        const bool in_header = batch_bytes_ < records::header_size;
        const std::size_t missing = (in_header ? records::header_size : header_.total_size()) - batch_bytes_;
        const base::Bytes part = piece.first(std::min(missing, piece.size()));

        if (in_header)
            std::ranges::copy(part, header_bytes_.data() + batch_bytes_);
        else
            batch_crc_ = base::crc32c(part, batch_crc_);
        batch_bytes_ += part.size();
        piece = piece.subspan(part.size());
        if (part.size() < missing) break;

        if (in_header) begin_batch();
        if (!failed_ && batch_bytes_ == header_.total_size()) end_batch();
    }
    return !failed_;
}

void ChunkIndexBuilder::begin_batch() {
    const auto header = records::parse_header(header_bytes_);
    // A topic that was once compacted has gaps. Without gaps, a wrong base offset always causes an overlap.
    failed_ = !header || !storage::well_formed(*header) || header->base_offset < chunk_.next_offset.value;
    if (failed_) return;
    header_ = *header;
    batch_crc_ = base::crc32c(base::Bytes(header_bytes_).subspan(batch_crc_start));
}

void ChunkIndexBuilder::end_batch() {
    failed_ = batch_crc_ != header_.crc;
    if (failed_) return;
    chunk_.end += static_cast<std::uint32_t>(std::exchange(batch_bytes_, 0));
    chunk_.next_offset = base::Offset(header_.next_offset());
    chunk_.max_timestamp = std::max(chunk_.max_timestamp, header_.max_timestamp);
    chunk_.headers_crc = base::crc32c(header_bytes_, chunk_.headers_crc);
    if (chunk_.end - chunk_.begin >= min_chunk_bytes) end_chunk();
}

void ChunkIndexBuilder::end_chunk() {
    encoded_.resize(encoded_.size() + chunk_entry_size);
    base::Byte* p = encoded_.data() + encoded_.size() - chunk_entry_size;
    base::store_be(p, chunk_.end);
    base::store_be(p + 4, chunk_.next_offset.value);
    base::store_be(p + 12, chunk_.max_timestamp);
    base::store_be(p + 20, chunk_.headers_crc);
    chunk_ = Chunk{chunk_.end, chunk_.end, chunk_.next_offset};
}

std::optional<std::vector<base::Byte>> ChunkIndexBuilder::finish(base::Offset last_offset) {
    if (failed_ || batch_bytes_ > 0 || chunk_.next_offset - 1 != last_offset) return std::nullopt;
    if (chunk_.end > chunk_.begin) end_chunk();
    return std::move(encoded_);
}

} // namespace remote_storage
