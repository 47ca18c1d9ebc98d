#include "analysis/group_outcome.h"

#include "base/hash.h"

#include <algorithm>
#include <set>
#include <tuple>

namespace api {
namespace {

constexpr std::string_view offsets_topic = "__consumer_offsets";

using Outcomes = std::map<PartitionKey, const PartitionOutcome*>;

std::set<PartitionKey> partitions_of_group(const Group& group) {
    std::set<PartitionKey> partitions;
    for (const GroupOffset& entry : group.offsets) partitions.insert({entry.topic, entry.partition});
    for (const GroupMember& member : group.members)
        for (const auto& entry : member.partitions) partitions.insert({entry.topic, entry.partition});
    return partitions;
}

/// Whether a host such as "/127.10.1.7" (Java's format) is in a subnet such as "127.10.1.0/24".
bool is_host_in_subnet(std::string_view subnet, std::string_view host) {
    constexpr std::string_view all_of_24 = ".0/24";
    if (host.starts_with('/')) host.remove_prefix(1);
    if (!subnet.ends_with(all_of_24)) return false;
    subnet.remove_suffix(all_of_24.size() - 1); // keeps the dot
    return host.starts_with(subnet);
}

void predict_coordinator(const RowStore& rows, const Outcomes& outcomes, GroupOutcome& result) {
    const auto topic = rows.topics.find({std::string(offsets_topic)});
    if (topic == rows.topics.end() || topic->second.partitions <= 0) return;
    const PartitionKey key{topic->first.name, base::partition_of_id(result.group, topic->second.partitions)};
    const auto row = rows.partitions.find(key);
    const auto outcome = outcomes.find(key);
    if (row == rows.partitions.end() || outcome == outcomes.end()) return;
    result.coordinator = outcome->second->leader;
    result.coordinator_moves = row->second.leader != result.coordinator;
}

} // namespace

std::string az_of(const RowStore& rows, const GroupMember& member) {
    if (member.rack) return *member.rack;
    for (const auto& [name, az] : rows.azs)
        if (is_host_in_subnet(az.subnet, member.host)) return name;
    return {};
}

std::vector<GroupOutcome> affected_groups(const RowStore& rows, const Loss& loss, const WhatIf& prediction,
                                          const std::vector<Group>& groups) {
    Outcomes outcomes;
    for (const PartitionOutcome& entry : prediction.partitions) outcomes[entry.key] = &entry;

    std::vector<GroupOutcome> hit;
    for (const Group& group : groups) {
        GroupOutcome result;
        result.group = group.id;
        result.members = static_cast<std::int32_t>(group.members.size());
        predict_coordinator(rows, outcomes, result);

        for (const PartitionKey& place : partitions_of_group(group)) {
            const auto outcome = outcomes.find(place);
            if (outcome == outcomes.end()) continue; // The topic was deleted.
            ++result.partitions;
            const PartitionOutcome& predicted = *outcome->second;
            if (predicted.outcome == Outcome::offline && predicted.before != Outcome::offline)
                ++result.unread;
            if (predicted.outcome != Outcome::offline && predicted.leader != rows.partitions.at(place).leader)
                ++result.moved;
        }

        for (const GroupMember& member : group.members) {
            if (loss.kind == LossKind::az && az_of(rows, member) == loss.az)
                result.lost.push_back(member.client_id);
        }
        if (result.coordinator_moves || result.unread > 0 || result.moved > 0 || !result.lost.empty())
            hit.push_back(std::move(result));
    }

    std::ranges::stable_sort(hit, {}, [](const GroupOutcome& result) {
        const bool is_orphan = result.coordinator_moves && result.coordinator < 0;
        return std::tuple(!is_orphan, -result.unread, result.lost.empty(), !result.coordinator_moves);
    });
    return hit;
}

} // namespace api
