#pragma once
// TemplateService handles the template commands, and the section `templates` of plans, applies and dumps. It
// also writes the seeds that need a schema, because the admin service runs before schemas are registered.
// Thread: the session's control thread.

#include "session/router/resource_extension.h"
#include "session/router/schema_fetcher.h"
#include "session/router/template_store.h"

namespace router {

class TemplateService final : public ResourceExtension {
public:
    /// `commands` runs in every state of the session, and gets the template commands at once.
    TemplateService(CommandRouter& commands, Responder& responder, std::function<TemplateStore()> store);

private:
    /// A plan whose seeds are examined one after the other.
    struct Planning {
        api::ClusterResources resources;
        std::vector<api::TopicSpec> remaining_seeds;
        Plan plan;
        PlanCallback callback;
    };
    using PlanningPtr = std::shared_ptr<Planning>;

    void plan(const api::ClusterResources& resources, bool prune, const PlanCallback& callback) override;
    void add_to_dump(api::ResourcesResponse dump, const Responder::Callback& callback) override;

    base::Result<Plan> plan_templates(const std::vector<serde::RecordTemplate>& declared, bool prune);
    /// The changes of all steps of one plan. The first step writes them, because each write costs as much as
    /// the whole file.
    struct Batch {
        std::vector<serde::RecordTemplate> saved;
        std::vector<std::string> removed;
        bool is_written = false;
    };
    Step template_step(api::ResourceChange change, const std::shared_ptr<Batch>& batch);

    void plan_next_seed(const PlanningPtr& planning);
    void on_seed_planned(const PlanningPtr& planning, const api::TopicSpec& topic,
                         const api::ResponseBody& body);
    enum class SeedMode { plan, apply };
    /// Fetches the seed's schemas, and passes it to the admin service.
    void send_seed(api::TopicSpec topic, SeedMode mode, const Responder::Callback& callback);

    SchemaFetcher schemas_;
    std::function<TemplateStore()> store_;
};

} // namespace router
