#pragma once
// The commands that change many topics or groups. Runs on the ClusterClient's thread and returns its errors.
// The client must outlive the call.

#include "api/commands/group_commands.h"
#include "api/commands/topic_commands.h"
#include "kafka/client/cluster_client.h"

namespace admin {

using BulkResult = client::Awaitable<base::Result<api::ResponseBody>>;

BulkResult create_many_topics(client::ClusterClient& client, api::CreateTopics command);
BulkResult delete_many_topics(client::ClusterClient& client, api::DeleteTopics command);
BulkResult delete_many_groups(client::ClusterClient& client, api::DeleteGroups command);

} // namespace admin
