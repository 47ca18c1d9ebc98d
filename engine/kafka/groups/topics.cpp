#include "kafka/groups/topics.h"

namespace groups {

void add_existing(SubscribedTopics& subscribed, const std::set<std::string>& names, const Topics& topics) {
    for (const std::string& name : names) {
        if (const auto topic = topics.find(name))
            subscribed.try_emplace(subscribed.end(), topic->name, *topic);
    }
}

std::int64_t hash_topic_metadata(const SubscribedTopics& subscribed) {
    constexpr std::uint64_t offset = 0xcbf29ce484222325, prime = 0x100000001b3; // FNV-1a
    std::uint64_t hash = offset;
    for (const auto& [name, topic] : subscribed) {
        for (const base::Byte byte : topic.id.bytes) hash = (hash ^ byte) * prime;
        hash = (hash ^ static_cast<std::uint32_t>(topic.partitions)) * prime;
    }
    return subscribed.empty() ? 0 : static_cast<std::int64_t>(hash);
}

} // namespace groups
