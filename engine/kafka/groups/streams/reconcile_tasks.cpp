// Invariants: an active task is in the `assigned` or `revoking` set of at most one member. A process holds a
// task at most once, in either role, because its threads share one state directory. A task leaves those sets
// only when the member no longer reports it as owned, or is removed from the group.
//
// The states are those of consumer groups (../consumer/reconcile.cpp): a member first revokes what is outside
// its target, in its old epoch, and then takes the assignment epoch and the tasks that others have released.
// A change of role is a revocation followed by an assignment.

#include "kafka/groups/streams/streams_steps.h"

#include <algorithm>

namespace groups {

namespace {

/// A heartbeat without tasks means "unchanged", so it confirms no revocation.
bool still_owns_tasks(const std::optional<StreamsTasks>& owned, const StreamsTasks& revoked) {
    return std::ranges::any_of(revoked, [&](const auto& entry) {
        return !owned || has_task(*owned, entry.first, entry.second.role);
    });
}

/// Removes the tasks from `wanted` that another member must release first. Returns whether there were any.
bool drop_unreleased(StreamsTasks& wanted, const StreamsGroup& group, const StreamsMember& member) {
    const std::size_t before = wanted.size();
    for (const auto& [id, other] : group.members()) {
        if (id == member.id || wanted.empty()) continue;

        const bool same_process = other.metadata.process_id == member.metadata.process_id;
        for (const StreamsTasks* tasks : {&other.assigned, &other.revoking}) {
            for (const auto& [task, held] : *tasks) {
                if (same_process ||
                    (held.role == TaskRole::active && has_task(wanted, task, TaskRole::active)))
                    wanted.erase(task);
            }
        }
    }

    return wanted.size() < before;
}

} // namespace

std::optional<StreamsMember> reconcile(const StreamsGroup& group, const StreamsMember& member,
                                       const std::optional<StreamsTasks>& owned) {
    using TaskState = StreamsMember::State;
    // A pending revocation is completed first, even if the target has changed again.
    if (member.reconciled_to(group.assignment_epoch()) || still_owns_tasks(owned, member.revoking))
        return std::nullopt;

    StreamsMember next = member;
    next.previous_epoch = member.epoch; // It stays acceptable, because the response may be lost.
    next.assigned.clear();
    next.revoking.clear();

    StreamsTasks wanted = group.target(member.id) ? *group.target(member.id) : StreamsTasks();
    for (const auto& [task, held] : member.assigned) {
        const bool keeps = has_task(wanted, task, held.role);
        (keeps ? next.assigned : next.revoking)[task] = held;
        if (keeps) wanted.erase(task);
    }

    if (still_owns_tasks(owned, next.revoking)) {
        next.state = TaskState::unrevoked_tasks;
        return next;
    }

    next.revoking.clear();
    next.state = drop_unreleased(wanted, group, member) ? TaskState::unreleased_tasks : TaskState::stable;
    next.epoch = group.assignment_epoch();
    for (const auto& [task, held] : wanted)
        next.assigned[task] = {held.role, held.role == TaskRole::active ? next.epoch : 0};

    if (next.epoch == member.epoch && next.state == member.state && next.assigned == member.assigned)
        return std::nullopt;
    return next;
}

} // namespace groups
