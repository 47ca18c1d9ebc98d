#pragma once
// ResourceExtension adds a section of cluster documents to DumpResources, PlanResources and ApplyResources.
// Its steps are checked before, and applied after, those of the services that registered earlier. Thread: the
// session's control thread.

#include "session/router/plan_runner.h"
#include "session/router/service.h"

namespace router {

class ResourceExtension : public Service {
public:
    /// REQUIRES: the admin and schema services have registered their commands.
    void register_commands(CommandRouter& router) final;

protected:
    struct Step {
        api::ResourceChange change;
        api::Command command;
        /// Returns the error in the command's response, with the step's place in the document.
        std::function<base::Result<>(const api::ResponseBody&)> check;
        /// If set, it runs instead of `command`, and calls back once with the response.
        std::function<void(const Responder::Callback&)> run{};
    };
    struct Plan {
        std::vector<Step> steps;
        std::vector<std::string> retained_topics{}; ///< See ClusterResources.
        bool takes_pipelines = false; ///< The admin service refuses pipelines that no extension has taken.
    };
    using PlanCallback = std::function<void(base::Result<Plan>)>;

    explicit ResourceExtension(Responder& responder) : responder_(responder) {}

    /// Calls back once. It is also called for a document without the section.
    virtual void plan(const api::ClusterResources& resources, bool prune, const PlanCallback& callback) = 0;
    /// Calls back once, with `dump` and either the section or a warning.
    virtual void add_to_dump(api::ResourcesResponse dump, const Responder::Callback& callback) = 0;

    void send(api::Command command, Responder::Callback callback);

private:
    /// One PlanResources or ApplyResources, shared by its stages.
    struct Run {
        api::RequestId request_id;
        api::ApplyResources command;
        bool applies;
        CommandRouter::Handler next;
    };
    using RunPtr = std::shared_ptr<Run>;

    void extend_dump(api::RequestId request_id, api::ResponseBody body);
    void start(Run run);
    void plan_own_steps(const RunPtr& run, api::RequestId stage);
    void schedule_own_steps(const RunPtr& run, api::RequestId stage, const base::Result<Plan>& planned);
    static void run_earlier_services(const RunPtr& run, api::RequestId stage);
    void carry_out(const Step& step, api::RequestId stage);

    Responder& responder_;
    CommandRouter* router_ = nullptr;
    PlanRunner runner_{responder_};
};

} // namespace router
