#pragma once
// SchemaResourceService extends DumpResources, PlanResources and ApplyResources with the schemas. Thread: the
// SchemaService's loop.

#include "api/commands/resource_commands.h"
#include "session/schemas/schema_service.h"

#include <deque>

namespace schemas {

class SchemaResourceService final : public router::Service {
public:
    SchemaResourceService(SchemaService& schemas, router::Responder& responder)
        : schemas_(schemas), responder_(responder) {}

    /// REQUIRES: the admin service has registered its commands.
    void register_commands(router::CommandRouter& router) override;

private:
    /// Starts a request whose response is a PlanResponse.
    using Stage = std::function<void(api::RequestId)>;
    struct Run {
        std::deque<Stage> stages;
        api::RequestId current = 0;
        api::PlanResponse result{};
    };

    bool involves_registry(const api::ClusterResources& resources) const;
    void add_to_dump(api::RequestId request_id, api::ResponseBody body);
    /// Runs the stages in turn until one fails, and responds with all their changes.
    void advance(api::RequestId request_id, api::ResponseBody last);

    SchemaService& schemas_;
    router::Responder& responder_;
    std::map<api::RequestId, Run> runs_;
};

} // namespace schemas
