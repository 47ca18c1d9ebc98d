#include "session/router/plan_runner.h"

namespace router {

void PlanRunner::run(api::RequestId request_id, std::deque<Stage> stages) {
    runs_[request_id].stages = std::move(stages);
    advance(request_id, api::PlanResponse());
}

void PlanRunner::append(api::RequestId request_id, Stage stage) {
    if (const auto found = runs_.find(request_id); found != runs_.end())
        found->second.stages.push_back(std::move(stage));
}

std::optional<api::RequestId> PlanRunner::cancel(api::RequestId request_id) {
    const auto cancelled = runs_.extract(request_id);
    if (!cancelled) return std::nullopt;
    responder_.fail(request_id, base::ErrorCategory::aborted, "Stopped.");
    return cancelled.mapped().current;
}

void PlanRunner::advance(api::RequestId request_id, api::ResponseBody last) {
    const auto found = runs_.find(request_id);
    if (found == runs_.end()) return;

    Run& run = found->second;
    const auto* plan = last.get_if<api::PlanResponse>();
    if (plan) run.result.changes.insert(run.result.changes.end(), plan->changes.begin(), plan->changes.end());

    if (!plan || run.stages.empty()) {
        if (plan) last = std::move(run.result);
        runs_.erase(found);
        return responder_.respond(request_id, std::move(last));
    }

    const Stage stage = std::move(run.stages.front());
    run.stages.pop_front();
    run.current = responder_.request_with_callback(std::bind_front(&PlanRunner::advance, this, request_id));
    stage(run.current);
}

} // namespace router
