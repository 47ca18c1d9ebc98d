#pragma once
// PlanResources and ApplyResources. A plan is checked with validate-only requests, and an apply changes
// nothing unless its whole plan has passed. Thread: the client's. Source: decision 0071.

#include "api/commands/resource_commands.h"
#include "kafka/client/cluster_client.h"

namespace admin {

/// What the cluster would reject is an `impossible` step. Fails if a declared list cannot be read.
client::Awaitable<base::Result<api::PlanResponse>> plan_resources(client::ClusterClient& client,
                                                                  api::PlanResources command);
/// Returns when every reachable broker has the changes. After a failure, the same command does the rest.
/// `is_cancelled` is asked before each request that changes the cluster.
client::Awaitable<base::Result<api::PlanResponse>> apply_resources(client::ClusterClient& client,
                                                                   api::ApplyResources command,
                                                                   std::function<bool()> is_cancelled);

} // namespace admin
