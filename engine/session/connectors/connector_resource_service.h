#pragma once
// ConnectorResourceService extends DumpResources, PlanResources and ApplyResources with the connectors. They
// are applied after the topics and the schemas, which they need. Thread: the session's control thread.

#include "session/router/resource_extension.h"

namespace connectors {

class ConnectorResourceService final : public router::ResourceExtension {
public:
    explicit ConnectorResourceService(router::Responder& responder) : ResourceExtension(responder) {}

private:
    void plan(const api::ClusterResources& resources, bool prune, const PlanCallback& callback) override;
    void add_to_dump(api::ResourcesResponse dump, const router::Responder::Callback& callback) override;
    /// Waits for starting workers, and passes the response of ListConnectors or a failure to `callback`.
    void list(router::Responder::Callback callback);
};

} // namespace connectors
