#pragma once
// LocalConnectorService registers the connector commands of a local cluster, and keeps the number of
// connectors and the failing ones in the cluster row. Thread: control.

#include "session/connectors/connector_service.h"
#include "session/local/cluster_context.h"

namespace local {

class LocalConnectorService final : public ClusterService {
public:
    explicit LocalConnectorService(ClusterContext& cluster);

    void register_commands(router::CommandRouter& router) override { service_.register_commands(router); }
    void tick() override { service_.tick(); }
    void stop() override { service_.disconnect(); }
    void update_row() override { service_.update_row(cluster_.row.connect); }

private:
    void publish_changes();

    ClusterContext& cluster_;
    connectors::ConnectorService service_;
};

} // namespace local
