// ripariumctl group reset.

#include "analysis/offset_reset.h"
#include "app/ctl/commands/group_offsets.h"
#include "app/ctl/option_values.h"
#include "app/ctl/output.h"
#include "app/ctl/quantities.h"
#include "app/ctl/table.h"
#include "base/clock.h"

#include <algorithm>
#include <boost/json.hpp>
#include <fmt/ranges.h>
#include <set>

namespace ctl {

namespace {

/// The partitions to reset, by topic. An empty set stands for all partitions of the topic.
using ResetScope = std::map<std::string, std::set<std::int32_t>>;

base::Result<api::OffsetReset> parse_reset_target(const Invocation& call) {
    using To = api::OffsetReset::Target;
    const auto invalid = [](std::string message) {
        return base::Error(base::ErrorCategory::invalid_argument, std::move(message));
    };

    constexpr std::string_view targets[] = {"--to-earliest", "--to-latest", "--to-offset", "--to-datetime",
                                            "--shift-by"};
    if (std::ranges::count_if(targets, [&](std::string_view option) { return call.has(option); }) != 1)
        return invalid(fmt::format("group reset requires exactly one of {}.", fmt::join(targets, ", ")));

    if (call.has("--to-earliest")) return api::OffsetReset{To::earliest};
    if (call.has("--to-latest")) return api::OffsetReset{To::latest};
    if (const auto text = call.value("--to-datetime")) {
        if (const auto time = parse_timestamp_ms(*text, base::SystemClock().wall_ms()))
            return api::OffsetReset{To::time, std::max<std::int64_t>(0, *time)};
        return invalid("--to-datetime must be a time, e.g. 10min (ago), 2026-05-04 or \"2026-05-04 10:30\".");
    }

    const bool shifts = call.has("--shift-by");
    const std::string_view option = shifts ? "--shift-by" : "--to-offset";
    const auto value = integer(*call.value(option));
    if (!value) return invalid(fmt::format("{} must be a number.", option));
    return api::OffsetReset{shifts ? To::shift : To::offset, *value};
}

/// Parses --topic TOPIC[:0,1,2] and --partition. Prints a usage error and returns nullopt if they are
/// invalid.
std::optional<ResetScope> reset_scope_of(const Invocation& call) {
    std::vector<std::string> topics = call.values("--topic");
    if (call.has("--partition")) {
        if (topics.size() != 1 || topics[0].find(':') != std::string::npos) {
            usage_error("--partition requires a single --topic without a partition list. Otherwise, write "
                        "--topic orders:0,2.");
            return std::nullopt;
        }
        topics[0] += fmt::format(":{}", fmt::join(call.values("--partition"), ","));
    }

    ResetScope scope;
    for (const std::string& text : topics) {
        const auto colon = text.find(':');
        if (colon == std::string::npos) continue;

        const auto partitions = parse_id_list(std::string_view(text).substr(colon + 1));
        if (!partitions) {
            usage_error(
                fmt::format("Partitions must be comma-separated numbers, e.g. orders:0,2, not {}.", text));
            return std::nullopt;
        }
        scope[text.substr(0, colon)].insert(partitions->begin(), partitions->end());
    }

    for (const std::string& text : topics)
        if (text.find(':') == std::string::npos) scope[text].clear();
    return scope;
}

/// Returns the committed offsets of the partitions to reset, with 0 where there is none. An empty scope
/// selects the existing topics for which the group has committed an offset.
base::Result<Offsets> partitions_to_reset(BlockingSession& cluster, const ResetScope& scope,
                                          const Offsets& committed, bool only_committed) {
    api::DescribeTopics query;
    for (const auto& [name, partitions] : scope) query.names.push_back(name);
    const auto response = cluster.request<api::TopicsResponse>(query);
    if (!response) return response.error();

    Offsets selected;
    for (const api::TopicMetadata& topic : response->topics) {
        const auto first = committed.lower_bound({topic.name, 0});
        if (scope.empty() && (first == committed.end() || first->first.first != topic.name)) continue;

        const auto named = scope.contains(topic.name) ? scope.at(topic.name) : std::set<std::int32_t>();
        if (!named.empty() && *named.rbegin() >= std::ssize(topic.partitions)) {
            return base::Error(base::ErrorCategory::invalid_argument,
                               fmt::format("Topic {} has no partition {}. Its partitions are 0 to {}.",
                                           topic.name, *named.rbegin(), std::ssize(topic.partitions) - 1));
        }

        for (const api::PartitionMetadata& partition : topic.partitions) {
            if (!named.empty() && !named.contains(partition.index)) continue;
            const TopicPartition key(topic.name, partition.index);
            if (committed.contains(key))
                selected[key] = committed.at(key);
            else if (!only_committed)
                selected[key] = 0;
        }
    }

    return selected;
}

/// Replaces each offset with the requested one, clamped to the start and end of its log.
base::Result<Offsets> reset_targets(BlockingSession& cluster, const api::OffsetReset& reset,
                                    Offsets offsets) {
    const auto starts = offsets_at(cluster, offsets, api::earliest_timestamp);
    if (!starts) return starts.error();

    base::Result<Offsets> at_time = Offsets();
    if (reset.target == api::OffsetReset::Target::time) at_time = offsets_at(cluster, offsets, reset.value);
    if (!at_time) return at_time.error();

    const auto ends = offsets_at(cluster, offsets, api::latest_timestamp);
    if (!ends) return ends.error();

    std::erase_if(
        offsets, [&](const auto& one) { return !starts->contains(one.first) || !ends->contains(one.first); });
    for (auto& [key, offset] : offsets) {
        api::OffsetReset::Positions positions{
            .log_start = starts->at(key), .log_end = ends->at(key), .committed = offset};
        if (at_time->contains(key)) positions.at_time = at_time->at(key);
        offset = reset.offset_for(positions);
    }

    return offsets;
}

std::string reset_table(const Offsets& before, const Offsets& after) {
    Table table{"TOPIC", "PARTITION", "BEFORE", "AFTER"};
    for (const auto& [key, offset] : after) {
        table.row({key.first, std::to_string(key.second),
                   before.contains(key) ? std::to_string(before.at(key)) : "-", std::to_string(offset)});
    }
    return table.text();
}

boost::json::array reset_json(const Offsets& before, const Offsets& after) {
    boost::json::array all;
    for (const auto& [key, offset] : after) {
        all.push_back(
            {{"topic", key.first},
             {"partition", key.second},
             {"before", before.contains(key) ? boost::json::value(before.at(key)) : boost::json::value()},
             {"after", offset}});
    }
    return all;
}

int group_reset(const Invocation& call) {
    const auto reset = parse_reset_target(call);
    if (!reset) return usage_error(reset.error().detail);
    const auto scope = reset_scope_of(call);
    if (!scope) return exit_usage;

    BlockingSession cluster(call);
    if (!cluster) return cluster.exit_code();

    const std::string& id = call.arguments[0];
    const auto group = describe_group(cluster, id);
    if (!group && group.error().code != kafka::ErrorCode::group_id_not_found)
        return report_group_error(group.error(), id);

    const Offsets before = group ? offsets_by_partition(group->offsets) : Offsets();
    const auto selected =
        partitions_to_reset(cluster, *scope, before, scope->empty() && call.has("--shift-by"));
    if (!selected) return report_error(selected.error());
    if (selected->empty()) {
        return report_failure(fmt::format(
            "Group {} has committed nothing. Select the topics to reset with --topic TOPIC.", id));
    }

    const auto after = reset_targets(cluster, *reset, *selected);
    if (!after) return report_group_error(after.error(), id);

    const std::string table = reset_table(before, *after), count = pluralize(std::ssize(*after), "partition");
    const bool dry_run = call.has("--dry-run");
    if (!dry_run) {
        const api::ResetGroup command{id, offset_list(*after)};
        if (!confirm(call, fmt::format("{}Reset these offsets of group {}?", table, id), {command.impact()}))
            return exit_failed;
        if (const auto done = cluster.request(command); !done) return report_group_error(done.error(), id);
    }

    if (const int code = call.wants_json() ? print_json(reset_json(before, *after)) : print(table))
        return code;
    if (!dry_run) return report_done(fmt::format("Reset the offsets of group {} in {}.", id, count));
    return report_done(
        fmt::format("Dry run: no offsets were changed.{}",
                    group && !group->members.empty() ? " Stop the group's members before the reset." : ""));
}

} // namespace

Commands group_reset_commands() {
    return {
        {section::kafka,
         "group reset",
         "GROUP",
         "Reset a consumer group's offsets",
         Target::brokers,
         group_reset,
         {{"--to-earliest", "", "Reset to the earliest offset"},
          {"--to-latest", "", "Reset to the latest offset"},
          {"--to-offset", "N", "Reset to this offset in each partition"},
          {"--to-datetime", "TIME", "Reset to this time: 10min (ago), 2026-05-04, \"2026-05-04 10:30\""},
          {"--shift-by", "N", "Shift the offsets by N, which can be negative"},
          {"--topic", "TOPIC[:PARTITIONS]",
           "Reset only this topic or these partitions, e.g. orders:0,2, "
           "even if the group has never consumed them",
           true},
          {"--partition", "N", "With one --topic, reset only this partition", true},
          {"--dry-run", "", "Show the old and new offsets without committing"},
          yes_option,
          output_option},
         "The group must have no members.\n"
         "  ripariumctl group reset billing --topic orders --shift-by -100 --dry-run\n"
         "  ripariumctl group reset billing --topic orders:0,2 --to-earliest"},
    };
}

} // namespace ctl
