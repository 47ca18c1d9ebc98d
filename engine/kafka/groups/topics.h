#pragma once
// The coordinator's view of the cluster's topics. It is queried synchronously on the coordinator's thread.

#include "base/uuid.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace groups {

/// Partition indexes by topic.
using Partitions = std::map<base::TopicId, std::set<std::int32_t>>;

class Topics {
public:
    struct Topic {
        base::TopicId id;
        std::string_view name; ///< Valid until the topics change.
        std::int32_t partitions = 0;
    };
    virtual ~Topics() = default;
    virtual std::optional<Topic> find(std::string_view name) const = 0;
    virtual std::optional<Topic> find(const base::TopicId& id) const = 0;
    /// Visits the topics in the order of their names.
    virtual void each(const std::function<void(const Topic&)>& visit) const = 0;
    /// Changes when a topic is created, deleted or given more partitions, and when ACLs change.
    virtual std::uint64_t version() const = 0;

    bool has(std::string_view name, std::int32_t partition) const {
        const auto topic = find(name);
        return topic && partition >= 0 && partition < topic->partitions;
    }
};

/// The topics of a subscription that exist, by name. Valid until the topics change.
using SubscribedTopics = std::map<std::string_view, Topics::Topic>;

void add_existing(SubscribedTopics& subscribed, const std::set<std::string>& names, const Topics& topics);

/// Hashes the ids and partition counts to detect changes. Returns 0 if there is no topic.
std::int64_t hash_topic_metadata(const SubscribedTopics& subscribed);

} // namespace groups
