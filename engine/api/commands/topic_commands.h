#pragma once
// Commands that create, extend, truncate and delete topics. Values only; any thread.

#include "api/commands/command.h"

#include <map>
#include <vector>

namespace api {

struct NewTopic {
    std::string name;
    std::int32_t partitions = 1;
    std::int16_t replication_factor = -1; ///< -1 uses default.replication.factor.
    std::map<std::string, std::string> configs;
};

/// The commands on several items need only a few requests, and an item that the cluster rejects does not stop
/// the others (decision 0163). They fail with the first rejection, unless `reports_each` asks for this.
struct RejectionsResponse {
    std::map<std::string, Failed> rejected; ///< By name. The other items have succeeded.
};

/// Also waits until every broker knows the new topics, and every partition has a leader.
struct CreateTopics {
    static constexpr Permissions permissions{.topic = "Create"};
    std::vector<NewTopic> topics;
    bool reports_each = false;

    Impact impact() const;
    Refresh refresh() const { return {{PollKind::metadata}}; }
};

struct DeleteTopics {
    static constexpr Permissions permissions{.topic = "Delete"};
    std::vector<std::string> names;
    bool reports_each = false;

    Impact impact() const { return destructive(Risk::delete_topics, names.size(), names); }
    Refresh refresh() const { return {{PollKind::metadata}}; }
};
struct AddPartitions {
    static constexpr Permissions permissions{.topic = "Alter"};
    std::string topic;
    std::int32_t total = 0; ///< The new partition count.

    Impact impact() const {
        return destructive(Risk::add_partitions, static_cast<std::size_t>(total), {topic});
    }
    Refresh refresh() const { return {{PollKind::metadata}}; }
};
/// Deletes the records before `offset`. An offset of -1 means the high watermark.
struct DeleteRecords {
    static constexpr Permissions permissions{.topic = "Delete"};
    std::string topic;
    std::int32_t partition = 0;
    std::int64_t offset = -1;

    Impact impact() const { return destructive(Risk::truncate_partitions, 1, {topic}); }
    Refresh refresh() const { return {{PollKind::start_offsets, PollKind::log_dirs}}; }
};

using TopicCommands = base::TypeList<CreateTopics, DeleteTopics, AddPartitions, DeleteRecords>;
template <base::ListedIn<TopicCommands> T>
inline constexpr bool is_command<T> = true;

using TopicResponses = base::TypeList<RejectionsResponse>;
template <base::ListedIn<TopicResponses> T>
inline constexpr bool is_response<T> = true;

} // namespace api
