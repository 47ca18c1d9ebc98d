// DescribeGroups, ConsumerGroupDescribe and ListGroups.
#include "kafka/groups/codes.h"
#include "kafka/groups/coordinator.h"

#include <algorithm>
#include <fmt/format.h>

namespace groups {

using kafka::ErrorCode;

namespace {

constexpr std::int8_t classic_member_type = 0, consumer_member_type = 1;

/// Adds topic names to an assignment. Deleted topics are left out.
template <class Held>
wire::ConsumerGroupDescribeResponse::Assignment named(const std::vector<const Held*>& all,
                                                      const Topics& topics) {
    std::map<base::TopicId, std::set<std::int32_t>> partitions;
    for (const Held* held : all) {
        for (const auto& [topic, indexes] : *held) {
            for (const auto& index : indexes) {
                if constexpr (std::is_same_v<Held, Partitions>)
                    partitions[topic].insert(index);
                else
                    partitions[topic].insert(index.first);
            }
        }
    }

    wire::ConsumerGroupDescribeResponse::Assignment assignment;
    for (const auto& [id, indexes] : partitions) {
        const auto topic = topics.find(id);
        if (!topic) continue;

        auto& row = assignment.topic_partitions.emplace_back();
        row.topic_id = id;
        row.topic_name = topic->name;
        row.partitions = {indexes.begin(), indexes.end()};
    }

    return assignment;
}

wire::ConsumerGroupDescribeResponse::Member
describe_consumer(const ConsumerMember& member, const Partitions& target, const Topics& topics) {
    wire::ConsumerGroupDescribeResponse::Member described;
    described.member_id = member.id;
    described.instance_id = member.instance_id;
    described.rack_id = member.rack_id;
    described.member_epoch = member.epoch;
    described.client_id = member.client_id;
    described.client_host = member.client_host;
    described.subscribed_topic_names = {member.topics.begin(), member.topics.end()};
    described.subscribed_topic_regex = member.pattern;
    described.member_type = member.classic ? classic_member_type : consumer_member_type;

    // A member still owns the partitions that it is revoking.
    described.assignment = named<HeldPartitions>({&member.assigned, &member.revoking}, topics);
    described.target_assignment = named<Partitions>({&target}, topics);
    return described;
}

} // namespace

wire::DescribeGroupsResponse::DescribedGroup Coordinator::describe(const std::string& id) const {
    wire::DescribeGroupsResponse::DescribedGroup row;
    row.group_id = id;
    row.group_state = dead_state_name;

    const Group* group = find(id);
    if (!group || group->removing || group->consumers || group->streams) return row;

    const bool stable = group->state() == State::stable;
    row.group_state = state_name(group->state());
    row.protocol_type = group->protocol_type().value_or("");
    if (stable) row.protocol_data = group->protocol().value_or("");

    for (const auto& [member_id, member] : group->members()) {
        auto& described = row.members.emplace_back();
        described.member_id = member_id;
        described.group_instance_id = member.instance_id;
        described.client_id = member.client_id;
        described.client_host = member.client_host;
        described.member_assignment = member.assignment;
        if (!stable) continue; // The protocol is not final yet.
        if (const auto* metadata = member.metadata(row.protocol_data)) described.member_metadata = *metadata;
    }

    return row;
}

wire::ConsumerGroupDescribeResponse::DescribedGroup
Coordinator::describe_consumers(const std::string& id) const {
    wire::ConsumerGroupDescribeResponse::DescribedGroup row;
    row.group_id = id;

    const Group* group = find(id);
    if (!group || group->removing || !group->consumers) {
        row.error_code = to_wire(ErrorCode::group_id_not_found);
        row.error_message = group ? fmt::format("Group {} is not a consumer group.", id)
                                  : fmt::format("Group {} not found.", id);
        return row;
    }

    const ConsumerGroup& state = group->consumers->state;
    row.group_state = state.state_name();
    row.group_epoch = state.epoch();
    row.assignment_epoch = state.assignment_epoch();
    row.assignor_name = state.preferred_assignor().value_or(settings_.consumer_assignors.at(0));

    for (const auto& [member_id, member] : state.members())
        row.members.push_back(describe_consumer(member, state.target(member_id), topics_));
    return row;
}

std::vector<wire::ListGroupsResponse::ListedGroup>
Coordinator::list(const wire::ListGroupsRequest& filters) const {
    std::vector<wire::ListGroupsResponse::ListedGroup> rows;
    for (const auto& [id, group] : groups_) {
        const std::string_view type = group->type_name();
        const std::string_view state = group->state_name();
        if (group->removing || !matches_filter(filters.types_filter, type) ||
            !matches_filter(filters.states_filter, state))
            continue;

        auto& row = rows.emplace_back();
        row.group_id = id;
        row.protocol_type =
            group->consumers || group->streams ? std::string(type) : group->protocol_type().value_or("");
        row.group_state = state;
        row.group_type = type;
    }

    return rows;
}

} // namespace groups
