#pragma once
// Counts the records that a change puts at stake. Runs on the ClusterClient's thread. The client must outlive
// the call.

#include "api/commands/change_commands.h"
#include "kafka/client/cluster_client.h"

namespace admin {

/// It never fails, because a preview must not stop a change.
client::Awaitable<base::Result<api::ChangePreview>>
preview_change(client::ClusterClient& client, api::PreviewChange command, std::int64_t now_ms);

} // namespace admin
