#pragma once
// ConnectorResourceService extends DumpResources, PlanResources and ApplyResources with the connectors. They
// are applied last, because they need the topics and the schemas. Thread: the session's control thread.

#include "session/router/plan_runner.h"
#include "session/router/service.h"

namespace connectors {

class ConnectorResourceService final : public router::Service {
public:
    explicit ConnectorResourceService(router::Responder& responder) : responder_(responder) {}

    /// REQUIRES: the admin and schema services have registered their commands.
    void register_commands(router::CommandRouter& router) override;

private:
    void send(api::Command command, router::Responder::Callback callback);
    /// Waits for starting workers, and passes the response of ListConnectors or a failure to `callback`.
    void list(router::Responder::Callback callback);
    /// Responds with a PlanResponse.
    void plan(api::RequestId request_id, const api::ClusterResources& resources, bool prune);
    void apply(api::RequestId request_id, api::ApplyResources command,
               const router::CommandRouter::Handler& next);
    router::PlanRunner::Stage stage_of(const api::ResourceChange& change,
                                       const api::ClusterResources& resources);
    void add_to_dump(api::RequestId request_id, api::ResponseBody body);

    router::Responder& responder_;
    router::CommandRouter* router_ = nullptr;
    router::PlanRunner runner_{responder_};
};

} // namespace connectors
