#pragma once
// The `__consumer_offsets` records of consumer, share and streams groups. Each holds one aspect of a group or
// member. Any thread. Source: KIP-848, KIP-932, KIP-1071.

#include "base/result.h"
#include "kafka/records/builder.h"
#include "kafka/wire/messages/groups/consumer_group_records.h"
#include "kafka/wire/messages/groups/share_group_records.h"
#include "kafka/wire/messages/groups/streams_group_records.h"
#include "kafka/wire/prefixed.h"

#include <optional>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>

namespace groups {

/// The content of one record. An entry without a value is a tombstone.
template <class Value>
struct Entry {
    std::string name; ///< The member id or regex. Empty for a group-level record.
    std::optional<Value> value;
};

/// A record with its group id. `Record` is a variant of entries.
template <class Record>
struct GroupScoped {
    std::string group;
    Record record;
};

template <class... Values>
bool is_tombstone(const std::variant<Entry<Values>...>& record) {
    return std::visit([](const auto& entry) { return !entry.value.has_value(); }, record);
}

namespace detail {

template <class Value, class... Others>
inline constexpr bool is_one_of = (std::is_same_v<Value, Others> || ...);

/// A key has either the group id alone, or the group id and a member id or regex.
template <class Value>
inline constexpr bool is_group_level =
    is_one_of<Value, wire::ConsumerGroupMetadataValue, wire::ConsumerGroupTargetAssignmentMetadataValue,
              wire::ShareGroupMetadataValue, wire::ShareGroupTargetAssignmentMetadataValue,
              wire::ShareGroupStatePartitionMetadataValue, wire::StreamsGroupMetadataValue,
              wire::StreamsGroupTopologyValue, wire::StreamsGroupTargetAssignmentMetadataValue>;

template <class Value>
std::vector<base::Byte> entry_key(const std::string& group, const std::string& name) {
    if constexpr (is_group_level<Value>) {
        wire::ConsumerGroupMetadataKey key;
        key.group_id = group;
        return wire::with_prefix(Value::api.key, key, 0);
    } else {
        wire::ConsumerGroupMemberMetadataKey key;
        key.group_id = group;
        key.member_id = name;
        return wire::with_prefix(Value::api.key, key, 0);
    }
}

template <class Record, class Value>
base::Result<std::optional<GroupScoped<Record>>> parse_entry(base::Bytes fields,
                                                             std::optional<base::Bytes> value) {
    GroupScoped<Record> record;
    Entry<Value> entry;

    if constexpr (is_group_level<Value>) {
        wire::ConsumerGroupMetadataKey key;
        if (const auto read = wire::decode(base::Buffer::copy_of(fields), 0, key); !read) return read.error();
        record.group = std::move(key.group_id);
    } else {
        wire::ConsumerGroupMemberMetadataKey key;
        if (const auto read = wire::decode(base::Buffer::copy_of(fields), 0, key); !read) return read.error();
        record.group = std::move(key.group_id);
        entry.name = std::move(key.member_id);
    }

    if (value) {
        auto read = wire::read_value<Value>(*value);
        if (!read) return read.error();
        entry.value = std::move(*read);
    }

    record.record = std::move(entry);
    return std::optional(std::move(record));
}

template <class Record, class... Values>
base::Result<std::optional<GroupScoped<Record>>> parse_any(std::int16_t type, base::Bytes fields,
                                                           std::optional<base::Bytes> value,
                                                           const std::variant<Entry<Values>...>*) {
    base::Result<std::optional<GroupScoped<Record>>> parsed = std::optional<GroupScoped<Record>>();
    ((type == Values::api.key && (parsed = parse_entry<Record, Values>(fields, value), true)) || ...);
    return parsed;
}

} // namespace detail

template <class... Values>
records::KeyValue to_log(const std::string& group, const std::variant<Entry<Values>...>& record) {
    return std::visit(
        [&group]<class Value>(const Entry<Value>& entry) {
            records::KeyValue written{detail::entry_key<Value>(group, entry.name), std::nullopt};
            if (entry.value) written.value = wire::with_prefix(0, *entry.value, 0);
            return written;
        },
        record);
}

/// Returns nullopt for a record of another type. Error: CORRUPT_MESSAGE.
template <class Record>
base::Result<std::optional<GroupScoped<Record>>> parse_entries(base::Bytes key,
                                                               std::optional<base::Bytes> value) {
    if (key.size() < wire::prefix_size)
        return base::Error(kafka::ErrorCode::corrupt_message, "the record key has no type");
    const auto type = base::load_be<std::int16_t>(key.data());
    return detail::parse_any<Record>(type, key.subspan(wire::prefix_size), value,
                                     static_cast<const Record*>(nullptr));
}

} // namespace groups
