#pragma once
// ReadApplyLog and WriteApplyLog. A record's key is "TOPIC-ID KEY", and its value is "VERSION STATE RECORDS".
// The first record of a version wins, so the topic is never compacted. Thread: the client's.

#include "api/commands/apply_log_commands.h"
#include "kafka/client/cluster_client.h"

namespace admin {

client::Awaitable<base::Result<api::ApplyLogResponse>> read_apply_log(client::ClusterClient& client,
                                                                      api::ReadApplyLog command);
client::Awaitable<base::Result<>> write_apply_log(client::ClusterClient& client, api::WriteApplyLog command);

} // namespace admin
