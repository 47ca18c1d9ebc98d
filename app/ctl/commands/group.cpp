// ripariumctl group list, describe, delete and delete-offsets.

#include "analysis/progress.h"
#include "api/commands/group_commands.h"
#include "api/commands/topic_commands.h"
#include "app/ctl/blocking_session.h"
#include "app/ctl/commands/group_offsets.h"
#include "app/ctl/commands/group_progress.h"
#include "app/ctl/output.h"
#include "app/ctl/table.h"

#include <algorithm>
#include <boost/json.hpp>
#include <fmt/ranges.h>
#include <set>

namespace ctl {

namespace json = boost::json;

namespace {

std::string offset_text(const Offsets& offsets, const TopicPartition& topic_partition) {
    const auto found = offsets.find(topic_partition);
    return found == offsets.end() ? "?" : std::to_string(found->second);
}

/// A group with its committed offsets and the log start and end offsets.
struct GroupLag {
    api::Group group;
    Offsets committed, starts, ends;
    std::map<TopicPartition, api::GroupMember> owners;
    std::map<TopicPartition, api::CommitState> states{}; ///< Has the keys of `committed`.

    /// Returns nullopt if there is no valid commit, the end offset is unknown, or the commit is beyond it.
    std::optional<std::int64_t> lag(const TopicPartition& topic_partition) const {
        const auto end = ends.find(topic_partition);
        const auto own = committed.find(topic_partition);
        if (end == ends.end() || own == committed.end()) return {};
        if (states.at(topic_partition) != api::CommitState::valid) return {};
        return api::lag_between(own->second, end->second);
    }

    /// Its keys are the partitions that have a commit or an owner.
    Offsets partitions() const {
        Offsets all = committed;
        for (const auto& [key, member] : owners) all.try_emplace(key);
        return all;
    }

    bool is_empty(const TopicPartition& key) const {
        return starts.contains(key) && ends.contains(key) && starts.at(key) == ends.at(key);
    }

