#include "support/scripted_migration.h"

#include "api/documents/resource_diff.h"
#include "support/scripted_session.h"

namespace support {

ui::MigrationPort ScriptedMigration::port() {
    ui::MigrationPort made;
    made.loadDocument = [this](const QString& path) -> base::Result<api::ClusterDocument> {
        const auto found = documents.find(path);
        if (found == documents.end()) return base::Error(kafka::ErrorCode::invalid_request, loadError);
        return found->second;
    };

    made.saveDocument = [this](const QString& path, const api::ClusterDocument& document) -> base::Result<> {
        if (!saveError.empty()) return base::Error(kafka::ErrorCode::kafka_storage_error, saveError);
        documents[path] = document;
        return {};
    };

    made.copy = [this](const api::ClusterRef& from, const api::ClusterRef& to,
                       const api::CopyOptions& options, QObject* owner,
                       ui::MigrationPort::CopyCallback onProgress) -> ui::StopFunction {
        ScriptedCopy& copy =
            copies.emplace_back(ScriptedCopy{from, to, options, owner, std::move(onProgress), false});
        return [&copy] { copy.stopRequested = true; };
    };

    return made;
}

// Of a plan, only the steps for topics are carried out.
bool ScriptedSession::run_resources(api::RequestId request_id, const api::Command& command) {
    if (!command.is_one_of(api::ResourceCommands())) return false;

    api::ResourcesResponse dump;
    dump.azs = layout_.azs;
    if (!connector_read_failure.empty())
        dump.gaps.push_back({api::DumpGap::Part::jobs, connector_read_failure});

    dump.resources.topics.emplace();
    for (const auto& [name, row] : topics_) {
        dump.resources.topics->push_back(
            {name, row.partitions, static_cast<std::int16_t>(row.replication_factor), overrides_[name], {}});
    }

    for (const auto& [key, row] : partitions_) dump.placement[key.topic].replicas.push_back(row.replicas);

    dump.resources.users.emplace();
    for (const api::User& user : users_)
        dump.resources.users->push_back({user.name, api::ScramMechanism::sha_512, {}, std::nullopt});
    dump.resources.quotas = quotas_;

    dump.resources.acls = acls_;
    if (!acl_read_failure.empty()) {
        dump.resources.acls.reset();
        dump.warnings.push_back(acl_read_failure);
    }

    if (const auto* plan = command.get_if<api::PlanResources>()) {
        feed_.respond(request_id,
                      api::PlanResponse{api::plan_changes(dump.resources, plan->resources, plan->prune)});
    } else if (const auto* apply = command.get_if<api::ApplyResources>()) {
        const auto steps = api::plan_changes(dump.resources, apply->resources, apply->prune);
        for (const api::ResourceChange& step : steps) {
            if (step.type == api::ResourceType::topic && step.action == api::ResourceChange::Action::remove)
                delete_topic(step.name);
        }
        for (const api::TopicSpec& topic : apply->resources.topics.value_or(std::vector<api::TopicSpec>())) {
            overrides_[topic.name] = topic.config;
            add_topic(topic.name, std::max(1, topic.partitions), topics_[topic.name].records);
        }
        feed_.respond(request_id, api::PlanResponse{steps});
    } else {
        feed_.respond(request_id, std::move(dump));
    }

    return true;
}

} // namespace support
