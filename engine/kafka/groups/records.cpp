#include "kafka/groups/records.h"

#include "kafka/wire/prefixed.h"

#include <utility>

namespace groups {

using kafka::ErrorCode;
using wire::prefix_size;
using wire::read_value;

namespace {

/// The type of offset keys before Kafka 0.9. The fields are the same as today's.
constexpr std::int16_t legacy_offset_type = 0;
constexpr std::int16_t offset_version = 3;
constexpr std::int16_t expiring_offset_version = 1; ///< The only version with an expiry timestamp.
constexpr std::int16_t group_version = 3;

std::vector<base::Byte> offset_key(const std::string& group, const std::string& topic,
                                   std::int32_t partition) {
    wire::OffsetCommitKey key;
    key.group = group;
    key.topic = topic;
    key.partition = partition;
    return with_prefix(wire::OffsetCommitKey::api.key, key, 0);
}

std::vector<base::Byte> group_key(const std::string& group) {
    wire::GroupMetadataKey key;
    key.group = group;
    return with_prefix(wire::GroupMetadataKey::api.key, key, 0);
}

} // namespace

records::KeyValue offset_record(const std::string& group, const std::string& topic, std::int32_t partition,
                                const CommittedOffset& committed) {
    wire::OffsetCommitValue value;
    value.offset = committed.offset;
    value.leader_epoch = committed.leader_epoch;
    value.metadata = committed.metadata;
    value.commit_timestamp = committed.committed_at;
    value.expire_timestamp = committed.expires_at;

    const std::int16_t version = committed.expires_at < 0 ? offset_version : expiring_offset_version;
    return {offset_key(group, topic, partition), with_prefix(version, value, version)};
}

records::KeyValue offset_tombstone(const std::string& group, const std::string& topic,
                                   std::int32_t partition) {
    return {offset_key(group, topic, partition), std::nullopt};
}

records::KeyValue group_record(const std::string& group, const wire::GroupMetadataValue& value) {
    return {group_key(group), with_prefix(group_version, value, group_version)};
}

records::KeyValue group_tombstone(const std::string& group) {
    return {group_key(group), std::nullopt};
}

base::Result<GroupLogRecord> parse_record(base::Bytes key, std::optional<base::Bytes> value) {
    if (key.size() < prefix_size)
        return base::Error(ErrorCode::corrupt_message, "the record key has no type");

    const auto type = base::load_be<std::int16_t>(key.data());
    const base::Buffer fields = base::Buffer::copy_of(key.subspan(prefix_size));

    if (type == legacy_offset_type || type == wire::OffsetCommitKey::api.key) {
        OffsetRecord record;
        if (const auto read = wire::decode(fields, 0, record.key); !read) return read.error();
        if (!value) return record;

        auto read = read_value<wire::OffsetCommitValue>(*value);
        if (!read) return read.error();
        record.committed =
            CommittedOffset{read->offset,           read->leader_epoch,     std::move(read->metadata),
                            read->commit_timestamp, read->expire_timestamp, 0};
        return record;
    }

    if (type == wire::GroupMetadataKey::api.key) {
        wire::GroupMetadataKey group;
        if (const auto read = wire::decode(fields, 0, group); !read) return read.error();

        GroupRecord record{std::move(group.group), std::nullopt};
        if (!value) return record;

        auto read = read_value<wire::GroupMetadataValue>(*value);
        if (!read) return read.error();
        record.value = std::move(*read);
        return record;
    }

    auto consumers = parse_entries<ConsumerRecord>(key, value);
    if (!consumers) return consumers.error();
    if (*consumers) return std::move(**consumers);

    auto streams = parse_entries<StreamsRecord>(key, value);
    if (!streams) return streams.error();
    if (*streams) return std::move(**streams);

    return OtherRecord{type};
}

} // namespace groups
