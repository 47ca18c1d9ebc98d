#include "kafka/remote_storage/segment_keys.h"

#include "kafka/tiering/segment_metadata.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>

namespace remote_storage {
namespace {

constexpr std::array<std::string_view, segment_parts.size()> part_suffixes{
    "index", "timeindex", "txnindex", "snapshot", "leader_epoch_checkpoint", "checksums", "log"};
constexpr std::size_t uuid_text_length = 22;
/// With the partition and the topic ID, a folder's name then stays within 255 bytes.
constexpr std::size_t max_topic_length_in_key = 220;

bool is_topic_character(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '.' || c == '-';
}

/// Removes "-UUID" from the end of `text`.
std::optional<base::Uuid> take_trailing_uuid(std::string_view& text) {
    if (text.size() <= uuid_text_length) return std::nullopt;
    const auto id = base::Uuid::parse(text.substr(text.size() - uuid_text_length));
    text.remove_suffix(uuid_text_length + 1);
    return id;
}

} // namespace

std::string partition_prefix(std::string_view topic, std::int32_t partition, const base::TopicId& topic_id) {
    std::string name(topic.substr(0, max_topic_length_in_key));
    for (char& c : name)
        if (!is_topic_character(c)) c = '_';
    return fmt::format("{}-{}-{}/", name, partition, topic_id.text());
}

std::string object_key(const ObjectName& name) {
    return fmt::format("{}{:020}-{}.{}", partition_prefix(name.topic, name.partition, name.topic_id),
                       name.base_offset.value, name.segment_id.text(),
                       part_suffixes.at(static_cast<std::size_t>(name.part)));
}

std::string object_key(const tiering::SegmentMetadata& segment, SegmentPart part) {
    const tiering::TopicIdPartition& of = segment.partition;
    return object_key(
        ObjectName{of.topic, of.partition, of.topic_id, segment.start_offset, segment.id, part});
}

std::optional<ObjectName> parse_object_key(std::string_view key) {
    const std::size_t slash = key.find('/'), dot = key.rfind('.');
    if (dot == key.npos || slash > dot) return std::nullopt;

    std::string_view folder = key.substr(0, slash), file = key.substr(slash + 1, dot - slash - 1);
    const auto topic_id = take_trailing_uuid(folder), segment_id = take_trailing_uuid(file);
    const auto suffix = std::ranges::find(part_suffixes, key.substr(dot + 1));
    const std::size_t dash = folder.rfind('-');
    if (!topic_id || !segment_id || suffix == part_suffixes.end() || dash == key.npos) return std::nullopt;

    ObjectName name;
    name.topic = folder.substr(0, dash);
    name.topic_id = *topic_id;
    name.segment_id = *segment_id;
    name.part = static_cast<SegmentPart>(suffix - part_suffixes.begin());
    std::from_chars(folder.data() + dash + 1, folder.data() + folder.size(), name.partition);
    std::from_chars(file.data(), file.data() + file.size(), name.base_offset.value);

    // The comparison also rejects malformed numbers and separators.
    if (name.base_offset.value < 0 || object_key(name) != key) return std::nullopt;
    return name;
}

} // namespace remote_storage
