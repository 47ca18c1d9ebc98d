#include "session/admin/resources/resource_requests.h"

#include "api/documents/resource_diff.h"
#include "session/admin/security_admin.h"

#include <algorithm>

namespace admin {
namespace {

using StepAction = api::ResourceChange::Action;

/// Finds the steps that change something, by resource.
class StepIndex {
public:
    explicit StepIndex(const std::vector<api::ResourceChange>& changes) {
        for (const api::ResourceChange& change : changes) {
            if (change.action != StepAction::keep && change.action != StepAction::impossible)
                steps_[{change.type, change.name}] = &change;
        }
    }
    const api::ResourceChange* find(api::ResourceType type, const std::string& name) const {
        const auto found = steps_.find({type, name});
        return found == steps_.end() ? nullptr : found->second;
    }
    /// Whether the plan sets the field or, if not `to_value`, deletes it or its resource.
    bool changes(api::ResourceType type, const std::string& name, std::string_view field,
                 bool to_value) const {
        const api::ResourceChange* step = find(type, name);
        if (!step) return false;
        if (step->action == StepAction::remove) return !to_value;
        const auto found = std::ranges::find(step->fields, field, &api::FieldChange::field);
        return found != step->fields.end() && found->after.has_value() == to_value;
    }

private:
    std::map<std::pair<api::ResourceType, std::string>, const api::ResourceChange*> steps_;
};

void add_topic_requests(const api::TopicSpec& topic, const api::ResourceChange& step,
                        ResourceRequests& requests) {
    if (step.action == StepAction::create) {
        client::NewTopic& created = requests.new_topics.emplace_back();
        created.name = topic.name;
        created.partitions = topic.partitions;
        created.replication_factor = topic.replication_factor;
        created.configs = topic.config;
    }

    for (const api::FieldChange& change : step.fields) {
        if (change.field == "seed") requests.seeded_topics.push_back(&topic);
        if (step.action != StepAction::update) continue;
        if (change.field == "partitions") requests.partition_counts[topic.name] = topic.partitions;
        if (change.field.starts_with(api::config_field_prefix)) {
            requests.config_changes[topic.name][change.field.substr(api::config_field_prefix.size())] =
                change.after;
        }
    }
}

template <class Spec>
std::span<const Spec> listed_specs(const std::optional<std::vector<Spec>>& list) {
    return list ? std::span<const Spec>(*list) : std::span<const Spec>();
}

} // namespace

ResourceRequests requests_for(const std::vector<api::ResourceChange>& changes,
                              const api::ClusterResources& current, const api::ClusterResources& desired) {
    using enum api::ResourceType;
    const StepIndex steps(changes);
    ResourceRequests requests;
    for (const api::TopicSpec& spec : listed_specs(desired.topics))
        if (const auto* step = steps.find(topic, spec.name)) add_topic_requests(spec, *step, requests);
    for (const api::ResourceChange& step : changes) {
        if (step.type == topic && step.action == StepAction::remove)
            requests.deleted_topics.push_back(step.name);
    }

    for (const api::UserSpec& spec : listed_specs(desired.users)) {
        if (steps.changes(user, spec.name, api::scram_mechanism_name(spec.mechanism), true))
            requests.new_credentials.push_back(&spec);
    }
    for (const api::UserSpec& spec : listed_specs(current.users)) {
        if (steps.changes(user, spec.name, api::scram_mechanism_name(spec.mechanism), false))
            requests.deleted_credentials.push_back(&spec);
    }

    for (const api::Quota& spec : listed_specs(desired.quotas)) {
        for (const auto& [key, limit] : spec.limits) {
            if (steps.changes(quota, api::quota_description(spec.owner), key, true))
                requests.quota_changes[spec.owner][key] = limit;
        }
    }
    for (const api::Quota& spec : listed_specs(current.quotas)) {
        for (const auto& limit : spec.limits) {
            if (steps.changes(quota, api::quota_description(spec.owner), limit.first, false))
                requests.quota_changes[spec.owner][limit.first] = std::nullopt;
        }
    }

    for (const api::Acl& spec : listed_specs(desired.acls))
        if (steps.find(acl, api::acl_description(spec))) requests.new_acls.push_back(to_kafka_acl(spec));
    for (const api::Acl& spec : listed_specs(current.acls))
        if (steps.find(acl, api::acl_description(spec))) requests.deleted_acls.push_back(to_kafka_acl(spec));
    return requests;
}

} // namespace admin
