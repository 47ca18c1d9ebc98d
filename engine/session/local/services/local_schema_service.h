#pragma once
// LocalSchemaService registers the schema commands of a local cluster, and adds schemas to its resources. If
// the cluster belongs to an AWS account, it also resolves the SchemaVersionIds in Glue's records from the
// account's store file, so the gateway need not run. Thread: control.

#include "session/local/cluster_context.h"
#include "session/schemas/schema_resource_service.h"

namespace local {

class LocalSchemaService final : public ClusterService {
public:
    LocalSchemaService(ClusterContext& cluster, schemas::SchemaService& schemas)
        : cluster_(cluster), schemas_(schemas) {}

    /// REQUIRES: the admin service has registered its commands.
    void register_commands(router::CommandRouter& router) override;

private:
    ClusterContext& cluster_;
    schemas::SchemaService& schemas_;
    schemas::SchemaResourceService resources_{schemas_, cluster_.responder};
};

} // namespace local
