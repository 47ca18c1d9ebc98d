#pragma once
// Commands that create, extend, truncate and delete topics. Values only; any thread.

#include "api/commands/command.h"

#include <map>

namespace api {

struct CreateTopic {
    std::string name;
    std::int32_t partitions = 1;
    std::int16_t replication_factor = -1; ///< -1 uses default.replication.factor.
    std::map<std::string, std::string> configs;

    Impact impact() const;
};
struct DeleteTopic {
    std::string name;

    Impact impact() const { return destructive(Risk::delete_topics, 1, {name}); }
};
struct AddPartitions {
    std::string topic;
    std::int32_t total = 0; ///< The new partition count.

    Impact impact() const {
        return destructive(Risk::add_partitions, static_cast<std::size_t>(total), {topic});
    }
};
/// Deletes the records before `offset`. An offset of -1 means the high watermark.
struct DeleteRecords {
    std::string topic;
    std::int32_t partition = 0;
    std::int64_t offset = -1;

    Impact impact() const { return destructive(Risk::truncate_partitions, 1, {topic}); }
};

using TopicCommands = base::TypeList<CreateTopic, DeleteTopic, AddPartitions, DeleteRecords>;
template <base::ListedIn<TopicCommands> T>
inline constexpr bool is_command<T> = true;

} // namespace api
