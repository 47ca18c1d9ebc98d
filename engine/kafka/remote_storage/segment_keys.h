#pragma once
// The keys of a remote segment's objects: TOPIC-PARTITION-TOPICID/BASEOFFSET-SEGMENTID.SUFFIX. Any thread.
// Source: Apache Kafka's LocalTieredStorage, which has every part except `checksums`.

#include "base/types.h"
#include "base/uuid.h"

#include <array>
#include <optional>
#include <string>

namespace tiering {
struct SegmentMetadata;
}

namespace remote_storage {

/// The objects of one segment. The order is part of the stored custom metadata.
enum class SegmentPart {
    offset_index,
    time_index,
    transaction_index,
    producer_snapshot,
    leader_epochs,
    checksums, ///< See chunk_index.h.
    log,
};
inline constexpr std::array segment_parts{SegmentPart::offset_index,
                                          SegmentPart::time_index,
                                          SegmentPart::transaction_index,
                                          SegmentPart::producer_snapshot,
                                          SegmentPart::leader_epochs,
                                          SegmentPart::checksums,
                                          SegmentPart::log};

struct ObjectName {
    std::string topic;
    std::int32_t partition = 0;
    base::TopicId topic_id;
    base::Offset base_offset;
    base::Uuid segment_id;
    SegmentPart part = SegmentPart::log;
    bool operator==(const ObjectName&) const = default;
};

/// The prefix of a partition's keys, with its final "/". Characters that a topic name cannot have become "_",
/// and a long name is cut so that the folder's name fits a file system. The topic ID keeps prefixes distinct.
std::string partition_prefix(std::string_view topic, std::int32_t partition, const base::TopicId& topic_id);
std::string object_key(const ObjectName& name);
std::string object_key(const tiering::SegmentMetadata& segment, SegmentPart part = SegmentPart::log);
/// Returns nullopt unless object_key() produces exactly this key. Identify the topic by its ID.
std::optional<ObjectName> parse_object_key(std::string_view key);

} // namespace remote_storage
