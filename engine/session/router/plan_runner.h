#pragma once
// PlanRunner answers a PlanResources or ApplyResources that takes several requests. Thread: the session's
// control thread.

#include "api/commands/resource_commands.h"
#include "session/router/responder.h"

#include <deque>

namespace router {

class PlanRunner {
public:
    /// Starts a request whose response is a PlanResponse or Failed.
    using Stage = std::function<void(api::RequestId)>;

    explicit PlanRunner(Responder& responder) : responder_(responder) {}

    /// Runs the stages in turn until one fails, and responds with all their changes.
    void run(api::RequestId request_id, std::deque<Stage> stages);
    /// Adds a last stage, unless the request has ended.
    void append(api::RequestId request_id, Stage stage);
    /// Fails the request, and returns the ID of its current stage. Returns nullopt for an unknown request.
    std::optional<api::RequestId> cancel(api::RequestId request_id);

private:
    struct Run {
        std::deque<Stage> stages;
        api::RequestId current = 0;
        api::PlanResponse result{};
    };

    void advance(api::RequestId request_id, api::ResponseBody last);

    Responder& responder_;
    std::map<api::RequestId, Run> runs_;
};

} // namespace router
