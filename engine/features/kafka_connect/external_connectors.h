#pragma once
// ExternalConnectors serves the connectors of the Connect cluster that a context names, and keeps
// ClusterRow::connect current. Thread: the session's loop.

#include "api/contexts/context.h"
#include "features/kafka_connect/client/connector_service.h"
#include "session/external/model/cluster_model.h"

namespace kafka_connect {

class ExternalConnectors {
public:
    ExternalConnectors(net::Loop& loop, const base::Clock& clock, router::Responder& responder,
                       external::ClusterModel& model);

    /// `client` is null if the context names no Connect cluster. The caller publishes the cluster row.
    void connect(const api::Context& context, const base::Result<std::shared_ptr<ConnectClient>>& client);
    ConnectorService& service() { return service_; }

private:
    void publish_changes();

    external::ClusterModel& model_;
    ConnectorService service_;
};

} // namespace kafka_connect
