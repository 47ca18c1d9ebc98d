#include "kafka/client/admin/share_groups.h"

#include "kafka/client/admin/group_details.h"
#include "kafka/client/coordinators.h"
#include "kafka/wire/messages/groups/share_group_offsets.h"
#include "kafka/wire/messages/groups/share_groups.h"

#include <algorithm>

namespace client {
namespace {

base::Error first_rejection(const wire::AlterShareGroupOffsetsResponse& response) {
    if (response.error_code != 0) return broker_error(response.error_code, response.error_message);
    for (const auto& topic : response.responses) {
        for (const auto& partition : topic.partitions)
            if (partition.error_code != 0) return broker_error(partition.error_code, partition.error_message);
    }
    return no_error();
}

} // namespace

Awaitable<base::Result<GroupDetails>> describe_share_group(const ClusterClient& cluster, std::string id) {
    const StatePtr state = cluster.state();
    wire::ShareGroupDescribeRequest request;
    request.group_ids.push_back(id);

    const auto error_of = [](const wire::ShareGroupDescribeResponse& response) {
        return single_group_error(response.groups);
    };
    const auto done = co_await call_coordinator<wire::ShareGroupDescribeResponse>(state, group_coordinator,
                                                                                  id, request, error_of);
    if (!done) co_return done.error();
    co_return details_of(done->groups[0]);
}

Awaitable<base::Result<std::vector<GroupOffset>>> share_group_offsets(const ClusterClient& cluster,
                                                                      std::string id) {
    const StatePtr state = cluster.state();
    wire::DescribeShareGroupOffsetsRequest request; // All topics.
    request.groups.emplace_back().group_id = id;

    const auto error_of = [](const wire::DescribeShareGroupOffsetsResponse& response) {
        return single_group_error(response.groups);
    };
    const auto done = co_await call_coordinator<wire::DescribeShareGroupOffsetsResponse>(
        state, group_coordinator, id, request, error_of);
    if (!done) co_return done.error();

    std::vector<GroupOffset> offsets;
    for (const auto& topic : done->groups[0].topics) {
        for (const auto& partition : topic.partitions) {
            if (partition.error_code != 0 || partition.start_offset < 0) continue;

            GroupOffset& offset = offsets.emplace_back();
            offset.topic = topic.topic_name;
            offset.partition = partition.partition_index;
            offset.offset = partition.start_offset;
            offset.leader_epoch = partition.leader_epoch;
        }
    }

    std::ranges::sort(offsets, {}, [](const GroupOffset& it) { return std::pair(it.topic, it.partition); });
    co_return offsets;
}

Awaitable<base::Result<>> alter_share_group_offsets(const ClusterClient& cluster, std::string id,
                                                    std::vector<GroupOffset> offsets) {
    const StatePtr state = cluster.state();

    wire::AlterShareGroupOffsetsRequest request;
    request.group_id = id;
    for (const GroupOffset& offset : offsets) {
        if (request.topics.empty() || request.topics.back().topic_name != offset.topic)
            request.topics.emplace_back().topic_name = offset.topic;
        auto& partition = request.topics.back().partitions.emplace_back();
        partition.partition_index = offset.partition;
        partition.start_offset = offset.offset;
    }

    const auto error_of = [](const wire::AlterShareGroupOffsetsResponse& response) {
        return first_rejection(response);
    };
    const auto done = co_await call_coordinator<wire::AlterShareGroupOffsetsResponse>(
        state, group_coordinator, id, request, error_of);
    if (!done) co_return done.error();
    co_return base::Result<>();
}

Awaitable<base::Result<>> delete_share_group_offsets(const ClusterClient& cluster, std::string id,
                                                     std::string topic) {
    const StatePtr state = cluster.state();
    wire::DeleteShareGroupOffsetsRequest request;
    request.group_id = id;
    request.topics.emplace_back().topic_name = topic;

    const auto error_of = [](const wire::DeleteShareGroupOffsetsResponse& response) {
        if (response.error_code != 0) return broker_error(response.error_code, response.error_message);
        return first_error(response.responses, "the topic");
    };
    const auto done = co_await call_coordinator<wire::DeleteShareGroupOffsetsResponse>(
        state, group_coordinator, id, request, error_of);
    if (!done) co_return done.error();
    co_return base::Result<>();
}

} // namespace client
