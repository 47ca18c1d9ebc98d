#include "kafka/client/admin/group_details.h"

#include "kafka/client/group_protocol.h"

namespace client {

std::vector<GroupRow> rows_of(const wire::ListGroupsResponse& response) {
    std::vector<GroupRow> rows;
    for (const auto& entry : response.groups) {
        GroupRow& row = rows.emplace_back();
        row.id = entry.group_id;
        row.state = entry.group_state;
        row.type = entry.group_type;
        row.protocol = entry.protocol_type;
    }

    return rows;
}

GroupDetails details_of(const wire::DescribeGroupsResponse::DescribedGroup& from) {
    GroupDetails group;
    group.id = from.group_id;
    group.state = from.group_state;
    group.assignor = from.protocol_data;

    for (const auto& entry : from.members) {
        GroupMember& member = group.members.emplace_back();
        member.id = entry.member_id;
        member.client_id = entry.client_id;
        member.host = entry.client_host;
        member.instance = entry.group_instance_id;
        member.rack = decode_rack(entry.member_metadata);
        member.partitions = decode_assignment(entry.member_assignment);
    }

    return group;
}

GroupDetails details_of(const wire::ConsumerGroupDescribeResponse::DescribedGroup& from) {
    GroupDetails group;
    group.id = from.group_id;
    group.state = from.group_state;
    group.assignor = from.assignor_name;

    for (const auto& entry : from.members) {
        GroupMember& member = group.members.emplace_back();
        member.id = entry.member_id;
        member.client_id = entry.client_id;
        member.host = entry.client_host;
        member.instance = entry.instance_id;
        member.rack = entry.rack_id;
        for (const auto& topic : entry.assignment.topic_partitions) {
            for (const std::int32_t partition : topic.partitions)
                member.partitions.emplace_back(topic.topic_name, partition);
        }
    }

    return group;
}

GroupDetails details_of(const wire::ShareGroupDescribeResponse::DescribedGroup& from) {
    GroupDetails group;
    group.id = from.group_id;
    group.state = from.group_state;
    group.assignor = from.assignor_name;

    for (const auto& entry : from.members) {
        GroupMember& member = group.members.emplace_back();
        member.id = entry.member_id;
        member.client_id = entry.client_id;
        member.host = entry.client_host;
        member.rack = entry.rack_id;
        for (const auto& topic : entry.assignment.topic_partitions) {
            for (const std::int32_t partition : topic.partitions)
                member.partitions.emplace_back(topic.topic_name, partition);
        }
    }

    return group;
}

} // namespace client
