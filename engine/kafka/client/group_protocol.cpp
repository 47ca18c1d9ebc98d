#include "kafka/client/group_protocol.h"

#include "kafka/wire/codec.h"
#include "kafka/wire/limits.h"
#include "kafka/wire/messages/control_records.h"

#include <algorithm>
#include <set>

namespace client {
namespace {

constexpr std::size_t version_size = sizeof(std::int16_t);
constexpr std::int16_t base_protocol_version = 0; // Every consumer supports this version.

/// Newer versions only append fields, so decoding a prefix is enough.
template <class Message>
std::optional<Message> read(const std::vector<base::Byte>& bytes) {
    if (bytes.size() < version_size) return std::nullopt;

    const std::int16_t version =
        std::clamp<std::int16_t>(base::load_be<std::int16_t>(bytes.data()), 0, Message::api.versions.max);
    // Any member can write these bytes. A partition takes four, and its topic's name has at most 249.
    const wire::DecodeLimits limits{wire::client_limits.max_elements, 128 * bytes.size()};

    Message message;
    if (!wire::decode_prefix(base::Buffer::copy_of(bytes).slice(version_size), version, message, limits))
        return std::nullopt;
    return message;
}

std::vector<base::Byte> write(const wire::Message& message) {
    std::vector<base::Byte> bytes(version_size); // The version prefix, 0.
    for (const base::Buffer& part : wire::encode(message, base_protocol_version)) {
        const base::Bytes more = part.bytes();
        bytes.insert(bytes.end(), more.begin(), more.end());
    }
    return bytes;
}

} // namespace

std::vector<base::Byte> encode_subscription(std::vector<std::string> topics) {
    wire::ConsumerProtocolSubscription subscription;
    subscription.topics = std::move(topics);
    return write(subscription);
}

std::optional<std::string> decode_rack(const std::vector<base::Byte>& subscription) {
    const auto wanted = read<wire::ConsumerProtocolSubscription>(subscription);
    return wanted ? wanted->rack_id : std::nullopt;
}

TopicPartitions decode_assignment(const std::vector<base::Byte>& assignment) {
    TopicPartitions partitions;
    const auto given = read<wire::ConsumerProtocolAssignment>(assignment);
    if (!given) return partitions;
    for (const auto& topic : given->assigned_partitions)
        for (const std::int32_t partition : topic.partitions) partitions.emplace_back(topic.topic, partition);
    return partitions;
}

std::vector<wire::SyncGroupRequest::SyncGroupRequestAssignment>
assign_ranges(const std::vector<wire::JoinGroupResponse::JoinGroupResponseMember>& members,
              const std::map<std::string, std::int32_t>& counts) {
    std::map<std::string, std::set<std::string>> readers; ///< Members by topic.
    std::map<std::string, wire::ConsumerProtocolAssignment> given;
    for (const auto& member : members) {
        given[member.member_id];
        const auto wanted = read<wire::ConsumerProtocolSubscription>(member.metadata);
        if (!wanted) continue;
        for (const std::string& topic : wanted->topics) readers[topic].insert(member.member_id);
    }

    for (const auto& [topic, ids] : readers) {
        const auto count = counts.find(topic);
        if (count == counts.end()) continue;

        const auto each = count->second / static_cast<std::int32_t>(ids.size());
        auto extra = count->second % static_cast<std::int32_t>(ids.size());
        std::int32_t next = 0;

        for (const std::string& id : ids) {
            const std::int32_t end = next + each + (extra-- > 0 ? 1 : 0);
            if (next == end) continue;
            auto& part = given[id].assigned_partitions.emplace_back();
            part.topic = topic;
            while (next < end) part.partitions.push_back(next++);
        }
    }

    std::vector<wire::SyncGroupRequest::SyncGroupRequestAssignment> assignments;
    for (const auto& [id, part] : given) {
        auto& one = assignments.emplace_back();
        one.member_id = id;
        one.assignment = write(part);
    }
    return assignments;
}

} // namespace client
