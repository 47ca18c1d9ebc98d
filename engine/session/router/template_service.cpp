#include "session/router/template_service.h"

#include "api/documents/resource_diff.h"

#include <algorithm>
#include <utility>

namespace router {
namespace {

using StepAction = api::ResourceChange::Action;

bool declares_subject_of(const api::ClusterResources& resources, const serde::RecordTemplate& record) {
    return resources.schemas && std::ranges::any_of(*resources.schemas, [&](const api::SchemaSpec& schema) {
               return schema.subject == record.key.subject || schema.subject == record.value.subject;
           });
}

base::Result<> check_step_response(const std::string& location, const api::ResponseBody& body) {
    if (const auto* failed = body.get_if<api::Failed>())
        return base::Error(*failed, location + failed->detail);
    return {};
}

} // namespace

TemplateService::TemplateService(CommandRouter& commands, Responder& responder,
                                 std::function<TemplateStore()> store)
    : ResourceExtension(responder), schemas_{commands, responder}, store_(std::move(store)) {
    commands.add_all(api::TemplateCommands(), {},
                     [this, &responder](api::RequestId id, const api::Command& command) {
                         responder.respond(id, store_().respond(command));
                     });
}

void TemplateService::add_to_dump(api::ResourcesResponse dump, const Responder::Callback& callback) {
    if (auto saved = store_().load(); !saved)
        dump.warnings.push_back("The templates cannot be read. " + saved.error().detail);
    else if (!saved->empty())
        dump.resources.templates = std::move(*saved);
    callback(std::move(dump));
}

void TemplateService::plan(const api::ClusterResources& resources, bool prune, const PlanCallback& callback) {
    auto planned = resources.templates ? plan_templates(*resources.templates, prune) : Plan();
    if (!planned || !resources.topics) return callback(std::move(planned));

    std::vector<api::TopicSpec> seeds;
    for (const api::TopicSpec& topic : *resources.topics) {
        if (topic.seed_template && topic.seed_template->records.next_request())
            seeds.push_back({.name = topic.name, .seed_template = topic.seed_template});
    }
    if (seeds.empty()) return callback(std::move(planned));

    plan_next_seed(std::make_shared<Planning>(Planning{resources, seeds, std::move(*planned), callback}));
}

TemplateService::Step TemplateService::template_step(api::ResourceChange change,
                                                     const std::shared_ptr<Batch>& batch) {
    const auto run = [this, batch](const Responder::Callback& done) {
        if (std::exchange(batch->is_written, true)) return done(api::Done());
        const auto written = store_().change(batch->saved, batch->removed);
        if (!written) return done(api::Failed(written.error()));
        done(api::Done());
    };
    return {.change = std::move(change),
            .check = std::bind_front(check_step_response, std::string()),
            .run = run};
}

base::Result<TemplateService::Plan>
TemplateService::plan_templates(const std::vector<serde::RecordTemplate>& declared, bool prune) {
    constexpr auto type = api::ResourceType::record_template;
    constexpr auto name_of = &serde::RecordTemplate::name;

    const TemplateStore store = store_();
    const auto saved = store.load();
    if (!saved) return saved.error();

    Plan planned;
    const auto batch = std::make_shared<Batch>();
    for (const serde::RecordTemplate& record : declared) {
        const auto old = std::ranges::find(*saved, record.name, name_of);
        if (old != saved->end() && *old == record) continue;

        api::ResourceChange change{old == saved->end() ? StepAction::create : StepAction::update, type,
                                   record.name};
        if (store.file.empty()) {
            change.action = StepAction::keep;
            change.note =
                "Template " + record.name + " is not saved, because there is no cluster file or context.";
        }
        batch->saved.push_back(record);
        planned.steps.push_back(template_step(change, batch));
    }

    for (const serde::RecordTemplate& record : *saved) {
        if (std::ranges::count(declared, record.name, name_of) > 0) continue;

        const StepAction action = prune ? StepAction::remove : StepAction::keep;
        if (prune) batch->removed.push_back(record.name);
        planned.steps.push_back(template_step({action, type, record.name}, batch));
    }
    return planned;
}

void TemplateService::plan_next_seed(const PlanningPtr& planning) {
    if (planning->remaining_seeds.empty()) return planning->callback(std::move(planning->plan));

    const api::TopicSpec topic = std::move(planning->remaining_seeds.back());
    planning->remaining_seeds.pop_back();
    send_seed(topic, SeedMode::plan,
              std::bind_front(&TemplateService::on_seed_planned, this, planning, topic));
}

/// A plan can fail because the document's schema is not registered yet, or a partition is offline. The seed
/// then counts as missing, and its step decides.
void TemplateService::on_seed_planned(const PlanningPtr& planning, const api::TopicSpec& topic,
                                      const api::ResponseBody& body) {
    constexpr auto type = api::ResourceType::topic;
    const std::string location = api::located_message(planning->resources, type, topic.name, "seed", {});

    Step step{.change = {StepAction::update,
                         type,
                         topic.name,
                         {{"seed", std::nullopt, topic.seed_template->description()}}},
              .check = std::bind_front(check_step_response, location),
              .run = std::bind_front(&TemplateService::send_seed, this, topic, SeedMode::apply)};

    if (const auto* planned = body.get_if<api::PlanResponse>()) {
        const auto found = std::ranges::find(planned->changes, topic.name, &api::ResourceChange::name);
        if (found == planned->changes.end()) return plan_next_seed(planning);
        if (found->action == StepAction::keep) step.change = *found;
    } else if (const auto& failed = body.get<api::Failed>();
               !failed.is_kafka_error &&
               !declares_subject_of(planning->resources, topic.seed_template->records.source)) {
        step.change.action = StepAction::impossible;
        step.change.note = location + failed.detail;
    }

    planning->plan.steps.push_back(std::move(step));
    plan_next_seed(planning);
}

void TemplateService::send_seed(api::TopicSpec topic, SeedMode mode, const Responder::Callback& callback) {
    const auto on_resolved = [this, topic, mode,
                              callback](const base::Result<api::ResolvedTemplate>& resolved) {
        if (!resolved) return callback(api::Failed(resolved.error()));

        api::ClusterResources resources;
        resources.topics.emplace().push_back(topic);
        resources.topics->front().seed_template->records = *resolved;

        if (mode == SeedMode::plan) return send(api::PlanResources{resources}, callback);
        send(api::ApplyResources{.resources = resources, .tolerate_drift = true}, callback);
    };

    schemas_.resolve(std::move(topic.seed_template->records), on_resolved);
}

} // namespace router
