// The custom metadata of a segment is a version byte (0), and then a uint32 size and a CRC-32C for each
// SegmentPart before the log.

#include "kafka/remote_storage/segment_objects.h"

#include "base/crc32c.h"
#include "kafka/remote_storage/chunk_index.h"
#include "kafka/remote_storage/stores/store_helpers.h"
#include "kafka/tiering/segment_metadata.h"

#include <algorithm>
#include <fmt/format.h>

namespace remote_storage {
namespace {

constexpr std::size_t index_piece_bytes = std::size_t{4} << 20U;

constexpr std::size_t custom_metadata_position(SegmentPart part) {
    return 1 + 8 * static_cast<std::size_t>(part);
}
constexpr std::size_t custom_metadata_size = custom_metadata_position(SegmentPart::log);

/// Validates the bytes as the store reads them, so that the file is read only once. Returns the chunk index.
base::Result<std::vector<base::Byte>> upload_log(ObjectStore& store, const tiering::SegmentMetadata& segment,
                                                 const SegmentSource& source, const std::stop_token& stop) {
    ChunkIndexBuilder builder(segment.start_offset);
    const auto corrupt = [&] {
        return base::Error(kafka::ErrorCode::corrupt_message,
                           fmt::format("The local segment {} is corrupt at byte {}, so it is not copied",
                                       source.path, builder.valid_bytes()));
    };

    const auto read = [&](std::span<base::Byte> into, std::uint64_t at) -> base::Result<> {
        if (const auto filled = source.log.read(into, at); !filled) return filled;
        const std::uint64_t next = builder.position();
        if (at <= next && next < at + into.size() && !builder.add(into.subspan(next - at))) return corrupt();
        return {};
    };

    const auto done = store.put(object_key(segment), ObjectSource{source.log.size, read}, stop);
    if (!done && !builder.failed()) return done.error();

    auto chunks = builder.finish(segment.end_offset);
    if (!chunks || std::cmp_not_equal(source.log.size, segment.size)) return corrupt();
    return std::move(*chunks);
}

} // namespace

base::Error corrupt_object(const ObjectStore& store, const std::string& key, std::string_view reason) {
    return {kafka::ErrorCode::corrupt_message,
            fmt::format("The remote object {} is corrupt: {}", store.location(key), reason)};
}

base::Result<std::vector<base::Byte>> copy_segment(ObjectStore& store,
                                                   const tiering::SegmentMetadata& segment,
                                                   const SegmentSource& source, std::stop_token stop) {
    const auto chunks = upload_log(store, segment, source, stop);
    if (!chunks) return chunks.error();

    const std::pair<SegmentPart, base::Bytes> indexes[] = {
        {SegmentPart::offset_index, source.offset_index},
        {SegmentPart::time_index, source.time_index},
        {SegmentPart::transaction_index, source.transaction_index},
        {SegmentPart::producer_snapshot, source.producer_snapshot},
        {SegmentPart::leader_epochs, source.leader_epochs},
        {SegmentPart::checksums, *chunks}};

    std::vector<base::Byte> custom(custom_metadata_size);
    for (const auto& [part, bytes] : indexes) {
        base::Byte* entry = custom.data() + custom_metadata_position(part);
        base::store_be(entry, static_cast<std::uint32_t>(bytes.size()));
        base::store_be(entry + 4, base::crc32c(bytes));

        if (bytes.empty() && part == SegmentPart::transaction_index) continue;
        const auto stored = store.put(object_key(segment, part), memory_source(bytes), stop);
        if (!stored) return stored.error();
    }

    return custom;
}

base::Result<> delete_segment(ObjectStore& store, const tiering::SegmentMetadata& segment,
                              std::stop_token stop) {
    for (const SegmentPart part : segment_parts)
        if (const auto removed = store.remove(object_key(segment, part), stop); !removed) return removed;
    return {};
}

base::Result<std::vector<base::Byte>> fetch_index(ObjectStore& store, const tiering::SegmentMetadata& segment,
                                                  SegmentPart part, std::stop_token stop) {
    const std::string key = object_key(segment, part);
    const tiering::CustomMetadata& custom = segment.custom_metadata;
    if (part == SegmentPart::log || !custom || custom->size() != custom_metadata_size || custom->front() != 0)
        return corrupt_object(store, key, "the segment's metadata has no checksum for it");

    const base::Byte* entry = custom->data() + custom_metadata_position(part);
    const std::size_t size = base::load_be<std::uint32_t>(entry);

    std::vector<base::Byte> bytes;
    // The size is untrusted, so memory grows only with what the store returns.
    for (std::size_t at = 0; at < size; at = bytes.size()) {
        bytes.resize(std::min(size, at + index_piece_bytes));
        const auto got = store.read(key, std::span(bytes).subspan(at), at, stop);
        if (!got) return got.error();
        if (at + *got < bytes.size())
            return corrupt_object(store, key, fmt::format("it is shorter than {} bytes", size));
    }

    if (base::crc32c(bytes) != base::load_be<std::uint32_t>(entry + 4))
        return corrupt_object(store, key, "its checksum does not match");
    return bytes;
}

} // namespace remote_storage
