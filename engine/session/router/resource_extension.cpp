#include "session/router/resource_extension.h"

#include "api/commands/record_commands.h"
#include "api/documents/resource_diff.h"

#include <algorithm>
#include <fmt/format.h>

namespace router {
namespace {

base::Result<> check_applicable(const api::PlanResponse& plan, const api::ApplyResources& command) {
    for (const api::ResourceChange& change : plan.changes) {
        if (change.action == api::ResourceChange::Action::impossible)
            return base::Error(base::ErrorCategory::invalid_argument, change.note);
    }
    if (!command.confirmed) return {};
    return api::check_confirmed(plan.changes, *command.confirmed);
}

/// A step that applies a document of its own, as a seed does, can find less to do than was planned.
api::PlanResponse outcome_of(const api::ResourceChange& planned, const api::ResponseBody& response) {
    const auto* applied = response.get_if<api::PlanResponse>();
    if (!applied) return {{planned}};

    api::PlanResponse outcome;
    for (const api::ResourceChange& change : applied->changes)
        if (change.type == planned.type && change.name == planned.name) outcome.changes.push_back(change);
    return outcome;
}

} // namespace

void ResourceExtension::register_commands(CommandRouter& router) {
    using Next = const CommandRouter::Handler&;
    router_ = &router;

    router.decorate<api::DumpResources>({}, [this](api::RequestId id, api::DumpResources command, Next next) {
        next(responder_.request_with_callback(std::bind_front(&ResourceExtension::extend_dump, this, id)),
             command);
    });

    router.decorate<api::PlanResources>({}, [this](api::RequestId id, api::PlanResources command, Next next) {
        start({id, {std::move(command.resources), command.prune}, false, next});
    });

    router.decorate<api::ApplyResources>({},
                                         [this](api::RequestId id, api::ApplyResources command, Next next) {
                                             start({id, std::move(command), true, next});
                                         });

    router.decorate<api::CancelScan>({}, [this](api::RequestId id, api::CancelScan command, Next next) {
        command.scan = runner_.cancel(command.scan).value_or(command.scan);
        next(id, command);
    });
}

void ResourceExtension::send(api::Command command, Responder::Callback callback) {
    router_->dispatch(responder_.request_with_callback(std::move(callback)), std::move(command));
}

void ResourceExtension::extend_dump(api::RequestId request_id, api::ResponseBody body) {
    auto* dump = body.get_if<api::ResourcesResponse>();
    if (!dump) return responder_.respond(request_id, std::move(body));
    add_to_dump(std::move(*dump), [this, request_id](api::ResponseBody extended) {
        responder_.respond(request_id, std::move(extended));
    });
}

/// The own steps are planned first, so that an impossible one stops the run before anything has changed.
/// They are carried out last, because they may need the topics and schemas of the earlier services.
void ResourceExtension::start(Run run) {
    const auto shared = std::make_shared<Run>(std::move(run));
    runner_.run(shared->request_id, {std::bind_front(&ResourceExtension::plan_own_steps, this, shared),
                                     std::bind_front(&ResourceExtension::run_earlier_services, shared)});
}

void ResourceExtension::plan_own_steps(const RunPtr& run, api::RequestId stage) {
    plan(run->command.resources, run->command.prune,
         std::bind_front(&ResourceExtension::schedule_own_steps, this, run, stage));
}

void ResourceExtension::schedule_own_steps(const RunPtr& run, api::RequestId stage,
                                           const base::Result<Plan>& planned) {
    if (!planned) return responder_.fail(stage, planned.error());

    api::ClusterResources& resources = run->command.resources;
    std::ranges::copy(planned->retained_topics, std::back_inserter(resources.retained_topics));
    std::ranges::sort(resources.retained_topics);
    if (planned->takes_pipelines)
        resources.functions = resources.mappings = resources.firehose = std::nullopt;

    api::PlanResponse own;
    for (const Step& step : planned->steps) {
        own.changes.push_back(step.change);
        if (run->applies && step.change.action != api::ResourceChange::Action::keep)
            runner_.append(run->request_id, std::bind_front(&ResourceExtension::carry_out, this, step));
    }

    if (!run->applies)
        runner_.append(run->request_id, [this, own](api::RequestId last) { responder_.respond(last, own); });
    else if (const auto applicable = check_applicable(own, run->command); !applicable)
        return responder_.respond(stage, applicable);
    responder_.respond(stage, api::PlanResponse());
}

void ResourceExtension::run_earlier_services(const RunPtr& run, api::RequestId stage) {
    if (run->applies) return run->next(stage, run->command);
    run->next(stage, api::PlanResources{run->command.resources, run->command.prune});
}

void ResourceExtension::carry_out(const Step& step, api::RequestId stage) {
    const auto finish = [this, step, stage](const api::ResponseBody& body) {
        if (const auto done = step.check(body); !done) return responder_.respond(stage, done);
        responder_.respond(stage, outcome_of(step.change, body));
    };
    step.run ? step.run(finish) : send(step.command, finish);
}

} // namespace router
