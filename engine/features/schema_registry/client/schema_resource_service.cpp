#include "features/schema_registry/client/schema_resource_service.h"

#include "api/commands/record_commands.h"
#include "features/schema_registry/client/schema_reconciler.h"

namespace schema_registry {

void SchemaResourceService::register_commands(router::CommandRouter& router) {
    using Next = const router::CommandRouter::Handler&;
    const auto stage = [this](const api::ApplyResources& command,
                              ReconcileMode mode) -> router::PlanRunner::Stage {
        return [this, command, mode](api::RequestId id) {
            schemas_.run(id, [command, mode](RegistryClient& client, Stop stop) {
                return router::response_of(reconcile_schemas(client, command, mode, stop));
            });
        };
    };
    router.decorate<api::DumpResources>({}, [this](api::RequestId id, api::DumpResources command, Next next) {
        next(responder_.request_with_callback(std::bind_front(&SchemaResourceService::add_to_dump, this, id)),
             command);
    });
    router.decorate<api::PlanResources>(
        {}, [this, stage](api::RequestId id, api::PlanResources command, Next next) {
            if (!involves_registry(command.resources)) return next(id, std::move(command));
            runner_.run(id, {[=](api::RequestId inner) { next(inner, command); },
                             stage({command.resources, command.prune, {}, false}, ReconcileMode::plan)});
        });
    router.decorate<api::ApplyResources>(
        {}, [this, stage](api::RequestId id, api::ApplyResources command, Next next) {
            if (!involves_registry(command.resources)) return next(id, std::move(command));
            runner_.run(id, {stage(command, ReconcileMode::check),
                             [=](api::RequestId inner) { next(inner, command); },
                             stage(command, ReconcileMode::apply)});
        });
    router.decorate<api::CancelScan>({}, [this](api::RequestId id, api::CancelScan command, Next next) {
        if (const auto current = runner_.cancel(command.scan)) {
            command.scan = *current;
            schemas_.cancel(command.scan);
        }
        next(id, command);
    });
}

bool SchemaResourceService::involves_registry(const api::ClusterResources& resources) const {
    return resources.schemas && (!resources.schemas->empty() || schemas_.is_connected());
}

void SchemaResourceService::add_to_dump(api::RequestId request_id, api::ResponseBody body) {
    if (!schemas_.is_connected() || !body.is<api::ResourcesResponse>())
        return responder_.respond(request_id, std::move(body));
    schemas_.run(request_id, [body](RegistryClient& client, Stop stop) {
        auto dump = body.get<api::ResourcesResponse>();
        if (auto specs = dump_schemas(client, stop))
            dump.resources.schemas = std::move(*specs);
        else
            dump.warnings.push_back("The schemas were left out. " + specs.error().detail);
        return dump;
    });
}

} // namespace schema_registry
