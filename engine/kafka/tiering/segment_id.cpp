#include "kafka/tiering/segment_id.h"

#include "base/crc32c.h"

namespace tiering {

namespace {

// An id is a checksum (3 bytes), the image offset (5), the leader epoch (4) and the sequence (4).
constexpr int image_offset_bits = 40;
constexpr std::uint64_t image_offset_mask = (std::uint64_t{1} << image_offset_bits) - 1;
constexpr std::size_t id_epoch_at = 8, id_sequence_at = 12;
/// The top bit is clear, so that the id's text does not start with '-'.
constexpr std::uint32_t id_checksum_mask = 0x7fffff;

} // namespace

base::Uuid make_segment_id(const TopicIdPartition& partition, SegmentOrigin origin, std::uint32_t sequence) {
    base::Uuid id;
    const std::uint64_t offset = static_cast<std::uint64_t>(origin.image_offset.value) & image_offset_mask;
    base::store_be(id.bytes.data(), offset);
    base::store_be(id.bytes.data() + id_epoch_at, origin.leader_epoch.value);
    base::store_be(id.bytes.data() + id_sequence_at, sequence);

    const auto salt = base::crc32c(partition.topic_id.bytes, static_cast<std::uint32_t>(partition.partition));
    const std::uint64_t checksum = base::crc32c(id.bytes, salt) & id_checksum_mask;
    base::store_be(id.bytes.data(), checksum << image_offset_bits | offset);
    return id;
}

SegmentOrigin origin_of(const SegmentMetadata& segment) {
    const base::Byte* bytes = segment.id.bytes.data();
    const auto offset = static_cast<std::int64_t>(base::load_be<std::uint64_t>(bytes) & image_offset_mask);
    const SegmentOrigin origin{base::LeaderEpoch(base::load_be<std::int32_t>(bytes + id_epoch_at)),
                               base::Offset(offset)};
    const auto sequence = base::load_be<std::uint32_t>(bytes + id_sequence_at);
    return make_segment_id(segment.partition, origin, sequence) == segment.id ? origin : SegmentOrigin();
}

} // namespace tiering
