#pragma once
// Commands on many topics or groups, which need only a few requests. An item that the cluster rejects does
// not stop the others. Values only; any thread. Source: decision 0163.

#include "api/commands/config_commands.h"
#include "api/commands/topic_commands.h"

namespace api {

// ---- commands

/// Also waits as AwaitTopic does, for the new topics. Response: RejectionsResponse.
struct CreateTopics {
    std::vector<CreateTopic> topics;

    Impact impact() const;
};
/// Response: RejectionsResponse.
struct DeleteTopics {
    std::vector<std::string> names;

    Impact impact() const { return destructive(Risk::delete_topics, names.size(), names); }
};
/// Response: RejectionsResponse.
struct DeleteGroups {
    std::vector<std::string> ids;

    Impact impact() const { return destructive(Risk::delete_groups, ids.size(), ids); }
};
/// Response: TopicConfigsResponse.
struct DescribeTopicConfigs {
    static constexpr Effect effect = Effect::reads;
    std::vector<std::string> topics;
    std::vector<std::string> keys; ///< Empty means all.
};

// ---- responses

struct RejectionsResponse {
    std::map<std::string, Failed> rejected; ///< By name. The other items have succeeded.
};
/// Every topic is in one of the two maps.
struct TopicConfigsResponse {
    std::map<std::string, std::vector<ConfigEntry>> entries; ///< Without documentation.
    std::map<std::string, Failed> rejected;
};

using BulkCommands = base::TypeList<CreateTopics, DeleteTopics, DeleteGroups, DescribeTopicConfigs>;
template <base::ListedIn<BulkCommands> T>
inline constexpr bool is_command<T> = true;

using BulkResponses = base::TypeList<RejectionsResponse, TopicConfigsResponse>;
template <base::ListedIn<BulkResponses> T>
inline constexpr bool is_response<T> = true;

} // namespace api
