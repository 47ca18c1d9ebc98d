#pragma once
// The tasks of a streams group, and how they are assigned to its members. Pure functions; any thread.
// Source: KIP-1071.

#include "kafka/wire/messages/groups/streams_groups.h"

#include <compare>
#include <map>
#include <string>
#include <vector>

namespace groups {

/// A task processes one partition of each input topic of its subtopology.
struct StreamsTask {
    std::string subtopology;
    std::int32_t partition = 0;
    auto operator<=>(const StreamsTask&) const = default;
};

/// An active task processes records. A standby task only keeps a copy of the state up to date.
enum class TaskRole { active, standby };

struct HeldTask {
    TaskRole role = TaskRole::active;
    /// The member epoch in which an active task was assigned; commits with an older epoch are stale. It is 0
    /// for a standby task and in a target assignment.
    std::int32_t since = 0;
    bool operator==(const HeldTask&) const = default;
};
using StreamsTasks = std::map<StreamsTask, HeldTask>;

inline bool has_task(const StreamsTasks& tasks, const StreamsTask& task, TaskRole role) {
    const auto found = tasks.find(task);
    return found != tasks.end() && found->second.role == role;
}

/// Lists the tasks with this role as the protocol does, by subtopology.
template <class Ids = wire::StreamsTaskIds>
std::vector<Ids> to_task_ids(const StreamsTasks& tasks, TaskRole role) {
    std::vector<Ids> all;
    for (const auto& [task, held] : tasks) {
        if (held.role != role) continue;
        if (all.empty() || all.back().subtopology_id != task.subtopology)
            all.emplace_back().subtopology_id = task.subtopology;
        all.back().partitions.push_back(task.partition);
    }
    return all;
}

/// The inverse of to_task_ids().
template <class Ids>
StreamsTasks from_task_ids(const std::vector<Ids>& active, const std::vector<Ids>& standby) {
    StreamsTasks tasks;
    for (const TaskRole role : {TaskRole::active, TaskRole::standby}) {
        for (const Ids& ids : role == TaskRole::active ? active : standby) {
            for (const std::int32_t partition : ids.partitions)
                tasks.try_emplace({ids.subtopology_id, partition}, HeldTask{role});
        }
    }
    return tasks;
}

/// The input to the assignor for one member, which is a stream thread.
struct StreamThread {
    std::string process; ///< The application instance. Its threads share their state directory.
    StreamsTasks before; ///< The previous target assignment.
};

/// The tasks of one subtopology.
struct TaskRange {
    std::string subtopology;
    std::int32_t count = 0;
    std::int32_t standbys = 0; ///< The wanted standby replicas of each task.
};

inline constexpr std::string_view sticky_assignor = "sticky";

/// Returns the target assignment of each thread, in order. The counts of active tasks differ by at most one.
/// Within that limit a task stays where it is, or else moves to a thread that has its standby. A process gets
/// a task only once, so there are fewer standbys than wanted if there are too few processes.
std::vector<StreamsTasks> assign_sticky(const std::vector<StreamThread>& threads,
                                        const std::vector<TaskRange>& ranges);

} // namespace groups
