#pragma once
// The changes made by a sequence of metadata records, so that a node can react without scanning the whole
// image. Plain value; any thread.

#include "base/types.h"
#include "base/uuid.h"

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace metadata {

/// The resource types of DescribeConfigs and ConfigRecord.
enum class ConfigResourceType : std::int8_t {
    unknown = 0,
    topic = 2,
    broker = 4, ///< The name is the broker id, or empty for the cluster-wide default.
    broker_logger = 8,
    client_metrics = 16,
    group = 32,
};

struct ConfigResource {
    ConfigResourceType type = ConfigResourceType::unknown;
    std::string name;
    auto operator<=>(const ConfigResource&) const = default;
};

struct ImageDelta {
    struct RemovedTopic {
        std::string name;
        base::TopicId id;
        std::int32_t partitions = 0;
    };

    std::set<base::TopicId> new_topics;
    /// New or changed partitions, including those of new topics.
    std::map<base::TopicId, std::set<base::PartitionIndex>> changed_partitions;
    /// Partitions that went offline, each with its last leader.
    std::map<base::TopicId, std::map<base::PartitionIndex, base::BrokerId>> lost_leaders;
    /// The latest change to a partition's reassignment.
    enum class Move { started, completed, cancelled };
    std::map<base::TopicId, std::map<base::PartitionIndex, Move>> moves;
    std::set<base::TopicId> grown_topics; ///< Topics that gained partitions.
    std::vector<RemovedTopic> removed_topics;
    std::set<base::BrokerId> changed_brokers; ///< Registered, changed or unregistered.
    std::set<base::BrokerId> changed_controllers;
    std::set<ConfigResource> changed_configs;                     ///< Includes deleted topics.
    std::map<ConfigResource, std::set<std::string>> changed_keys; ///< Keys that were set or deleted.
    bool features_changed = false;
    bool producer_ids_changed = false;
    bool security_changed = false;     ///< ACLs, SCRAM credentials, tokens, quotas
    std::set<base::Uuid> changed_acls; ///< Created or deleted.
    std::set<std::string> changed_scram_users;

    bool empty() const {
        return new_topics.empty() && changed_partitions.empty() && removed_topics.empty() &&
               changed_brokers.empty() && changed_controllers.empty() && changed_configs.empty() &&
               !features_changed && !producer_ids_changed && !security_changed;
    }
};

} // namespace metadata
