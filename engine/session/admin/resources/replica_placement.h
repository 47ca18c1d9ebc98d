#pragma once
// Reads the replica placement of any cluster, and gives it to a new clone. Thread: the client's. The
// arguments must outlive the operation.

#include "api/commands/resource_commands.h"
#include "kafka/client/cluster_client.h"

namespace admin {

/// Sets `dump.placement` and the partitions of `dump.status`. Returns the live brokers.
client::Awaitable<base::Result<std::vector<client::Node>>> read_placement(client::ClusterClient& client,
                                                                          api::ResourcesResponse& dump);

/// Lets the cluster create the coordinators' topics that `placement` has. Then it reassigns the partitions,
/// and waits until each is in sync and has its preferred leader. It sets no throttle, because the topics are
/// new. It can be repeated.
client::Awaitable<base::Result<>> place_replicas(client::ClusterClient& client,
                                                 const api::ReplicaPlacement& placement,
                                                 const std::function<bool()>& is_cancelled);

} // namespace admin
