#pragma once
// The table of APIs that a broker serves, sorted by API key.

#include "io/net/faults/links.h"
#include "kafka/node/api_handlers.h"

namespace metadata {
struct KafkaRelease;
}

namespace broker {

class BrokerContext;

std::span<const node::ApiHandler<BrokerContext>> broker_apis();
/// The table for the clients of a broker that presents `release`. It stays valid until the process ends.
std::span<const node::ApiHandler<BrokerContext>> broker_apis(const metadata::KafkaRelease& release);

/// Whether the peer is a node or the cluster's own admin client. These may use every API in every release.
inline bool is_internal_peer(const net::Connection& connection) {
    return connection.caller.node || connection.az() != net::outside;
}

} // namespace broker
