#pragma once
// Sets and removes a reassignment throttle as kafka-reassign-partitions.sh does, with rates on the brokers
// and replica lists on the topics. Source: KIP-73.

#include "kafka/client/cluster_client.h"

#include <set>

namespace admin {

struct ReassignmentThrottle {
    std::vector<std::int32_t> brokers;
    std::set<std::string> topics;
    std::int64_t bytes_per_second = 0; ///< 0 removes the throttle.

    ReassignmentThrottle() = default;
};

/// Fails with INVALID_REQUEST if one of the brokers or topics has a throttle, which set_throttle() would
/// replace and later remove.
client::Awaitable<base::Result<>> check_unthrottled(client::ClusterClient& client,
                                                    ReassignmentThrottle wanted);

/// Continues after an error, and returns the first one.
client::Awaitable<base::Result<>> set_throttle(client::ClusterClient& client, ReassignmentThrottle throttled);

} // namespace admin
