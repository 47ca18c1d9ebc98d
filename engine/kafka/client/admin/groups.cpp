#include "kafka/client/admin/groups.h"

#include "kafka/client/admin/group_details.h"
#include "kafka/client/admin/share_groups.h"
#include "kafka/client/admin/streams_groups.h"
#include "kafka/client/concurrently.h"
#include "kafka/client/coordinators.h"
#include "kafka/wire/messages/groups/consumer_groups.h"
#include "kafka/wire/messages/groups/group_admin.h"
#include "kafka/wire/messages/groups/group_offsets.h"

#include <algorithm>
#include <fmt/format.h>

namespace client {
namespace {

// Later versions ask for several groups at once, or name topics by id.
constexpr std::int16_t max_single_group_version = 7, max_commit_by_name_version = 9;

template <class Response>
base::Error first_rejected_offset(const Response& response) {
    for (const auto& topic : response.topics) {
        for (const auto& partition : topic.partitions)
            if (partition.error_code != 0) return broker_error(partition.error_code);
    }
    return no_error();
}

/// Whether a request for one type of group has failed because the group, if it exists, is of another type.
bool is_of_other_type(const base::Error& error) {
    return error.code == kafka::ErrorCode::group_id_not_found ||
           error.code == kafka::ErrorCode::unsupported_version;
}

/// Gives each offset without a leader epoch that of its partition (KIP-320).
Awaitable<base::Result<>> add_leader_epochs(StatePtr state, std::vector<GroupOffset>& offsets) {
    std::map<std::string, std::vector<GroupOffset*>> by_topic;
    for (GroupOffset& offset : offsets)
        if (offset.leader_epoch < 0) by_topic[offset.topic].push_back(&offset);
    if (by_topic.empty()) co_return base::Result<>();

    std::vector<std::string> names;
    for (const auto& [name, of_topic] : by_topic) names.push_back(name);
    const auto metadata = co_await state->metadata(names);
    if (!metadata) co_return metadata.error();

    for (const Topic& topic : metadata->topics) {
        for (GroupOffset* offset : by_topic[topic.name]) {
            const auto index = static_cast<std::size_t>(offset->partition);
            if (index < topic.partitions.size()) offset->leader_epoch = topic.partitions[index].leader_epoch;
        }
    }
    co_return base::Result<>();
}

using GroupOutcomes = std::map<std::string, base::Error>; ///< A success has the code `none`.

/// The broker deletes the groups that it coordinates, and answers NOT_COORDINATOR for the others.
Awaitable<void> delete_coordinated_groups(StatePtr state, net::Endpoint endpoint,
                                          const std::vector<std::string>& ids, GroupOutcomes& outcomes) {
    const auto broker = co_await state->connection_to(endpoint);
    if (!broker) co_return;

    wire::DeleteGroupsRequest request;
    request.groups_names = ids;
    wire::DeleteGroupsResponse response;
    const auto done = co_await (*broker)->call(request, response);
    if (!done) co_return;

    for (const auto& result : response.results) {
        if (result.error_code == 0)
            outcomes[result.group_id] = no_error();
        else if (!kafka::retriable(static_cast<kafka::ErrorCode>(result.error_code)))
            outcomes.try_emplace(result.group_id, broker_error(result.error_code));
    }
}

Awaitable<void> delete_at_coordinator(const ClusterClient& cluster, std::string id, GroupOutcomes& outcomes) {
    const auto done = co_await delete_group(cluster, id);
    if (!done) outcomes[id] = done.error();
}

} // namespace

Awaitable<base::Result<std::vector<GroupRow>>> list_groups(const ClusterClient& cluster) {
    const StatePtr state = cluster.state();
    const wire::ListGroupsRequest request;
    const auto responses = co_await call_all_brokers<wire::ListGroupsResponse>(state, request);
    if (!responses) co_return responses.error();
    std::vector<GroupRow> rows;
    for (const auto& response : *responses) std::ranges::move(rows_of(response), std::back_inserter(rows));
    std::ranges::sort(rows, {}, &GroupRow::id);
    co_return rows;
}

Awaitable<base::Result<GroupDetails>> describe_group(const ClusterClient& cluster, std::string id) {
    const StatePtr state = cluster.state();
    const std::vector<std::string> one(1, id);

    wire::ConsumerGroupDescribeRequest newer;
    newer.group_ids = one;
    const auto judge_newer = [](const wire::ConsumerGroupDescribeResponse& response) {
        return single_group_error(response.groups);
    };
    const auto known = co_await call_coordinator<wire::ConsumerGroupDescribeResponse>(
        state, group_coordinator, id, newer, judge_newer);
    if (known) co_return details_of(known->groups[0]);

    // Fall back to DescribeGroups for classic groups and older brokers.
    if (!is_of_other_type(known.error())) co_return known.error();

    wire::DescribeGroupsRequest request;
    request.groups = one;
    const auto error_of = [](const wire::DescribeGroupsResponse& response) {
        return single_group_error(response.groups);
    };
    const auto done = co_await call_coordinator<wire::DescribeGroupsResponse>(state, group_coordinator, id,
                                                                              request, error_of);

    // Before version 6, an unknown group is reported as "Dead".
    if (done && done->groups[0].group_state != "Dead") co_return details_of(done->groups[0]);
    if (!done && done.error().code != kafka::ErrorCode::group_id_not_found) co_return done.error();

    auto streams = co_await describe_streams_group(cluster, id);
    if (streams || !is_of_other_type(streams.error())) co_return streams;

    auto sharing = co_await describe_share_group(cluster, id);
    if (sharing || !is_of_other_type(sharing.error())) co_return sharing;

    co_return base::Error(kafka::ErrorCode::group_id_not_found);
}

Awaitable<base::Result<std::vector<GroupOffset>>> group_offsets(const ClusterClient& cluster, std::string id,
                                                                bool stable) {
    const StatePtr state = cluster.state();
    wire::OffsetFetchRequest request; // All topics.
    request.group_id = id;
    request.require_stable = stable;

    const auto error_of = [](const wire::OffsetFetchResponse& response) {
        for (const auto& topic : response.topics) {
            for (const auto& partition : topic.partitions)
                if (partition.error_code != 0) return broker_error(partition.error_code);
        }
        return response.error_code == 0 ? no_error() : broker_error(response.error_code);
    };
    const auto done = co_await call_coordinator<wire::OffsetFetchResponse>(
        state, group_coordinator, id, request, error_of, max_single_group_version);
    if (!done) co_return done.error();

    std::vector<GroupOffset> offsets;
    for (const auto& topic : done->topics) {
        for (const auto& partition : topic.partitions) {
            if (partition.committed_offset < 0) continue;

            GroupOffset& offset = offsets.emplace_back();
            offset.topic = topic.name;
            offset.partition = partition.partition_index;
            offset.offset = partition.committed_offset;
            offset.leader_epoch = partition.committed_leader_epoch;
        }
    }

    if (offsets.empty()) {
        // It may be a share group, whose offsets are kept elsewhere.
        auto shared = co_await share_group_offsets(cluster, id);
        if (shared) co_return shared;
    }

    std::ranges::sort(offsets, {}, [](const GroupOffset& it) { return std::pair(it.topic, it.partition); });
    co_return offsets;
}

Awaitable<base::Result<>> commit_group_offsets(const ClusterClient& cluster, std::string id,
                                               std::vector<GroupOffset> offsets, GroupIdentity who) {
    const StatePtr state = cluster.state();
    if (who.member.empty()) {
        const auto added = co_await add_leader_epochs(state, offsets);
        if (!added) co_return added;
    }

    wire::OffsetCommitRequest request;
    request.group_id = id;
    request.member_id = who.member;
    request.generation_id_or_member_epoch = who.generation;

    for (const GroupOffset& offset : offsets) {
        auto topic = std::ranges::find(request.topics, offset.topic,
                                       &wire::OffsetCommitRequest::OffsetCommitRequestTopic::name);
        if (topic == request.topics.end()) {
            request.topics.emplace_back().name = offset.topic;
            topic = request.topics.end() - 1;
        }

        auto& partition = topic->partitions.emplace_back();
        partition.partition_index = offset.partition;
        partition.committed_offset = offset.offset;
        partition.committed_leader_epoch = offset.leader_epoch;
        partition.committed_metadata = "";
    }

    const auto error_of = [](const wire::OffsetCommitResponse& response) {
        return first_rejected_offset(response);
    };
    const auto done = co_await call_coordinator<wire::OffsetCommitResponse>(
        state, group_coordinator, id, request, error_of, max_commit_by_name_version);
    if (!done && done.error().code == kafka::ErrorCode::group_id_not_found) // It may be a share group.
        co_return co_await alter_share_group_offsets(cluster, id, std::move(offsets));
    if (!done) co_return done.error();
    co_return base::Result<>();
}

Awaitable<base::Result<>> delete_group_offsets(const ClusterClient& cluster, std::string id,
                                               std::string topic) {
    const StatePtr state = cluster.state();
    const auto committed = co_await group_offsets(cluster, id);
    if (!committed) co_return committed.error();

    wire::OffsetDeleteRequest request;
    request.group_id = id;
    auto& requested = request.topics.emplace_back();
    requested.name = topic;
    for (const GroupOffset& offset : *committed)
        if (offset.topic == topic) requested.partitions.emplace_back().partition_index = offset.partition;
    if (requested.partitions.empty()) {
        co_return base::Error(base::ErrorCategory::not_found,
                              fmt::format("Group {} has no committed offsets in topic {}.", id, topic));
    }

    const auto error_of = [](const wire::OffsetDeleteResponse& response) {
        return response.error_code == 0 ? first_rejected_offset(response) : broker_error(response.error_code);
    };
    const auto done = co_await call_coordinator<wire::OffsetDeleteResponse>(state, group_coordinator, id,
                                                                            request, error_of);
    if (done) co_return base::Result<>();

    const base::Error& error = done.error();
    if (error.code == kafka::ErrorCode::group_subscribed_to_topic) {
        co_return base::Error(
            error, fmt::format("A member of group {} subscribes to topic {}. Stop or unsubscribe it first.",
                               id, topic));
    }
    if (error.code != kafka::ErrorCode::group_id_not_found) co_return error;

    const auto shared = co_await delete_share_group_offsets(cluster, id, topic);
    if (!shared && is_of_other_type(shared.error())) co_return error;
    co_return shared;
}

Awaitable<base::Result<>> delete_group(const ClusterClient& cluster, std::string id) {
    const StatePtr state = cluster.state();
    wire::DeleteGroupsRequest request;
    request.groups_names.push_back(id);

    const auto error_of = [](const wire::DeleteGroupsResponse& response) {
        if (response.results.size() != 1) return missing_in_response("the group");
        return response.results[0].error_code == 0 ? no_error()
                                                   : broker_error(response.results[0].error_code);
    };
    const auto done = co_await call_coordinator<wire::DeleteGroupsResponse>(state, group_coordinator, id,
                                                                            request, error_of);
    if (!done) co_return done.error();
    co_return base::Result<>();
}

Awaitable<GroupOutcomes> delete_groups(const ClusterClient& cluster, std::vector<std::string> ids) {
    const StatePtr state = cluster.state();
    const std::vector<std::string> no_topics;
    const auto metadata = co_await state->refresh_metadata(no_topics);

    GroupOutcomes outcomes;
    if (metadata && ids.size() > metadata->nodes.size()) {
        std::vector<Awaitable<void>> requests;
        for (const Node& node : metadata->nodes)
            requests.push_back(delete_coordinated_groups(state, node.endpoint, ids, outcomes));
        co_await run_concurrently(std::move(requests));
    }

    std::vector<Awaitable<void>> remaining;
    for (const std::string& id : ids)
        if (!outcomes.contains(id)) remaining.push_back(delete_at_coordinator(cluster, id, outcomes));
    co_await run_concurrently(std::move(remaining));

    std::erase_if(outcomes, [](const auto& entry) { return entry.second.code == kafka::ErrorCode::none; });
    co_return outcomes;
}

} // namespace client
