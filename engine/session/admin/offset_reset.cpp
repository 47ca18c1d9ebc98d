#include "session/admin/offset_reset.h"

#include "base/text.h"
#include "kafka/client/admin/offsets.h"
#include "session/admin/group_admin.h"
#include <algorithm>
#include <charconv>
#include <fmt/format.h>

namespace admin {

namespace {

using ResetTarget = api::OffsetReset::Target;
using OffsetsByPartition = std::map<client::ClusterClient::TopicPartition, std::int64_t>;

/// What the cluster has said. A partition without such an offset is missing.
struct ResetInput {
    OffsetsByPartition committed, starts, ends;
    OffsetsByPartition looked_up; ///< For ResetTarget::time and ResetTarget::group.
};

base::Error invalid_reset(std::string message) {
    return {base::ErrorCategory::invalid_argument, std::move(message)};
}

OffsetsByPartition by_partition(const std::vector<api::GroupOffset>& list) {
    OffsetsByPartition offsets;
    for (const api::GroupOffset& one : list) offsets[{one.topic, one.partition}] = one.offset;
    return offsets;
}

/// A group that does not exist has no members and no offsets.
client::Awaitable<base::Result<api::Group>> group_or_empty(client::ClusterClient& client, std::string id) {
    const api::DescribeGroups query{id};
    auto found = co_await describe_groups(client, query);
    if (!found) co_return found.error();
    if (found->groups.empty() || found->groups[0].id != id) co_return api::Group();
    co_return std::move(found->groups[0]);
}

base::Result<client::PartitionSet> named_partitions(const std::vector<std::string>& topics,
                                                    const client::PartitionSet& existing) {
    client::PartitionSet named;
    for (const std::string& text : topics) {
        const std::size_t colon = text.find(':');
        const std::string topic = text.substr(0, colon);
        if (colon == text.npos) {
            named.insert(existing.lower_bound({topic, 0}), existing.upper_bound({topic, INT32_MAX}));
            continue;
        }

        const auto numbers = base::split(text.substr(colon + 1), ',');
        if (numbers.empty()) return invalid_reset(fmt::format("List the partitions as in {}:0,2.", topic));
        for (const std::string& number : numbers) {
            std::int32_t index = -1;
            const char* const end = number.data() + number.size();
            if (std::from_chars(number.data(), end, index).ptr != end || !existing.contains({topic, index}))
                return invalid_reset(fmt::format("Topic {} has no partition {}.", topic, number));
            named.emplace(topic, index);
        }
    }
    return named;
}

base::Result<client::PartitionSet> partitions_to_reset(const api::PlanOffsetReset& command,
                                                       const client::PartitionSet& existing,
                                                       const ResetInput& input) {
    const ResetTarget target = command.reset.target;
    const OffsetsByPartition& commits = target == ResetTarget::group ? input.looked_up : input.committed;

    std::vector<std::string> topics = command.topics;
    for (const auto& [key, offset] : commits) {
        if (command.topics.empty() && (topics.empty() || topics.back() != key.first))
            topics.push_back(key.first);
    }
    auto selected = named_partitions(topics, existing);
    if (!selected) return selected;

    const auto lacks_commit = [&](const auto& key) { return !commits.contains(key); };
    const auto uncommitted = std::ranges::find_if(*selected, lacks_commit);
    if (target == ResetTarget::shift && !command.topics.empty() && uncommitted != selected->end()) {
        return invalid_reset(fmt::format("Cannot shift {}-{}, which has no committed offset.",
                                         uncommitted->first, uncommitted->second));
    }
    if (target == ResetTarget::shift || target == ResetTarget::group) std::erase_if(*selected, lacks_commit);

    if (!selected->empty()) return selected;
    return invalid_reset(
        fmt::format("Group {} has committed nothing in an existing topic. Name the topics to reset.",
                    target == ResetTarget::group ? command.reset.source_group : command.id));
}

api::OffsetResetPlan::Step reset_step(const api::OffsetReset& reset,
                                      const client::ClusterClient::TopicPartition& key,
                                      const ResetInput& input) {
    const std::int64_t start = input.starts.at(key), end = std::max(start, input.ends.at(key));
    std::optional<std::int64_t> before;
    if (input.committed.contains(key)) before = input.committed.at(key);

    std::int64_t wanted = end;
    switch (reset.target) {
    case ResetTarget::earliest:
        wanted = start;
        break;
    case ResetTarget::offset:
        wanted = reset.value;
        break;
    case ResetTarget::current:
        wanted = before.value_or(end);
        break;
    case ResetTarget::shift:
        wanted = std::max<std::int64_t>(*before, 0);
        wanted += std::min(reset.value, INT64_MAX - wanted);
        break;
    case ResetTarget::time:
    case ResetTarget::group:
        if (input.looked_up.contains(key)) wanted = input.looked_up.at(key);
        break;
    case ResetTarget::latest:
        break;
    }

    const std::int64_t after = std::clamp(wanted, start, end);
    const std::int64_t skipped = after - std::clamp(before.value_or(after), start, end);
    return {{key.first, key.second, after}, before, end - after, skipped};
}

} // namespace

client::Awaitable<base::Result<api::OffsetResetPlan>> plan_offset_reset(client::ClusterClient& client,
                                                                        api::PlanOffsetReset command) {
    if (command.reset.target == ResetTarget::offset && command.reset.value < 0)
        co_return invalid_reset("The offset must not be negative.");

    const auto group = co_await group_or_empty(client, command.id);
    if (!group) co_return group.error();
    ResetInput input;
    input.committed = by_partition(group->offsets);

    if (command.reset.target == ResetTarget::group) {
        const auto source = co_await group_or_empty(client, command.reset.source_group);
        if (!source) co_return source.error();
        input.looked_up = by_partition(source->offsets);
    }

    std::optional<std::vector<std::string>> names;
    if (!command.topics.empty()) names.emplace();
    for (const std::string& text : command.topics) {
        const std::string name = text.substr(0, text.find(':'));
        if (std::ranges::count(*names, name) == 0) names->push_back(name);
    }
    const auto metadata = co_await client.metadata(names);
    if (!metadata) co_return metadata.error();
    const auto partitions = partitions_to_reset(command, client::partitions_in(*metadata), input);
    if (!partitions) co_return partitions.error();

    // The time is looked up last, so that a record which arrives meanwhile is not skipped.
    std::vector<std::pair<std::int64_t, OffsetsByPartition*>> lookups;
    lookups.emplace_back(client::earliest, &input.starts);
    lookups.emplace_back(client::latest, &input.ends);
    if (command.reset.target == ResetTarget::time)
        lookups.emplace_back(std::max<std::int64_t>(0, command.reset.value), &input.looked_up);

    api::FindOffsets query;
    for (const auto& [topic, index] : *partitions) query.places.push_back({topic, index});
    for (const auto& lookup : lookups) {
        query.timestamp_ms = lookup.first;
        const auto found = co_await find_offsets(client, query);
        if (!found) co_return found.error();
        *lookup.second = by_partition(found->offsets);
    }

    api::OffsetResetPlan plan;
    plan.has_members = !group->members.empty();
    for (const auto& key : *partitions) {
        if (!input.starts.contains(key) || !input.ends.contains(key))
            co_return base::Error(kafka::ErrorCode::offset_not_available);
        plan.steps.push_back(reset_step(command.reset, key, input));
    }
    co_return std::move(plan);
}

} // namespace admin
