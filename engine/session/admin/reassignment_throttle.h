#pragma once
// Sets and removes a reassignment throttle as kafka-reassign-partitions.sh does, with rates on the brokers
// and replica lists on the topics. The followers' list also names each throttled broker for a partition that
// cannot exist. That marks the throttle as Riparium's, so any later process can remove it. The marks are set
// first and removed last. Thread: the client's. Source: KIP-73; decision 0116.

#include "kafka/client/cluster_client.h"

namespace admin {

struct ReassignmentThrottle {
    std::vector<std::int32_t> brokers;
    std::vector<client::Reassignment> moves;
    std::int64_t bytes_per_second = 0;

    ReassignmentThrottle() = default;
};

/// Fails with INVALID_REQUEST if one of the brokers or topics has another tool's throttle, which
/// set_throttle() would replace.
client::Awaitable<base::Result<>> check_unthrottled(client::ClusterClient& client,
                                                    ReassignmentThrottle wanted);

/// After an error, a part of the throttle may be set.
client::Awaitable<base::Result<>> set_throttle(client::ClusterClient& client, ReassignmentThrottle throttled);

/// Waits until no topic with a throttle of Riparium is being reassigned, and removes all those throttles.
/// `known` is included even if its topics were deleted, or its marks are not visible yet.
client::Awaitable<base::Result<>> remove_throttles_when_idle(client::ClusterClient& client,
                                                             ReassignmentThrottle known = {});

/// Erases a throttle of Riparium from a topic's overrides, because it is not part of the topic's definition.
void hide_own_throttle(std::map<std::string, std::string>& overrides);

} // namespace admin
