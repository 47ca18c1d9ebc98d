#pragma once
// The members and committed offsets of each consumer group. They are published on every change. Values only;
// any thread.

#include "api/commands/group_commands.h"

#include <algorithm>

namespace api {

struct GroupKey {
    std::string id;
    auto operator<=>(const GroupKey&) const = default;
};

struct GroupRow {
    std::string id;
    std::string state; ///< Kafka's name of the group state.
    std::int32_t members = 0;
    std::vector<GroupOffset> offsets; ///< Committed offsets, sorted by topic and partition.
    /// Each member with its partitions. In some rebalances, none has any.
    std::vector<GroupMember> assignments{};
    std::string type{}; ///< As in Group.

    /// The wall time at which this state was first seen, and for how long it may have existed by then.
    std::int64_t observed_ms = 0, max_delay_ms = 0;

    /// Sorted.
    std::vector<std::string> assigned_topics() const {
        std::vector<std::string> topics;
        for (const GroupMember& member : assignments) {
            for (const GroupMember::Partition& assigned : member.partitions)
                if (!std::ranges::contains(topics, assigned.topic)) topics.push_back(assigned.topic);
        }
        std::ranges::sort(topics);
        return topics;
    }
};

} // namespace api
