#pragma once
// Translates the steps of a plan into the arguments of Kafka's admin requests. Pure; any thread.

#include "api/commands/resource_commands.h"
#include "kafka/client/admin/bulk.h"

namespace admin {

/// The pointers refer to the resources from which it was made.
struct ResourceRequests {
    std::vector<client::NewTopic> new_topics;
    std::map<std::string, std::int32_t> partition_counts;
    std::map<std::string, client::ConfigChanges> config_changes;
    std::vector<const api::TopicSpec*> seeded_topics;
    std::vector<std::string> deleted_topics;
    std::vector<const api::UserSpec*> new_credentials, deleted_credentials;
    client::QuotaChanges quota_changes;
    std::vector<client::Acl> new_acls, deleted_acls;

    ResourceRequests() = default;
};

/// REQUIRES: `changes` is the plan from `current` to `desired`.
ResourceRequests requests_for(const std::vector<api::ResourceChange>& changes,
                              const api::ClusterResources& current, const api::ClusterResources& desired);

} // namespace admin
