#include "session/connectors/connector_resource_service.h"

#include "api/analysis/connector_plan.h"
#include "api/analysis/resource_diff.h"
#include "api/commands/connector_commands.h"

#include <algorithm>

namespace connectors {
namespace {

using PlanAction = api::ResourceChange::Action;

base::Result<> check_connector_plan(const api::PlanResponse& plan, const api::ApplyResources& command) {
    for (const api::ResourceChange& change : plan.changes) {
        if (change.action == PlanAction::impossible)
            return base::Error(kafka::ErrorCode::invalid_request, change.note);
        if (api::deletes_something(change) && command.confirmed &&
            std::ranges::count(*command.confirmed, change) == 0)
            return base::Error(kafka::ErrorCode::invalid_request,
                               "The connectors have changed since the plan was made. Review the new plan.");
    }
    return {};
}

api::Command command_of_change(const api::ResourceChange& change, const api::ClusterResources& resources) {
    const api::ConnectorRef ref{change.name, {}};
    if (change.action == PlanAction::remove)
        return api::ControlConnector{ref, api::ControlConnector::Action::remove, {}, false};
    api::ConnectorSpec spec =
        *std::ranges::find(*resources.connectors, change.name, &api::ConnectorSpec::name);
    for (const auto& [key, secret] : spec.secrets) {
        std::string& keys = spec.config[api::masked_keys_setting];
        keys += keys.empty() ? key : ',' + key;
    }
    spec.config.merge(spec.secrets);
    return api::PutConnector{ref, spec.config, true, false};
}

} // namespace

void ConnectorResourceService::register_commands(router::CommandRouter& router) {
    using Next = const router::CommandRouter::Handler&;
    router_ = &router;
    router.decorate<api::DumpResources>({}, [this](api::RequestId id, api::DumpResources command, Next next) {
        next(responder_.request_with_callback(
                 std::bind_front(&ConnectorResourceService::add_to_dump, this, id)),
             command);
    });
    router.decorate<api::PlanResources>({}, [this](api::RequestId id, api::PlanResources command, Next next) {
        if (!command.resources.connectors) return next(id, std::move(command));
        runner_.run(id, {[=](api::RequestId inner) { next(inner, command); },
                         [=, this](api::RequestId inner) { plan(inner, command.resources, command.prune); }});
    });
    router.decorate<api::ApplyResources>({}, std::bind_front(&ConnectorResourceService::apply, this));
    router.decorate<api::CancelScan>({}, [this](api::RequestId id, api::CancelScan command, Next next) {
        command.scan = runner_.cancel(command.scan).value_or(command.scan);
        next(id, command);
    });
}

void ConnectorResourceService::send(api::Command command, router::Responder::Callback callback) {
    router_->dispatch(responder_.request_with_callback(std::move(callback)), std::move(command));
}

void ConnectorResourceService::list(router::Responder::Callback callback) {
    // ListConnectors alone would return the last known connectors, which are none during a start.
    send(api::ListConnectPlugins{}, [this, callback](api::ResponseBody body) {
        if (body.is<api::Failed>()) return callback(std::move(body));
        send(api::ListConnectors{}, callback);
    });
}

void ConnectorResourceService::plan(api::RequestId request_id, const api::ClusterResources& resources,
                                    bool prune) {
    list([=, this](api::ResponseBody body) {
        if (const auto* listed = body.get_if<api::ConnectorsResponse>())
            body = api::PlanResponse{api::plan_connectors(listed->connectors, resources, prune)};
        else if (resources.connectors->empty() &&
                 body.get<api::Failed>().code == kafka::ErrorCode::unsupported_version)
            body = api::PlanResponse();
        responder_.respond(request_id, std::move(body));
    });
}

void ConnectorResourceService::apply(api::RequestId request_id, api::ApplyResources command,
                                     const router::CommandRouter::Handler& next) {
    if (!command.resources.connectors) return next(request_id, std::move(command));
    const auto on_plan = [=, this](api::RequestId inner, api::ResponseBody body) {
        const auto* planned = body.get_if<api::PlanResponse>();
        if (!planned) return responder_.respond(inner, std::move(body));
        if (const auto possible = check_connector_plan(*planned, command); !possible)
            return responder_.respond(inner, possible);
        for (const api::ResourceChange& change : planned->changes)
            if (change.action != PlanAction::keep)
                runner_.append(request_id, stage_of(change, command.resources));
        responder_.respond(inner, api::PlanResponse());
    };
    const auto prepare = [=, this](api::RequestId inner) {
        plan(responder_.request_with_callback(std::bind_front(on_plan, inner)), command.resources,
             command.prune);
    };
    runner_.run(request_id, {prepare, [=](api::RequestId inner) { next(inner, command); }});
}

router::PlanRunner::Stage ConnectorResourceService::stage_of(const api::ResourceChange& change,
                                                             const api::ClusterResources& resources) {
    const std::string place = api::located_message(resources, change.type, change.name, {}, "");
    return [this, change, place, command = command_of_change(change, resources)](api::RequestId inner) {
        send(command, [this, change, place, inner](const api::ResponseBody& body) {
            if (const auto* failed = body.get_if<api::Failed>())
                return responder_.fail(inner, failed->code, place + failed->detail);
            responder_.respond(inner, api::PlanResponse{{change}});
        });
    };
}

void ConnectorResourceService::add_to_dump(api::RequestId request_id, api::ResponseBody body) {
    if (!body.is<api::ResourcesResponse>()) return responder_.respond(request_id, std::move(body));
    list([this, request_id, body](const api::ResponseBody& listing) {
        auto dump = body.get<api::ResourcesResponse>();
        if (const auto* listed = listing.get_if<api::ConnectorsResponse>())
            dump.resources.connectors = api::connector_specs_of(listed->connectors);
        else if (const auto& failed = listing.get<api::Failed>();
                 failed.code != kafka::ErrorCode::unsupported_version)
            dump.warnings.push_back("The connectors were left out. " + failed.detail);
        responder_.respond(request_id, std::move(dump));
    });
}

} // namespace connectors
