#pragma once
// Reads the sizes of logs with DescribeLogDirs. Runs on the ClusterClient's thread.

#include "kafka/client/cluster_client.h"

namespace client {

/// Returns the bytes of each partition at its leader. It makes one attempt, and omits the partitions that it
/// cannot read. REQUIRES: `topics` are from the client's last metadata.
Awaitable<std::map<ClusterClient::TopicPartition, std::int64_t>>
leader_log_sizes(const ClusterClient& cluster, std::vector<Topic> topics);

} // namespace client
