// Invariant: a partition is in the `assigned` or `revoking` set of at most one member. It leaves those sets
// only when the member no longer reports it as owned, or is removed from the group. So two consumers never
// process the same partition, although the group never stops as a whole.
//
// A member that is not stable at the assignment epoch moves to the first of these states that applies:
//
// - unrevoked_partitions: it still owns a partition outside its target. It keeps its epoch, so that it can
//   commit its last offsets for that partition, and it receives nothing new.
// - unreleased_partitions: it has revoked everything, but another member holds a part of its target. It takes
//   the assignment epoch and the free partitions, and each heartbeat looks for more.
// - stable: it has its whole target.
//
// A revocation never waits for another member, so members that swap partitions cannot deadlock.

#include "kafka/groups/consumer/reconcile.h"

#include "base/planted.h"

#include <utility>

namespace groups {

namespace {

using MemberState = ConsumerMember::State;

/// A heartbeat without partitions means "unchanged", so it confirms no revocation.
bool still_owns(const Owned& owned, const HeldPartitions& revoked) {
    if (revoked.empty()) return false;
    if (!owned) return true;
    for (const auto& topic : *owned) {
        if (const auto gone = revoked.find(topic.topic_id); gone != revoked.end()) {
            for (const std::int32_t partition : topic.partitions)
                if (gone->second.contains(partition)) return true;
        }
    }
    return false;
}

/// The previous epoch stays acceptable, because the response with the new one may be lost.
void move_to_epoch(ConsumerMember& member, std::int32_t epoch) {
    member.previous_epoch = std::exchange(member.epoch, epoch);
}

/// The difference between a member's current and target assignments.
struct AssignmentDiff {
    HeldPartitions kept, revoked;
    Partitions added;
    bool waits = false; ///< Other members still own some target partitions.
};

AssignmentDiff difference(const ConsumerGroup& group, const ConsumerMember& member,
                          const std::set<base::TopicId>& subscribed) {
    AssignmentDiff all;
    const Partitions& target = group.target(member.id);

    const auto meant = [&](const base::TopicId& topic, std::int32_t partition) {
        const auto found = target.find(topic);
        return found != target.end() && found->second.contains(partition) && subscribed.contains(topic);
    };

    for (const auto& [topic, partitions] : member.assigned) {
        for (const auto& [partition, since] : partitions)
            (meant(topic, partition) ? all.kept : all.revoked)[topic][partition] = since;
    }

    for (const auto& [topic, partitions] : target) {
        if (!subscribed.contains(topic)) continue;
        for (const std::int32_t partition : partitions) {
            const auto kept = all.kept.find(topic);
            if (kept != all.kept.end() && kept->second.contains(partition)) continue;
            if (group.owned_by_other_member(member.id, topic, partition) &&
                !RIPARIUM_PLANTED(given_before_given_up))
                all.waits = true;
            else
                all.added[topic].insert(partition);
        }
    }

    return all;
}

ConsumerMember next_assignment(const ConsumerGroup& group, ConsumerMember member, const Owned& owned,
                               const std::set<base::TopicId>& subscribed) {
    AssignmentDiff all = difference(group, member, subscribed);
    member.assigned = std::move(all.kept);

    if (still_owns(owned, all.revoked)) {
        member.state = MemberState::unrevoked_partitions;
        member.revoking = std::move(all.revoked);
        move_to_epoch(member, member.epoch);
        return member;
    }

    member.revoking.clear();
    for (const auto& [topic, partitions] : all.added) {
        for (const std::int32_t partition : partitions)
            member.assigned[topic][partition] = group.assignment_epoch();
    }

    member.state = all.waits ? MemberState::unreleased_partitions : MemberState::stable;
    move_to_epoch(member, group.assignment_epoch());
    return member;
}

/// Removes unsubscribed topics from the current assignment before a new target is available.
ConsumerMember without_unsubscribed(ConsumerMember member, const Owned& owned,
                                    const std::set<base::TopicId>& subscribed) {
    HeldPartitions kept, revoked = member.revoking;
    for (const auto& [topic, partitions] : member.assigned) {
        if (subscribed.contains(topic))
            kept[topic] = partitions;
        else
            revoked[topic].insert(partitions.begin(), partitions.end());
    }
    if (kept == member.assigned) return member;

    member.assigned = std::move(kept);
    if (still_owns(owned, revoked)) {
        member.state = MemberState::unrevoked_partitions;
        member.revoking = std::move(revoked);
    }
    move_to_epoch(member, member.epoch);
    return member;
}

} // namespace

ConsumerMember reconcile(const ConsumerGroup& group, const ConsumerMember& member, const Owned& owned,
                         bool resubscribed, const Topics& topics) {
    if (!resubscribed && member.reconciled_to(group.assignment_epoch())) return member;

    std::set<base::TopicId> subscribed;
    for (const auto& [name, topic] : group.topics_of(member, topics)) subscribed.insert(topic.id);

    const bool settled = member.reconciled_to(group.assignment_epoch());
    const bool revokes =
        member.state == MemberState::unrevoked_partitions && still_owns(owned, member.revoking);
    // A pending revocation is completed first, even if the target has changed again.
    if (settled || revokes) return resubscribed ? without_unsubscribed(member, owned, subscribed) : member;
    return next_assignment(group, member, owned, subscribed);
}

} // namespace groups
