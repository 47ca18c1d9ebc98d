#pragma once
// Asks the leaders whether their logs still contain a reader's positions. Thread and errors are those of
// ClusterClient. It needs Describe on the topic. Source: KIP-320 and decision 0148.

#include "kafka/client/cluster_client.h"
#include "kafka/client/log_position.h"

namespace client {

using PositionChecks = std::map<std::int32_t, PositionCheck>; ///< By partition.

/// Makes one attempt with the cached metadata. On success, every position has a result.
Awaitable<base::Result<PositionChecks>> check_positions_once(std::shared_ptr<ClusterClient::State> cluster,
                                                             std::string topic,
                                                             std::vector<LogPosition> positions);

/// Like check_positions_once(), but follows leader changes until the operation timeout.
Awaitable<base::Result<PositionChecks>> check_positions(std::shared_ptr<ClusterClient::State> cluster,
                                                        std::string topic,
                                                        std::vector<LogPosition> positions);

} // namespace client
