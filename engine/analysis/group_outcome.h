#pragma once
// Predicts how a loss (what_if.h) affects consumer groups: their coordinator, their partitions and their
// members. A group's coordinator is the leader of its partition of __consumer_offsets. Pure; any thread.

#include "analysis/what_if.h"
#include "api/commands/group_commands.h"

namespace api {

/// Returns the member's AZ from its client.rack or its subnet, or an empty string if unknown.
std::string az_of(const RowStore& rows, const GroupMember& member);

struct GroupOutcome {
    std::string group;
    std::vector<std::string> lost; ///< The client IDs of members in the lost AZ.
    std::int32_t members = 0;      ///< The current member count.
    bool coordinator_moves = false;
    std::int32_t coordinator = -1; ///< After the loss. With -1, members can neither join nor commit.
    std::int32_t unread = 0;       ///< Partitions that go offline.
    std::int32_t moved = 0;        ///< Partitions that get a new leader.
    std::int32_t partitions = 0;   ///< Partitions that are assigned or have committed offsets.
};

/// Returns the affected groups, worst first. `prediction` must come from the same rows and loss.
std::vector<GroupOutcome> affected_groups(const RowStore& rows, const Loss& loss, const WhatIf& prediction,
                                          const std::vector<Group>& groups);

} // namespace api
