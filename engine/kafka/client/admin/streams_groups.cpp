#include "kafka/client/admin/streams_groups.h"

#include "kafka/client/coordinators.h"
#include "kafka/wire/messages/metadata.h"

#include <algorithm>
#include <map>

namespace client {
namespace {

using DescribedStreams = wire::StreamsGroupDescribeResponse::DescribedGroup;
using PartitionCounts = std::map<std::string, std::int64_t>;

/// The input topics by subtopology id.
std::map<std::string, std::vector<std::string>> inputs_of(const DescribedStreams& group) {
    std::map<std::string, std::vector<std::string>> inputs;
    if (!group.topology || !group.topology->subtopologies) return inputs;
    for (const auto& subtopology : *group.topology->subtopologies) {
        auto& names = inputs[subtopology.subtopology_id] = subtopology.source_topics;
        for (const auto& topic : subtopology.repartition_source_topics) names.push_back(topic.name);
    }
    return inputs;
}

wire::MetadataRequest request_for_merged_inputs(const wire::StreamsGroupDescribeResponse& response) {
    wire::MetadataRequest request;
    request.allow_auto_topic_creation = false;
    request.topics.emplace();
    for (const DescribedStreams& group : response.groups) {
        for (const auto& [id, names] : inputs_of(group)) {
            if (names.size() > 1)
                for (const std::string& name : names) request.topics->emplace_back().name = name;
        }
    }
    return request;
}

GroupDetails streams_group_details(const DescribedStreams& from, const PartitionCounts& counts) {
    GroupDetails group;
    group.id = from.group_id;
    group.state = from.group_state;
    if (!from.members.empty())
        group.assignor = "sticky"; // The response does not name it. Kafka 4.3 has no other.

    auto inputs = inputs_of(from);
    for (const auto& entry : from.members) {
        GroupMember& member = group.members.emplace_back();
        member.id = entry.member_id;
        member.client_id = entry.client_id;
        member.host = entry.client_host;
        member.instance = entry.instance_id;
        member.rack = entry.rack_id;

        for (const auto& tasks : entry.assignment.active_tasks) {
            for (const std::string& topic : inputs[tasks.subtopology_id]) {
                for (const std::int32_t partition : tasks.partitions) {
                    if (!counts.contains(topic) || partition < counts.at(topic))
                        member.partitions.emplace_back(topic, partition);
                }
            }
        }
        std::ranges::sort(member.partitions);
    }

    return group;
}

} // namespace

Awaitable<base::Result<std::vector<GroupDetails>>>
streams_details(std::shared_ptr<Connection> broker, const wire::StreamsGroupDescribeResponse& response) {
    const wire::MetadataRequest request = request_for_merged_inputs(response);
    wire::MetadataResponse metadata;
    if (!request.topics->empty()) {
        const auto done = co_await broker->call(request, metadata);
        if (!done) co_return done.error();
    }

    PartitionCounts counts;
    for (const auto& topic : metadata.topics) counts[topic.name.value_or("")] = std::ssize(topic.partitions);

    std::vector<GroupDetails> all;
    for (const DescribedStreams& group : response.groups) all.push_back(streams_group_details(group, counts));
    co_return all;
}

Awaitable<base::Result<GroupDetails>> describe_streams_group(const ClusterClient& cluster, std::string id) {
    const StatePtr state = cluster.state();
    wire::StreamsGroupDescribeRequest request;
    request.group_ids.push_back(id);

    const auto error_of = [](const wire::StreamsGroupDescribeResponse& response) {
        return single_group_error(response.groups);
    };
    const auto done = co_await call_coordinator<wire::StreamsGroupDescribeResponse>(state, group_coordinator,
                                                                                    id, request, error_of);
    if (!done) co_return done.error();

    const auto broker = co_await state->any_connection();
    if (!broker) co_return broker.error();

    auto details = co_await streams_details(*broker, *done);
    if (!details) co_return details.error();
    co_return std::move(details->front());
}

} // namespace client
