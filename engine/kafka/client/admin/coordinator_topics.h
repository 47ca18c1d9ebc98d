#pragma once
// Makes a cluster create the topics of its coordinators. Threading and errors are those of ClusterClient.

#include "kafka/client/cluster_client.h"

namespace client {

/// Looks up a coordinator once, which starts to create its topic. It does not wait for the topic.
/// `key_type` is that of FindCoordinator. REQUIRES: the brokers support version 6 of that request.
Awaitable<base::Result<>> request_coordinator_topic(const ClusterClient& cluster, std::int8_t key_type);

} // namespace client
