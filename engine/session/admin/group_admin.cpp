#include "session/admin/group_admin.h"

#include "kafka/client/admin/group_batch.h"
#include "kafka/client/scan/record_time.h"

#include <algorithm>
#include <map>

namespace admin {

using client::Awaitable;

api::Group to_api_group(const client::GroupRow& row, client::GroupDetails& details,
                        const std::vector<client::GroupOffset>& offsets) {
    api::Group group;
    group.id = row.id;
    group.state = std::move(details.state);
    group.type = row.type;
    group.protocol = row.protocol;
    group.assignor = std::move(details.assignor);

    for (client::GroupMember& from : details.members) {
        api::GroupMember& member = group.members.emplace_back();
        member.id = std::move(from.id);
        member.client_id = std::move(from.client_id);
        member.host = std::move(from.host);
        member.instance = std::move(from.instance);
        member.rack = std::move(from.rack);
        for (auto& [topic, partition] : from.partitions)
            member.partitions.push_back({std::move(topic), partition});
    }

    for (const client::GroupOffset& offset : offsets)
        group.offsets.push_back({offset.topic, offset.partition, offset.offset, offset.leader_epoch});
    return group;
}

Awaitable<base::Result<api::GroupsResponse>> describe_groups(const client::ClusterClient& client,
                                                             api::DescribeGroups command) {
    // A named group is requested from its coordinator. ListGroups needs every broker, and silently omits a
    // group while its partition of __consumer_offsets has no leader. But looking for a coordinator would
    // create that topic.
    bool lists = command.id.empty();
    if (!lists) lists = co_await client::lacks_offsets_topic(client);

    api::GroupsResponse response;
    std::vector<client::GroupRow> rows; // The groups to read one by one, with retries.

    base::Result<std::vector<client::GroupSnapshot>> snapshots = base::Error();
    if (command.id.empty()) snapshots = co_await client::read_all_groups(client);
    if (snapshots) {
        for (client::GroupSnapshot& group : *snapshots) {
            if (group.error == kafka::ErrorCode::none)
                response.groups.push_back(to_api_group(group.row, group.details, group.offsets));
            else if (group.error != kafka::ErrorCode::group_authorization_failed)
                rows.push_back(group.row);
        }
    } else if (lists) {
        auto listed = co_await client::list_groups(client);
        if (!listed) co_return listed.error();
        for (client::GroupRow& row : *listed)
            if (command.id.empty() || row.id == command.id) rows.push_back(std::move(row));
    } else {
        rows.emplace_back().id = command.id;
    }

    for (const client::GroupRow& row : rows) {
        auto details = co_await client::describe_group(client, row.id);
        // The group does not exist, or is not a consumer group.
        if (!details && details.error().code == kafka::ErrorCode::group_id_not_found) continue;
        if (!details) co_return details.error();

        const auto offsets = co_await client::group_offsets(client, row.id);
        if (!offsets) co_return offsets.error();
        response.groups.push_back(to_api_group(row, *details, *offsets));
    }

    std::ranges::sort(response.groups, {}, &api::Group::id);

    if (command.id.empty()) {
        const auto is_offline = co_await client::has_offline_coordinator(client, "__consumer_offsets");
        if (!is_offline) co_return is_offline.error();
        response.is_partial = *is_offline;
    }

    co_return std::move(response);
}

Awaitable<base::Result<api::OffsetsResponse>> find_offsets(client::ClusterClient& client,
                                                           api::FindOffsets command) {
    std::map<std::string, std::vector<std::int32_t>> topics;
    for (const api::GroupOffset& place : command.places) topics[place.topic].push_back(place.partition);

    api::OffsetsResponse response;
    for (const auto& [topic, partitions] : topics) {
        const auto found = co_await client.list_offsets(topic, partitions, command.timestamp_ms);
        if (!found) co_return found.error();
        for (const client::PartitionOffset& result : *found)
            if (result.offset >= 0) response.offsets.push_back({topic, result.partition, result.offset});
    }

    co_return std::move(response);
}

Awaitable<api::RecordTimesResponse> find_record_times(const client::ClusterClient& client,
                                                      api::FindRecordTimes command) {
    api::RecordTimesResponse response;
    for (const api::GroupOffset& place : command.places) {
        const auto time = co_await client::record_time(client, place.topic, place.partition, place.offset);
        if (time) response.times.push_back({place, *time});
    }
    co_return response;
}

Awaitable<base::Result<>> reset_group(const client::ClusterClient& client, const api::ResetGroup& command) {
    std::vector<client::GroupOffset> offsets;
    for (const api::GroupOffset& from : command.offsets) {
        client::GroupOffset& offset = offsets.emplace_back();
        offset.topic = from.topic;
        offset.partition = from.partition;
        offset.offset = from.offset;
    }
    return client::commit_group_offsets(client, command.id, std::move(offsets));
}

} // namespace admin
