#include "kafka/client/drop_connections.h"

#include "kafka/client/routing.h"

namespace client {

void drop_connections(ClusterClient& cluster, const std::set<net::Endpoint>& brokers) {
    ClusterClient::State& state = *cluster.state();
    for (auto* pool : {&state.connections, &state.record_connections, &state.spare_connections}) {
        for (const net::Endpoint& broker : brokers)
            if (const auto entry = pool->extract(broker)) entry.mapped()->close();
    }
}

} // namespace client
