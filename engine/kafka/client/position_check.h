#pragma once
// Asks the leaders whether their logs still contain a reader's positions. Thread and errors are those of
// ClusterClient. It needs Describe on the topic. Source: KIP-320 and decision 0148.

#include "kafka/client/cluster_client.h"
#include "kafka/client/log_position.h"

#include <set>

namespace client {

/// Adds the leader's answers to `ends`, and fails if one is missing. A request holds one epoch of every
/// partition. The number of requests is added to `*requests` unless it is null.
Awaitable<base::Result<>> read_epoch_ends(std::shared_ptr<Connection> leader, std::set<EpochQuery> queries,
                                          EpochEnds& ends, int* requests);
/// Makes one attempt on a broker of the cached metadata, and returns the answers that it gets.
Awaitable<EpochEnds> read_epoch_ends_at(std::shared_ptr<ClusterClient::State> cluster, std::int32_t leader,
                                        std::set<EpochQuery> queries);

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
