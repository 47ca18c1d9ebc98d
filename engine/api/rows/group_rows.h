#pragma once
// The committed offsets of each consumer group. They are published on every change, so that lag history is
// available without polling. Use DescribeGroups for members and assignments. Values only; any thread.

#include "api/commands/group_commands.h"

#include <compare>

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
    /// The topics that its members are assigned, sorted. Empty without members, and in some rebalances.
    std::vector<std::string> assigned_topics{};
};

} // namespace api
