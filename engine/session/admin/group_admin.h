#pragma once
// Consumer group commands, built from Kafka's admin APIs. Runs on the ClusterClient's thread and returns its
// errors. The client must outlive the call.

#include "api/commands/group_commands.h"
#include "kafka/client/admin/groups.h"

namespace admin {

/// Moves the strings out of `details`. Any thread.
api::Group to_api_group(const client::GroupRow& row, client::GroupDetails& details,
                        const std::vector<client::GroupOffset>& offsets);

client::Awaitable<base::Result<api::GroupsResponse>> describe_groups(const client::ClusterClient& client,
                                                                     api::DescribeGroups command);
client::Awaitable<base::Result<api::OffsetsResponse>> find_offsets(client::ClusterClient& client,
                                                                   api::FindOffsets command);
client::Awaitable<base::Result<api::RecordTimesResponse>>
find_record_times(const client::ClusterClient& client, api::FindRecordTimes command, std::int64_t now_ms);
client::Awaitable<base::Result<>> reset_group(const client::ClusterClient& client,
                                              const api::ResetGroup& command);

} // namespace admin
