#include "session/router/resource_extension.h"

#include "api/analysis/resource_diff.h"
#include "api/commands/record_commands.h"

#include <algorithm>
#include <fmt/format.h>

namespace router {
namespace {

base::Result<> check_applicable(const api::PlanResponse& plan, const api::ApplyResources& command) {
    for (const api::ResourceChange& change : plan.changes) {
        if (change.action == api::ResourceChange::Action::impossible)
            return base::Error(kafka::ErrorCode::invalid_request, change.note);
        if (api::deletes_something(change) && command.confirmed &&
            std::ranges::count(*command.confirmed, change) == 0)
            return base::Error(kafka::ErrorCode::invalid_request,
                               fmt::format("The cluster has changed since the plan was made: {} {} would now "
                                           "be pruned. Review the new plan.",
                                           api::resource_type_name(change.type), change.name));
    }
    return {};
}

} // namespace

void ResourceExtension::register_commands(CommandRouter& router) {
    using Next = const CommandRouter::Handler&;
    router_ = &router;
    router.decorate<api::DumpResources>({}, [this](api::RequestId id, api::DumpResources command, Next next) {
        const auto respond = [this, id](api::ResponseBody body) { responder_.respond(id, std::move(body)); };
        const auto extend = [this, respond](api::ResponseBody body) {
            auto* dump = body.get_if<api::ResourcesResponse>();
            dump ? add_to_dump(std::move(*dump), respond) : respond(std::move(body));
        };
        next(responder_.request_with_callback(extend), command);
    });
    router.decorate<api::PlanResources>({}, [this](api::RequestId id, api::PlanResources command, Next next) {
        run(id, {std::move(command.resources), command.prune}, false, next);
    });
    router.decorate<api::ApplyResources>({}, [this](api::RequestId id, api::ApplyResources command,
                                                    Next next) { run(id, std::move(command), true, next); });
    router.decorate<api::CancelScan>({}, [this](api::RequestId id, api::CancelScan command, Next next) {
        command.scan = runner_.cancel(command.scan).value_or(command.scan);
        next(id, command);
    });
}

void ResourceExtension::send(api::Command command, Responder::Callback callback) {
    router_->dispatch(responder_.request_with_callback(std::move(callback)), std::move(command));
}

void ResourceExtension::run(api::RequestId request_id, api::ApplyResources command, bool applies,
                            const CommandRouter::Handler& next) {
    const auto shared = std::make_shared<api::ApplyResources>(std::move(command));
    const auto on_plan = [=, this](api::RequestId stage, const base::Result<Plan>& planned) {
        if (!planned) return responder_.fail(stage, planned.error().code, planned.error().detail);
        std::ranges::copy(planned->retained_topics, std::back_inserter(shared->resources.retained_topics));
        std::ranges::sort(shared->resources.retained_topics);
        if (planned->takes_pipelines)
            shared->resources.functions = shared->resources.mappings = shared->resources.firehose =
                std::nullopt;
        api::PlanResponse own;
        for (const Step& step : planned->steps) {
            own.changes.push_back(step.change);
            if (applies && step.change.action != api::ResourceChange::Action::keep)
                runner_.append(request_id, std::bind_front(&ResourceExtension::carry_out, this, step));
        }
        if (!applies)
            runner_.append(request_id, [this, own](api::RequestId last) { responder_.respond(last, own); });
        else if (const auto applicable = check_applicable(own, *shared); !applicable)
            return responder_.respond(stage, applicable);
        responder_.respond(stage, api::PlanResponse());
    };
    const auto prepare = [=, this](api::RequestId stage) {
        plan(shared->resources, shared->prune, std::bind_front(on_plan, stage));
    };
    const auto run_others = [=](api::RequestId stage) {
        applies ? next(stage, *shared) : next(stage, api::PlanResources{shared->resources, shared->prune});
    };
    runner_.run(request_id, {prepare, run_others});
}

void ResourceExtension::carry_out(const Step& step, api::RequestId stage) {
    const auto finish = [this, step, stage](const api::ResponseBody& body) {
        if (const auto done = step.check(body); !done) return responder_.respond(stage, done);
        responder_.respond(stage, api::PlanResponse{{step.change}});
    };
    step.run ? step.run(finish) : send(step.command, finish);
}

} // namespace router
