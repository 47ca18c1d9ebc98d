#pragma once
// Lets a caller that watches the brokers itself keep a ClusterClient from waiting for a dead one. The
// client's thread.

#include "kafka/client/cluster_client.h"

#include <set>

namespace client {

/// Closes the shared connections to these brokers. Their operations are retried, on another broker if
/// possible.
void drop_connections(ClusterClient& cluster, const std::set<net::Endpoint>& brokers);

} // namespace client
