#include "session/admin/changes/change_preview.h"

#include "kafka/client/admin/log_sizes.h"
#include "kafka/client/admin/offsets.h"
#include "kafka/metadata/configs/config_definition.h"
#include "session/admin/changes/change_values.h"
#include "session/admin/config_admin.h"
#include "session/admin/group_admin.h"

#include <algorithm>

namespace admin {

using client::Awaitable;
using client::ClusterClient;

namespace {

/// A partition that could not be read is missing.
using PartitionNumbers = std::map<ClusterClient::TopicPartition, std::int64_t>;

/// The limits of a topic. INT64_MAX means that there is none, or that the change does not lower it.
struct RetentionLimits {
    std::int64_t ms = INT64_MAX, bytes = INT64_MAX;
    bool operator==(const RetentionLimits&) const = default;
};

/// For each topic config, the broker config that is its default.
const std::map<std::string, std::string>& retention_keys() {
    static const std::map<std::string, std::string> keys{{"retention.ms", "log.retention.ms"},
                                                         {"retention.bytes", "log.retention.bytes"},
                                                         {"cleanup.policy", "log.cleanup.policy"}};
    return keys;
}

/// `missing` stands for the offset of a partition that has no record at or after the time.
Awaitable<PartitionNumbers> offsets_at(ClusterClient& client, client::PartitionSet partitions,
                                       std::int64_t timestamp, std::int64_t missing) {
    client::OffsetQuery query;
    query.partitions = std::move(partitions);
    query.timestamp = timestamp;
    query.waits_for_leaders = false;

    PartitionNumbers offsets;
    const auto listing = co_await client::list_many_offsets(client, std::move(query));
    if (!listing) co_return offsets;

    for (const auto& [key, found] : listing->found) offsets[key] = found.offset < 0 ? missing : found.offset;
    co_return offsets;
}

// ---- offset resets

Awaitable<api::ChangePreview> preview_reset(ClusterClient& client, const api::ResetGroup& command) {
    client::PartitionSet partitions;
    for (const api::GroupOffset& wanted : command.offsets) partitions.emplace(wanted.topic, wanted.partition);

    api::ChangePreview preview;
    const auto commits = co_await client::group_offsets(client, command.id);
    preview.is_incomplete = !commits;
    if (!commits) co_return preview;

    PartitionNumbers committed;
    for (const client::GroupOffset& commit : *commits)
        committed[{commit.topic, commit.partition}] = commit.offset;
    const PartitionNumbers starts = co_await offsets_at(client, partitions, client::earliest, 0);
    const PartitionNumbers ends = co_await offsets_at(client, partitions, client::latest, 0);

    for (const api::GroupOffset& wanted : command.offsets) {
        const ClusterClient::TopicPartition key{wanted.topic, wanted.partition};
        if (!starts.contains(key) || !ends.contains(key)) {
            preview.is_incomplete = true;
            continue;
        }

        const auto in_log = [&](std::int64_t offset) {
            return std::max(starts.at(key), std::min(offset, ends.at(key)));
        };
        api::OffsetResetPlan::Step step;
        if (committed.contains(key)) step.before = committed.at(key);
        step.skipped = in_log(wanted.offset) - in_log(step.before.value_or(wanted.offset));
        preview.count(step);
    }
    co_return preview;
}

// ---- retention

RetentionLimits limits_of(std::map<std::string, std::string> configs) {
    if (!configs["cleanup.policy"].contains("delete")) return {};

    const auto limit = [&](const char* key) {
        const std::int64_t value = metadata::parse_integer(configs[key]).value_or(-1);
        return value < 0 ? INT64_MAX : value;
    };
    return {limit("retention.ms"), limit("retention.bytes")};
}

RetentionLimits lowered_limits(const api::AlterConfig& command,
                               const std::vector<api::ConfigEntry>& entries) {
    const bool is_of_topic = command.owner.kind == api::ConfigResource::topic;

    std::map<std::string, std::string> before, after;
    for (const api::ConfigEntry& entry : entries) {
        if (!retention_keys().contains(entry.name)) continue;
        before[entry.name] = after[entry.name] = entry.value.value_or("");

        const auto change = command.changes.find(is_of_topic ? entry.name : retention_keys().at(entry.name));
        if (change == command.changes.end()) continue;

        if (is_of_topic)
            after[entry.name] = change->second.value_or(entry.default_value.value_or(""));
        else if (change->second && entry.source != api::ConfigSource::topic)
            after[entry.name] = *change->second;
    }

    const RetentionLimits old = limits_of(before), wanted = limits_of(after);
    return {wanted.ms < old.ms ? wanted.ms : INT64_MAX, wanted.bytes < old.bytes ? wanted.bytes : INT64_MAX};
}

/// The first offset of each partition that its topic's limit of time keeps. INT64_MAX if it keeps none.
Awaitable<PartitionNumbers> first_offsets_in_time(ClusterClient& client,
                                                  const client::PartitionSet& partitions,
                                                  const std::map<std::string, RetentionLimits>& limits,
                                                  std::int64_t now_ms) {
    std::map<std::int64_t, client::PartitionSet> by_limit;
    for (const auto& key : partitions) by_limit[limits.at(key.first).ms].insert(key);

    PartitionNumbers firsts;
    for (const auto& key : by_limit[INT64_MAX]) firsts[key] = 0;
    by_limit.erase(INT64_MAX);

    for (const auto& group : by_limit) {
        const std::int64_t oldest_ms = std::max<std::int64_t>(now_ms - group.first, 0);
        PartitionNumbers found = co_await offsets_at(client, group.second, oldest_ms, INT64_MAX);
        firsts.merge(found);
    }
    co_return firsts;
}

Awaitable<void> count_unread(ClusterClient& client, const PartitionNumbers& starts,
                             const PartitionNumbers& new_starts, api::ChangePreview& preview) {
    const api::DescribeGroups all;
    const auto groups = co_await describe_groups(client, all);
    preview.are_groups_unknown = !groups || groups->is_partial;
    if (!groups) co_return;

    for (const api::Group& group : groups->groups) {
        if (group.details_unknown) preview.are_groups_unknown = true;

        std::int64_t records = 0;
        for (const api::GroupOffset& commit : group.offsets) {
            const auto first_kept = new_starts.find({commit.topic, commit.partition});
            if (first_kept == new_starts.end()) continue;

            const std::int64_t position = std::max(commit.offset, starts.at(first_kept->first));
            records += std::max<std::int64_t>(first_kept->second - position, 0);
        }
        if (records > 0) preview.unread.push_back({group.id, records});
    }
    std::ranges::stable_sort(preview.unread, std::greater(), &api::ChangePreview::Unread::records);
}

Awaitable<void> count_deleted(ClusterClient& client, const client::Metadata& cluster,
                              const std::map<std::string, RetentionLimits>& limits, std::int64_t now_ms,
                              api::ChangePreview& preview) {
    const client::PartitionSet partitions = client::partitions_in(cluster);
    const PartitionNumbers starts = co_await offsets_at(client, partitions, client::earliest, 0);
    const PartitionNumbers ends = co_await offsets_at(client, partitions, client::latest, 0);
    const PartitionNumbers in_time = co_await first_offsets_in_time(client, partitions, limits, now_ms);

    std::vector<client::Topic> limited = cluster.topics;
    std::erase_if(limited,
                  [&](const client::Topic& topic) { return limits.at(topic.name).bytes == INT64_MAX; });
    const PartitionNumbers sizes = co_await client::leader_log_sizes(client, std::move(limited));

    PartitionNumbers new_starts;
    for (const auto& key : partitions) {
        const std::int64_t max_bytes = limits.at(key.first).bytes;
        const bool is_known = starts.contains(key) && ends.contains(key) && in_time.contains(key) &&
                              (max_bytes == INT64_MAX || sizes.contains(key));
        if (!is_known) {
            preview.is_incomplete = true;
            continue;
        }

        // It assumes that the records of a partition have one size.
        const std::int64_t start = starts.at(key), end = std::max(start, ends.at(key));
        std::int64_t kept = end - std::clamp(in_time.at(key), start, end);
        if (max_bytes != INT64_MAX && sizes.at(key) > max_bytes) {
            const double share = static_cast<double>(max_bytes) / static_cast<double>(sizes.at(key));
            kept = std::min(kept, static_cast<std::int64_t>(share * static_cast<double>(end - start)));
        }

        new_starts[key] = end - kept;
        preview.deleted += end - kept - start;
    }

    if (preview.deleted > 0) co_await count_unread(client, starts, new_starts, preview);
}

/// Returns false if the topics cannot be read.
Awaitable<bool> preview_retention(ClusterClient& client, const api::AlterConfig& command, std::int64_t now_ms,
                                  api::ChangePreview& preview) {
    std::optional<std::vector<std::string>> names;
    if (command.owner.kind == api::ConfigResource::topic) names.emplace().push_back(command.owner.name);

    auto cluster = co_await client.metadata(names);
    if (!cluster) co_return cluster.error().code == kafka::ErrorCode::unknown_topic_or_partition;

    api::DescribeTopicConfigs query;
    for (const client::Topic& topic : cluster->topics) query.topics.push_back(topic.name);
    for (const auto& keys : retention_keys()) query.keys.push_back(keys.first);
    if (query.topics.empty()) co_return true;

    const auto configs = co_await describe_many_configs(client, query);
    if (!configs) co_return false;

    std::map<std::string, RetentionLimits> limits;
    for (const auto& [topic, entries] : configs->entries) limits[topic] = lowered_limits(command, entries);
    std::erase_if(cluster->topics,
                  [&](const client::Topic& topic) { return limits[topic.name] == RetentionLimits(); });

    if (!cluster->topics.empty()) co_await count_deleted(client, *cluster, limits, now_ms, preview);
    co_return configs->rejected.empty();
}

Awaitable<api::ChangePreview> preview_configs(ClusterClient& client, const api::AlterConfig& command,
                                              std::int64_t now_ms) {
    api::ChangePreview preview;
    bool can_count = false;

    for (const auto& [key, value] : command.changes) {
        if (is_secret_config(command.owner, key, value.value_or(""))) preview.has_secret = true;
        if (command.owner.kind == api::ConfigResource::topic && retention_keys().contains(key))
            can_count = true;

        const bool is_of_brokers = key.starts_with("log.retention.") || key == "log.cleanup.policy";
        if (!is_of_brokers || key == "log.retention.check.interval.ms") continue;

        // Otherwise the new limit depends on configs of each broker.
        const bool is_direct = key != "log.retention.hours" && key != "log.retention.minutes";
        if (command.owner.kind == api::ConfigResource::all_brokers && value && is_direct)
            can_count = true;
        else
            preview.is_incomplete = true;
    }

    if (can_count) {
        const bool is_read = co_await preview_retention(client, command, now_ms, preview);
        if (!is_read) preview.is_incomplete = true;
    }
    co_return preview;
}

} // namespace

Awaitable<base::Result<api::ChangePreview>> preview_change(ClusterClient& client, api::PreviewChange command,
                                                           std::int64_t now_ms) {
    api::ChangePreview preview;
    if (const auto* reset = std::get_if<api::ResetGroup>(&command.command))
        preview = co_await preview_reset(client, *reset);
    if (const auto* config = std::get_if<api::AlterConfig>(&command.command))
        preview = co_await preview_configs(client, *config, now_ms);
    co_return preview;
}

} // namespace admin
