#pragma once
// Follows partition reassignments (KIP-455). Threading, retries and errors are those of ClusterClient.

#include "kafka/client/cluster_client.h"

namespace client {

/// Returns whether one of these partitions is still being reassigned. Partition -1 means any of the topic.
Awaitable<base::Result<bool>> is_reassigning(const ClusterClient& cluster, std::vector<Reassignment> moves);

} // namespace client
