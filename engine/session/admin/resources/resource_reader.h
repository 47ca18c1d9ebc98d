#pragma once
// Reads the topics, users, ACLs and quotas of any cluster. Thread: the client's. The arguments must outlive
// the operation.

#include "api/commands/resource_commands.h"
#include "kafka/client/admin/bulk.h"

#include <set>

namespace admin {

struct ResourceSnapshot {
    api::ClusterResources resources;
    /// Why a list is unset: the cluster lacks the feature, or denies access to it.
    std::map<api::ResourceType, base::Error> unavailable;
    client::Rejections unreadable_configs;          ///< These topics are listed without their overrides.
    std::set<std::string> offline_topics;           ///< The topics that have a partition without a leader.
    std::vector<std::string> warnings;              ///< What a document cannot express, and was left out.
    std::set<std::int32_t> brokers_with_replicas;   ///< Of all topics, including the internal ones.
    bool may_count_added_replicas = false;          ///< As in client::TopicShape, for any topic.
    std::optional<base::Error> reassignments_error; ///< If set, replication factors may be too high.

    ResourceSnapshot() = default;
};

/// Reads the lists that `scope` declares, with the overrides of only its topics. A null `scope` reads
/// everything. `broker` is asked if it is given and reachable.
client::Awaitable<base::Result<ResourceSnapshot>> read_resources(client::ClusterClient& client,
                                                                 const api::ClusterResources* scope,
                                                                 std::optional<std::int32_t> broker);

/// Says which list is unavailable, with Kafka's error.
std::string unavailable_message(api::ResourceType type, const base::Error& error);

/// Explains ResourceSnapshot::reassignments_error.
std::string uncertain_factors_message(const base::Error& error);

client::Awaitable<base::Result<api::ResourcesResponse>> dump_resources(client::ClusterClient& client,
                                                                       api::DumpResources command);

} // namespace admin
