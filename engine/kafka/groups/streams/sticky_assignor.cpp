#include "kafka/groups/streams/tasks.h"

#include <algorithm>
#include <optional>
#include <set>

namespace groups {

namespace {

class StickyAssignor {
public:
    StickyAssignor(const std::vector<StreamThread>& threads, const std::vector<TaskRange>& ranges)
        : assigned_(threads.size()) {
        for (const TaskRange& range : ranges) {
            for (std::int32_t partition = 0; partition < range.count; ++partition)
                tasks_[{range.subtopology, partition}].standbys = static_cast<std::size_t>(range.standbys);
        }

        for (std::size_t thread = 0; thread < threads.size(); ++thread) {
            all_threads_.push_back(thread);
            process_of_.push_back(&processes_[threads[thread].process]);
            ++process_of_.back()->threads;
            for (const auto& [task, held] : threads[thread].before) {
                if (const auto found = tasks_.find(task); found != tasks_.end()) {
                    (held.role == TaskRole::active ? found->second.had_active : found->second.had_standby)
                        .push_back(thread);
                }
            }
        }
    }

    std::vector<StreamsTasks> run() {
        if (assigned_.empty()) return {};
        assign_active();
        assign_standbys();
        return std::move(assigned_);
    }

private:
    using Threads = std::vector<std::size_t>;
    struct Process {
        std::size_t threads = 0, tasks = 0;
    };
    struct Placement {
        std::size_t standbys = 0;
        Threads had_active, had_standby;
        std::set<const Process*> processes; ///< Those that have the task so far, in either role.
    };
    using TaskEntry = std::pair<const StreamsTask, Placement>;

    /// Gives the task to the least loaded candidate that has fewer than `limit` tasks and whose process does
    /// not have it yet. Returns that thread.
    std::optional<std::size_t> place(TaskEntry& entry, TaskRole role, const Threads& candidates,
                                     std::size_t limit) {
        auto& [task, placement] = entry;

        const auto load = [&](std::size_t thread) {
            const Process& process = *process_of_[thread];
            return std::pair(double(process.tasks) / double(process.threads), assigned_[thread].size());
        };

        std::optional<std::size_t> best;
        for (const std::size_t thread : candidates) {
            if (assigned_[thread].size() < limit && !placement.processes.contains(process_of_[thread]) &&
                (!best || load(thread) < load(*best)))
                best = thread;
        }
        if (!best) return best;

        assigned_[*best][task] = {role};
        ++process_of_[*best]->tasks;
        placement.processes.insert(process_of_[*best]);
        return best;
    }

    /// In this order, a thread that has too many tasks gives up some of each subtopology.
    std::vector<TaskEntry*> by_partition() {
        std::vector<TaskEntry*> order;
        for (TaskEntry& entry : tasks_) order.push_back(&entry);
        std::ranges::stable_sort(order, {}, [](const TaskEntry* entry) { return entry->first.partition; });
        return order;
    }

    /// Each thread gets `share` tasks, and the first `extra` threads that need it get one more.
    void assign_active() {
        const std::size_t share = tasks_.size() / assigned_.size();
        std::size_t extra = tasks_.size() % assigned_.size();

        const auto offer = [&](TaskEntry& entry, const Threads& candidates) {
            if (!entry.second.processes.empty()) return;
            const auto thread = place(entry, TaskRole::active, candidates, share + (extra > 0 ? 1 : 0));
            if (thread && assigned_[*thread].size() > share) --extra;
        };

        const std::vector<TaskEntry*> order = by_partition();
        for (TaskEntry* entry : order) offer(*entry, entry->second.had_active);
        for (TaskEntry* entry : order) offer(*entry, entry->second.had_standby);
        for (TaskEntry& entry : tasks_) offer(entry, all_threads_);
    }

    /// A thread that has a task's state keeps it as a standby, unless that overloads it.
    void assign_standbys() {
        std::size_t total = 0;
        for (auto& [task, placement] : tasks_) {
            placement.standbys = std::min(placement.standbys, processes_.size() - 1);
            total += 1 + placement.standbys;
        }

        const auto fill = [this](TaskEntry& entry, const Threads& candidates, std::size_t limit) {
            while (entry.second.processes.size() <= entry.second.standbys &&
                   place(entry, TaskRole::standby, candidates, limit)) {
            }
        };

        const std::size_t share = (total + assigned_.size() - 1) / assigned_.size();
        for (TaskEntry* entry : by_partition()) {
            fill(*entry, entry->second.had_active, share);
            fill(*entry, entry->second.had_standby, share);
        }
        for (TaskEntry& entry : tasks_) fill(entry, all_threads_, total);
    }

    std::map<StreamsTask, Placement> tasks_;
    std::map<std::string, Process> processes_;
    Threads all_threads_;
    std::vector<Process*> process_of_;   ///< By thread.
    std::vector<StreamsTasks> assigned_; ///< By thread.
};

} // namespace

std::vector<StreamsTasks> assign_sticky(const std::vector<StreamThread>& threads,
                                        const std::vector<TaskRange>& ranges) {
    return StickyAssignor(threads, ranges).run();
}

} // namespace groups
