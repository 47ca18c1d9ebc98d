#pragma once
// Plans an offset reset for the window, the command line and kafka-consumer-groups. Runs on the
// ClusterClient's thread and returns its errors. The client must outlive the call.

#include "api/commands/group_commands.h"
#include "kafka/client/cluster_client.h"

namespace admin {

client::Awaitable<base::Result<api::OffsetResetPlan>> plan_offset_reset(client::ClusterClient& client,
                                                                        api::PlanOffsetReset command);

} // namespace admin
