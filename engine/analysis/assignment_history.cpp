#include "analysis/assignment_history.h"

#include <algorithm>
#include <ranges>

namespace api {
namespace {

template <class Visit>
void for_each_partition(const RebalanceParticipant::Partitions& partitions, Visit visit) {
    for (const auto& [topic, indexes] : partitions)
        for (const std::int32_t index : indexes) visit(PartitionKey{topic, index});
}

/// A cooperative member that has given up partitions rejoins at once, so that others can get them.
bool is_second_round(const GroupRebalanced& event) {
    const auto is_follow_up = [](const RebalanceParticipant& it) {
        return it.cause == GroupCause::revoked_partitions;
    };
    const auto is_new_cause = [&](const RebalanceParticipant& it) {
        return it.cause != GroupCause::none && !is_follow_up(it);
    };
    return std::ranges::any_of(event.members, is_follow_up) &&
           std::ranges::none_of(event.members, is_new_cause);
}

RebalanceParticipant::Partitions partitions_by_topic(const GroupMember& member) {
    RebalanceParticipant::Partitions all;
    for (const auto& [topic, partition] : member.partitions) all[topic].push_back(partition);
    for (auto& [topic, indexes] : all) std::ranges::sort(indexes);
    return all;
}

} // namespace

/// A static member is the same after a restart, although its member ID is not.
std::size_t AssignmentHistory::index_of(const Member& member) {
    const auto [entry, is_new] =
        member_indexes_.try_emplace(member.instance.value_or(member.id), members_.size());
    if (is_new) members_.push_back(member);
    return entry->second;
}

void AssignmentHistory::assign(const PartitionKey& key, Change change) {
    std::vector<Change>& changes = partitions_[key];
    if (changes.empty()) changes.emplace_back();
    if (changes.back().member == change.member) return;

    change.from_ms = std::max(change.from_ms, changes.back().from_ms);
    if (change.from_ms == changes.back().from_ms)
        changes.back() = change;
    else
        changes.push_back(change);
}

AssignmentHistory::Rebalance& AssignmentHistory::begin_rebalance(std::int64_t time_ms,
                                                                 const GroupRebalanced& event) {
    if (rebalances_.empty() || !is_second_round(event)) {
        Rebalance& added =
            rebalances_.emplace_back(time_ms - std::max<std::int64_t>(0, event.pause_ms), time_ms);
        added.event = {event.group,      event.coordinator, event.generation_before,
                       event.generation, event.assignor,    event.pause_ms};
        for (const RebalanceParticipant& part : event.members)
            if (part.cause != GroupCause::none) added.event.members.push_back(part);
        if (event.handovers) added.pauses_ms.emplace();
    }

    rebalances_.back().until_ms = time_ms;
    return rebalances_.back();
}

void AssignmentHistory::add(std::int64_t time_ms, const GroupRebalanced& event) {
    const std::int64_t start_ms = time_ms - std::max<std::int64_t>(0, event.pause_ms);
    const std::int64_t known_until_ms = rebalances_.empty() ? 0 : rebalances_.back().until_ms;
    Rebalance& rebalance = begin_rebalance(time_ms, event);

    std::map<PartitionKey, std::size_t> before, after;
    for (const RebalanceParticipant& part : event.members) {
        const std::size_t member = index_of({part.member, part.client_id, part.instance});
        for_each_partition(part.before, [&](PartitionKey key) { before.emplace(std::move(key), member); });
        for_each_partition(part.after, [&](PartitionKey key) { after.emplace(std::move(key), member); });
    }

    // This differs from the last event only if one is missing, as when a coordinator fails in a rebalance.
    for (const auto& [key, member] : before) {
        const bool is_known = partitions_.contains(key) && known_until_ms > 0;
        assign(key, {is_known ? start_ms : 0, member});
    }

    if (event.handovers) add_handovers(event, start_ms, rebalance);
    for (const auto& [key, member] : after) assign(key, {time_ms, member});

    for (const auto& [key, member] : before) {
        const auto owner = after.find(key);
        if (owner == after.end()) assign(key, {time_ms, std::nullopt});
        if (!event.assignor.empty() && (owner == after.end() || owner->second != member))
            rebalance.moved.insert(key);
    }
}

void AssignmentHistory::add_handovers(const GroupRebalanced& event, std::int64_t start_ms,
                                      Rebalance& rebalance) {
    for (const Handover& handover : *event.handovers) {
        const auto part = std::ranges::find(event.members, handover.member, &RebalanceParticipant::member);
        const bool is_assigned = handover.assigned_ms && part != event.members.end();

        for_each_partition(handover.partitions, [&](const PartitionKey& key) {
            if (handover.released_ms) assign(key, {start_ms + *handover.released_ms, std::nullopt});
            if (!is_assigned) return;

            // In a second round, the partition has been waiting since the first.
            const std::int64_t assigned_ms = start_ms + *handover.assigned_ms;
            if (rebalance.pauses_ms && (handover.released_ms || rebalance.moved.contains(key))) {
                (*rebalance.pauses_ms)[key] +=
                    std::max<std::int64_t>(0, assigned_ms - partitions_[key].back().from_ms);
            }
            assign(key, {assigned_ms, index_of({part->member, part->client_id, part->instance})});
        });
    }
}

void AssignmentHistory::set_running(std::int64_t time_ms, bool is_running) {
    for (const auto& [key, changes] : partitions_) {
        const std::optional<std::size_t> reader = changes.back().member;
        if (!is_running && reader) {
            interrupted_[key] = *reader;
            assign(key, {time_ms, std::nullopt});
        } else if (is_running && !reader && interrupted_.contains(key)) {
            assign(key, {time_ms, interrupted_.at(key)});
        }
    }
    if (is_running) interrupted_.clear();
}

void AssignmentHistory::add_unchanged(const std::vector<GroupMember>& assignments) {
    for (const GroupMember& member : assignments) {
        for (const auto& [topic, partition] : member.partitions) {
            if (!partitions_.contains({topic, partition}))
                assign({topic, partition}, {0, index_of({member.id, member.client_id, member.instance})});
        }
    }
}

std::optional<GroupRebalanced> rebalance_between(const std::vector<GroupMember>& before, const Group& after) {
    std::map<std::string, RebalanceParticipant> parts;
    const auto part_of = [&](const GroupMember& member, GroupCause cause) -> RebalanceParticipant& {
        const auto [entry, is_new] = parts.try_emplace(member.instance.value_or(member.id));
        RebalanceParticipant& part = entry->second;
        part.cause = is_new ? cause : part.member == member.id ? GroupCause::none : GroupCause::restarted;
        part.member = member.id;
        part.client_id = member.client_id;
        part.host = member.host;
        part.instance = member.instance;
        part.stays = cause == GroupCause::joined;
        return part;
    };

    for (const GroupMember& member : before)
        part_of(member, GroupCause::left).before = partitions_by_topic(member);
    for (const GroupMember& member : after.members)
        part_of(member, GroupCause::joined).after = partitions_by_topic(member);

    const auto has_changed = [](const RebalanceParticipant& it) {
        return it.cause != GroupCause::none || it.before != it.after;
    };
    if (std::ranges::none_of(parts | std::views::values, has_changed)) return std::nullopt;

    GroupRebalanced event{.group = after.id,
                          .generation_before = -1,
                          .generation = -1,
                          .assignor = after.members.empty() ? "" : after.assignor,
                          .pause_ms = -1,
                          .members = parts | std::views::values | std::ranges::to<std::vector>()};
    std::ranges::stable_partition(event.members, [](const auto& it) { return it.cause != GroupCause::none; });
    return event;
}

} // namespace api