    api::LagSum total() const {
        api::LagSum sum;
        if (group.details_unknown) sum.add(std::nullopt);
        for (const auto& [key, offset] : committed) sum.add(lag(key));
        for (const auto& [key, member] : owners)
            if (!committed.contains(key) && !is_empty(key)) sum.add(std::nullopt);
        return sum;
    }
    bool is_partial() const { return total().is_partial(); }
    std::optional<std::int64_t> lag() const { return total().records(); }
};

std::string lag_text(std::optional<std::int64_t> lag) {
    return lag ? std::to_string(*lag) : "-";
}
json::value lag_json(std::optional<std::int64_t> lag) {
    return lag ? json::value(*lag) : json::value();
}

GroupLag without_log_offsets(const api::Group& group) {
    GroupLag details{group, offsets_by_partition(group.offsets), {}, {}, {}};
    for (const api::GroupOffset& commit : group.offsets)
        details.states[{commit.topic, commit.partition}] = commit.state;
    for (const api::GroupMember& member : group.members)
        for (const auto& [topic, partition] : member.partitions) details.owners[{topic, partition}] = member;
    return details;
}

/// The lag stays unknown where the end offsets cannot be fetched.
std::vector<GroupLag> fetch_group_lags(BlockingSession& cluster, const std::vector<api::Group>& groups) {
    std::vector<GroupLag> lags;
    Offsets wanted;
    for (const api::Group& group : groups)
        wanted.merge(lags.emplace_back(without_log_offsets(group)).partitions());

    const auto pending_starts = cluster.start_read(api::FindOffsets{
        .places = offset_list(wanted), .timestamp_ms = api::earliest_timestamp, .skips_unavailable = true});
    const Offsets ends = available_offsets_at(cluster, wanted, api::latest_timestamp);
    const auto found_starts = finish_offsets(cluster, pending_starts);
    const Offsets starts = found_starts ? *found_starts : Offsets();

    for (GroupLag& details : lags) {
        for (const auto& [key, offset] : details.partitions()) {
            if (ends.contains(key)) details.ends[key] = ends.at(key);
            if (starts.contains(key)) details.starts[key] = starts.at(key);
        }
    }
    return lags;
}

std::vector<api::Group> describe_named_groups(BlockingSession& cluster, const std::vector<std::string>& ids) {
    // Reading all groups takes fewer round trips than reading three, but it needs every broker.
    std::map<std::string, api::Group> listed;
    if (ids.size() >= 3) {
        if (const auto all = cluster.request(api::DescribeGroups{}))
            for (const api::Group& group : all->groups) listed[group.id] = group;
    }

    std::vector<api::Group> groups;
    for (const std::string& id : ids) {
        const auto group =
            listed.contains(id) ? base::Result<api::Group>(listed[id]) : describe_group(cluster, id);
        if (!group) throw group_failure(group.error(), id);
        groups.push_back(*group);
    }
    return groups;
}

std::string total_lag_text(const api::LagSum& total) {
    if (!total.records()) return "lag not known";
    return fmt::format("{}{} behind", total.is_partial() ? "at least " : "",
                       pluralize(*total.records(), "record"));
}

/// Explains why partitions have no lag.
std::string unknown_lag_text(const GroupLag& details) {
    std::int64_t beyond_end = 0, truncated = 0;
    for (const auto& [key, offset] : details.committed) {
        if (details.ends.contains(key) && offset > details.ends.at(key))
            ++beyond_end;
        else if (details.states.at(key) == api::CommitState::truncated)
            ++truncated;
    }

    std::string out =
        "Partitions with an unknown end offset (?) or without a valid commit are not included in the lag.\n";
    if (beyond_end > 0) {
        out += fmt::format("The committed offset is beyond the end of the log in {}, so the group may skip "
                           "records. Correct it with 'group reset'.\n",
                           pluralize(beyond_end, "partition"));
    }
    if (truncated > 0) {
        out += fmt::format("The log was truncated below the committed offset in {}, so the group may skip "
                           "records. Correct it with 'group reset'.\n",
                           pluralize(truncated, "partition"));
    }
    return out;
}

/// Why the lag of a partition is unknown, or an empty text if it is known.
std::string_view unknown_lag_cause(const GroupLag& details, const TopicPartition& key) {
    if (details.lag(key)) return {};
    if (!details.committed.contains(key)) return details.is_empty(key) ? "" : "no committed offset";
    if (!details.ends.contains(key)) return "end offset not available";
    if (details.committed.at(key) > details.ends.at(key)) return "commit beyond the end of the log";
    if (details.states.at(key) == api::CommitState::truncated) return "log truncated below the commit";
    return "commit not verified by the leader";
}

std::set<std::string_view> unknown_lag_causes(const GroupLag& details) {
    std::set<std::string_view> causes;
    if (details.group.details_unknown) causes.insert("group could not be described");
    for (const auto& [key, offset] : details.partitions()) causes.insert(unknown_lag_cause(details, key));
    causes.erase("");
    return causes;
}

std::string text_of(const GroupLag& details) {
    std::string out =
        fmt::format("{}: {}, {}, {}\n", details.group.id, details.group.state,
                    pluralize(std::ssize(details.group.members), "member"), total_lag_text(details.total()));

    std::int64_t deleted = 0;
    for (const auto& [topic_partition, start] : details.starts) {
        if (details.committed.contains(topic_partition))
            deleted += std::max<std::int64_t>(0, start - details.committed.at(topic_partition));
    }
    if (details.is_partial()) out += unknown_lag_text(details);
    if (deleted > 0) out += fmt::format("Records deleted before the group consumed them: {}.\n", deleted);

    Table table{"TOPIC", "PARTITION", "COMMITTED", "END", "LAG", "MEMBER"};
    Offsets places = details.ends;
    places.insert(details.committed.begin(), details.committed.end());

    for (const auto& [topic_partition, offset] : places) {
        const auto owner = details.owners.find(topic_partition);
        const bool read = details.committed.contains(topic_partition);
        table.row({topic_partition.first, std::to_string(topic_partition.second),
                   read ? offset_text(details.committed, topic_partition) : "-",
                   offset_text(details.ends, topic_partition), lag_text(details.lag(topic_partition)),
                   owner == details.owners.end()
                       ? ""
                       : fmt::format("{} {}", owner->second.client_id, owner->second.host)});
    }

    return places.empty() ? out + "The group has no committed offsets.\n" : out + table.text();
}

json::object json_of(const GroupLag& details) {
    json::array members, partitions;
    for (const api::GroupMember& member : details.group.members) {
        members.push_back({{"id", member.id},
                           {"client_id", member.client_id},
                           {"host", member.host},
                           {"instance", member.instance ? json::value(*member.instance) : json::value()}});
    }

    Offsets places = details.ends;
    places.insert(details.committed.begin(), details.committed.end());
    for (const auto& [topic_partition, offset] : places) {
        const auto number = [&key = topic_partition](const Offsets& in) {
            const auto found = in.find(key);
            return found == in.end() ? json::value() : json::value(found->second);
        };

        const auto owner = details.owners.find(topic_partition);
        partitions.push_back(
            {{"topic", topic_partition.first},
             {"partition", topic_partition.second},
             {"committed", number(details.committed)},
             {"end", number(details.ends)},
             {"lag", lag_json(details.lag(topic_partition))},
             {"member", owner == details.owners.end() ? json::value() : json::value(owner->second.id)}});
    }

    return {{"group", details.group.id},
            {"state", details.group.state},
            {"assignor", details.group.assignor},
            {"lag", lag_json(details.lag())},
            {"lag_is_partial", details.is_partial()},
            {"members", std::move(members)},
            {"partitions", std::move(partitions)}};
}

void group_list(const Invocation& call) {
    BlockingSession cluster(call);
    const auto groups = cluster.ask(api::DescribeGroups{});

    json::array all;
    Table table{"GROUP", "STATE", "TYPE", "MEMBERS", "LAG"};
    for (const GroupLag& details : fetch_group_lags(cluster, groups.groups)) {
        const api::Group& group = details.group;
        const auto causes = unknown_lag_causes(details);
        const std::string lag = lag_text(details.lag()) + (details.lag() && details.is_partial() ? "+" : "");

        table.row({group.id, group.state, group.type,
                   group.details_unknown ? "-" : std::to_string(group.members.size()),
                   causes.empty() ? lag : fmt::format("{} ({})", lag, fmt::join(causes, ", "))});
        all.push_back({{"group", group.id},
                       {"state", group.state},
                       {"type", group.type},
                       {"protocol", group.protocol},
                       {"members", group.details_unknown ? json::value() : json::value(group.members.size())},
                       {"lag", lag_json(details.lag())},
                       {"lag_is_partial", details.is_partial()},
                       {"unknown_lag_causes", json::array(causes.begin(), causes.end())}});
    }

    if (groups.is_partial) {
        if (!call.wants_json() && !all.empty()) print(table.text());
        throw Failure("The list of groups is incomplete, because a partition of __consumer_offsets "
                      "is offline (COORDINATOR_NOT_AVAILABLE). Try again when its brokers are back.");
    }

    if (call.wants_json()) return print_json(all);
    if (all.empty() && cluster.is_external())
        report_done("Kafka lists only the groups on which you have the permission Describe.");
    print(all.empty() ? "There are no consumer groups.\n" : table.text());
}

void group_describe(const Invocation& call) {
    BlockingSession cluster(call);
    const auto groups = describe_named_groups(cluster, call.arguments);

    std::vector<GroupReading> readings;
    json::array all;
    for (const GroupLag& details : fetch_group_lags(cluster, groups)) {
        if (!call.wants_json()) print((all.empty() ? "" : "\n") + text_of(details));
        all.push_back(json_of(details));
        readings.push_back({details.group, details.starts, details.ends});
    }

    const std::vector<GroupOutlook> outlooks = read_outlooks(call, cluster, std::move(readings));
    for (std::size_t i = 0; i < outlooks.size(); ++i) {
        add_outlook_json(all[i].as_object(), outlooks[i]);
        const std::string text = call.wants_json() ? "" : outlook_text(outlooks[i]);
        if (!text.empty())
            print((outlooks.size() > 1 ? printable(outlooks[i].progress.id) + ": " : "") + text);
    }
    if (call.wants_json()) print_json(all);
}

void group_delete(const Invocation& call) {
    BlockingSession cluster(call);

    const api::DeleteGroups command{.ids = call.arguments};
    confirm(call, fmt::format("Delete {} and the committed offsets?", fmt::join(call.arguments, ", ")),
            {command.impact()});

    const auto response = cluster.ask_for_each(command);
    report_batch(call, call.arguments, response, [](const std::string& id, const api::Failed* rejection) {
        if (rejection) throw group_failure(*rejection, id);
        report_done(fmt::format("Deleted group {}.", id));
    });
}

void group_delete_offsets(const Invocation& call) {
    const auto topic = call.value("--topic");
    if (!topic) throw UsageError("group delete-offsets requires --topic TOPIC.");

    BlockingSession cluster(call);

    const std::string& id = call.arguments[0];
    const auto group = describe_group(cluster, id);
    if (!group) throw group_failure(group.error(), id);

    const auto partitions = std::ranges::count(group->offsets, *topic, &api::GroupOffset::topic);
    if (partitions == 0) {
        throw Failure(fmt::format(
            "Group {0} has no committed offsets in topic {1}. 'ripariumctl group describe {0}' lists them.",
            id, *topic));
    }

    const api::DeleteGroupOffsets command{id, *topic};
    const std::string offsets =
        fmt::format("the offsets of group {} in {} of {}", id, pluralize(partitions, "partition"), *topic);
    confirm(call, fmt::format("Delete {}?", offsets), {command.impact()});

    if (const auto deleted = cluster.request(command); !deleted) throw group_failure(deleted.error(), id);
    report_done(fmt::format("Deleted {}.", offsets));
}

} // namespace

Commands group_commands() {
    return {
        {"group list",
         "",
         "List consumer groups and their lag",
         Target::brokers,
         group_list,
         {output_option},
         "  ripariumctl group ls"},

        {"group describe",
         "GROUP...",
         "Show a group's members, its lag, and when it will catch up",
         Target::brokers,
         group_describe,
         {output_option},
         "On an external cluster, a group that is behind is watched for up to 18 seconds. "
         "`group list` gives the lag without waiting.\n"
         "  ripariumctl group describe billing"},

        {"group delete",
         "GROUP...",
         "Delete consumer groups and their committed offsets",
         Target::brokers,
         group_delete,
         {yes_option, output_option},
         "  ripariumctl group rm billing"},

        {"group delete-offsets",
         "GROUP",
         "Delete a group's committed offsets in one topic",
         Target::brokers,
         group_delete_offsets,
         {{"--topic", "TOPIC", "The topic that the group no longer consumes"}, yes_option},
         "No member may subscribe to the topic. The offsets in other topics stay.\n"
         "  ripariumctl group delete-offsets billing --topic orders"},
    };
}

} // namespace ctl
