// ripariumctl topic ...

#include "analysis/figures.h"
#include "analysis/text/cluster_text.h"
#include "analysis/topic_health.h"
#include "api/commands/cleanup_commands.h"
#include "api/commands/config_commands.h"
#include "api/commands/destructive_configs.h"
#include "api/commands/group_commands.h"
#include "api/commands/metadata_commands.h"
#include "api/commands/topic_commands.h"
#include "api/rows/internal.h"
#include "app/ctl/blocking_session.h"
#include "app/ctl/commands/changes.h"
#include "app/ctl/commands/group_offsets.h"
#include "app/ctl/commands/schemas_topic_guard.h"
#include "app/ctl/option_values.h"
#include "app/ctl/output.h"
#include "app/ctl/quantities.h"
#include "app/ctl/reassignment_text.h"
#include "app/ctl/table.h"
#include "app/ctl/topic_spec.h"

#include <algorithm>
#include <boost/json.hpp>
#include <fmt/ranges.h>
#include <ranges>

namespace ctl {

namespace json = boost::json;
using kafka::ErrorCode;

namespace {

/// Parses a partition or replica count.
std::optional<std::int32_t> parse_positive_count(std::string_view text, std::int64_t max_count) {
    const auto value = integer(text);
    if (!value || *value < 1 || *value > max_count) return {};
    return static_cast<std::int32_t>(*value);
}

/// Applies --partitions and --replication-factor to `topic`.
void apply_count_options(const Invocation& call, api::NewTopic& topic) {
    if (const auto text = call.value("--partitions")) {
        const auto count = parse_positive_count(*text, 1'000'000);
        if (!count) throw UsageError("--partitions must be a positive integer, at most 1,000,000.");
        topic.partitions = *count;
    }

    if (const auto text = call.value("--replication-factor")) {
        const auto count = parse_positive_count(*text, 32'767);
        if (!count) throw UsageError("--replication-factor must be a positive integer.");
        topic.replication_factor = static_cast<std::int16_t>(*count);
    }
}

/// A local cluster's rows have the reassignments even while no controller is active.
api::TopicsResponse describe_with_moves(BlockingSession& cluster, const std::vector<std::string>& names) {
    auto response = cluster.ask(api::DescribeTopics{names, cluster.is_external()});
    if (response.are_reassignments_unknown) {
        report_done("Warning: The reassignments cannot be listed, so a replica that is being added counts as "
                    "out of sync.");
    }

    for (api::TopicMetadata& topic : response.topics) {
        for (api::PartitionMetadata& partition : topic.partitions) {
            const auto row = cluster.rows().partitions.find({topic.name, partition.index});
            if (row == cluster.rows().partitions.end() || row->second.replicas != partition.replicas)
                continue;

            partition.adding = row->second.adding;
            partition.removing = row->second.removing;
        }
    }
    return response;
}

/// What a topic's health depends on, besides its metadata.
struct TopicHealthFacts {
    const api::RowStore& rows;
    std::map<std::string, std::int32_t> min_isr; ///< Of the topics with a shrunken ISR, where it can be read.

    api::TopicHealth health_of(const api::TopicMetadata& topic) const {
        const auto known = min_isr.find(topic.name);
        return api::topic_health_of(topic, rows,
                                    known == min_isr.end() ? std::nullopt : std::optional(known->second));
    }
};

TopicHealthFacts fetch_health_facts(BlockingSession& cluster, const std::vector<api::TopicMetadata>& topics) {
    TopicHealthFacts facts{cluster.rows(), {}};
    api::DescribeTopicConfigs query{{}, {"min.insync.replicas"}};
    for (const api::TopicMetadata& topic : topics) {
        if (!api::has_shrunken_isr(topic)) continue;

        const auto row = facts.rows.partitions.find({topic.name, 0});
        if (row != facts.rows.partitions.end() && row->second.min_insync_replicas)
            facts.min_isr[topic.name] = *row->second.min_insync_replicas;
        else
            query.topics.push_back(topic.name);
    }

    const auto configs = cluster.request(query);
    if (!configs) return facts;

    for (const auto& [topic, entries] : configs->entries) {
        for (const api::ConfigEntry& entry : entries) {
            if (entry.name == query.keys[0] && entry.value) {
                facts.min_isr[topic] = std::atoi(entry.value->c_str());
            }
        }
    }
    return facts;
}

std::string state_of(const api::TopicMetadata& topic, const TopicHealthFacts& facts) {
    const api::TopicHealth health = facts.health_of(topic);
    if (health.offline > 0) return fmt::format("{} offline", health.offline);
    if (health.volume_full > 0) return fmt::format("{} refusing writes (volume full)", health.volume_full);
    if (!replicas_of(topic)) return "online";

    if (health.under_min_isr > 0) return fmt::format("{} under min ISR", *health.under_min_isr);
    if (health.under_replicated > 0) {
        return fmt::format("{} under-replicated{}", health.under_replicated,
                           health.under_min_isr ? "" : " (min ISR not known)");
    }
    if (health.reassigning > 0) return fmt::format("{} being reassigned", health.reassigning);
    return "in sync"; // Not "healthy": only `status` checks whether the topic is at risk.
}

std::string joined(const std::vector<std::int32_t>& ids) {
    return ids.empty() ? "none" : fmt::format("{}", fmt::join(ids, ","));
}

/// A partition's log start and end offsets, or -1 if unknown.
struct OffsetRange {
    std::int64_t first = -1, end = -1;
    std::int64_t first_local = -1; ///< Read only for a tiered topic.
};
using OffsetRanges = std::map<std::int32_t, OffsetRange>;

json::object json_of(const api::TopicMetadata& topic, const TopicHealthFacts& facts) {
    const api::TopicHealth health = facts.health_of(topic);
    const auto replicas = replicas_of(topic);

    return {{"name", topic.name},
            {"id", topic.id.text()},
            {"internal", topic.internal},
            {"partitions", topic.partitions.size()},
            {"replicas", replicas ? json::value(*replicas) : json::value()},
            {"offline", health.offline},
            {"under_replicated", replicas ? json::value(health.under_replicated) : json::value()},
            {"under_min_isr",
             replicas && health.under_min_isr ? json::value(*health.under_min_isr) : json::value()},
            {"volume_full", health.volume_full}};
}

struct TopicDescription {
    api::TopicMetadata topic;
    OffsetRanges extents;
    std::vector<api::ConfigEntry> settings; ///< Topic-level overrides only.
    bool tiered = false;
    bool are_settings_denied = false;
};

/// A denial is only a warning.
std::vector<TopicDescription> fetch_topic_settings(BlockingSession& cluster,
                                                   const std::vector<api::TopicMetadata>& topics) {
    api::DescribeTopicConfigs query;
    for (const api::TopicMetadata& topic : topics) query.topics.push_back(topic.name);
    auto configs = cluster.ask(query);

    for (const auto& [name, error] : configs.rejected) {
        if (error.code != ErrorCode::topic_authorization_failed) throw kafka_failure(error, "topic " + name);
        report_done(
            printable(fmt::format("Warning: The configs of {} are not shown. {}", name, error.detail)));
    }

    std::vector<TopicDescription> descriptions;
    for (const api::TopicMetadata& topic : topics) {
        TopicDescription& description = descriptions.emplace_back();
        description.topic = topic;
        description.are_settings_denied = configs.rejected.contains(topic.name);

        for (const api::ConfigEntry& entry : configs.entries[topic.name]) {
            description.tiered |= entry.name == "remote.storage.enable" && entry.value == "true";
            if (entry.source == api::ConfigSource::topic) description.settings.push_back(entry);
        }
    }
    return descriptions;
}

base::Result<> add_offset_ranges(BlockingSession& cluster, std::vector<TopicDescription>& descriptions) {
    constexpr std::int64_t earliest_local_timestamp = -4; // KIP-405

    Offsets online, tiered;
    for (const TopicDescription& description : descriptions) {
        for (const api::PartitionMetadata& partition : description.topic.partitions) {
            if (has_no_leader(partition)) continue;

            const TopicPartition key(description.topic.name, partition.index);
            online.try_emplace(key);
            if (description.tiered) tiered.try_emplace(key);
        }
    }

    const auto pending_starts =
        cluster.start_read(api::FindOffsets{offset_list(online), api::earliest_timestamp});
    const auto ends = offsets_at(cluster, online, api::latest_timestamp);
    if (!ends) return ends.error();
    const auto starts = finish_offsets(cluster, pending_starts);
    if (!starts) return starts.error();
    // Brokers before Kafka 3.5 cannot answer this.
    const Offsets local_starts = available_offsets_at(cluster, tiered, earliest_local_timestamp);

    for (TopicDescription& description : descriptions) {
        for (const api::PartitionMetadata& partition : description.topic.partitions) {
            const TopicPartition key(description.topic.name, partition.index);
            const auto from = [&](const Offsets& offsets) {
                return offsets.contains(key) ? offsets.at(key) : -1;
            };
            description.extents[partition.index] = {from(*starts), from(*ends), from(local_starts)};
        }
    }
    return {};
}

std::string text_of(const TopicDescription& description, const TopicHealthFacts& facts) {
    std::int64_t records = 0;
    for (const auto& [partition, extent] : description.extents) records += extent.end - extent.first;

    const auto replicas = replicas_of(description.topic);
    std::string out =
        fmt::format("{}: {}, {}, at most {}, {}\n", description.topic.name,
                    pluralize(static_cast<std::int64_t>(description.topic.partitions.size()), "partition"),
                    replicas ? pluralize(*replicas, "replica") + " each" : "replicas unknown",
                    pluralize(records, "record") +
                        (facts.health_of(description.topic).offline > 0 ? " in online partitions" : ""),
                    state_of(description.topic, facts));
    for (const api::ConfigEntry& setting : description.settings)
        out += fmt::format("  {}={}\n", setting.name, setting.value.value_or("(hidden)"));

    Table table{"PARTITION", "LEADER", "REPLICAS", "IN SYNC", "FIRST", "END"};
    if (description.tiered)
        table = {"PARTITION", "LEADER", "REPLICAS", "IN SYNC", "FIRST", "FIRST LOCAL", "END"};
    for (const api::PartitionMetadata& partition : description.topic.partitions) {
        const OffsetRange& extent = description.extents.at(partition.index);
        const bool led = !has_no_leader(partition), lists_replicas = !partition.replicas.empty();

        std::vector<std::string> cells{
            std::to_string(partition.index), led ? std::to_string(partition.leader) : "none",
            lists_replicas ? joined(partition.replicas) : "?", lists_replicas ? joined(partition.isr) : "?",
            led ? std::to_string(extent.first) : "?"};
        if (description.tiered)
            cells.push_back(extent.first_local < 0 ? "?" : std::to_string(extent.first_local));
        cells.push_back(led ? std::to_string(extent.end) : "?");
        table.row(std::move(cells));
    }

    out += table.text();
    for (const api::PartitionMetadata& partition : description.topic.partitions) {
        if (!is_reassigning(partition)) continue;
        out += fmt::format("Partition {} is being reassigned: {}\n", partition.index,
                           replica_change_text(partition.adding, partition.removing));
    }
    return out;
}

json::object json_of(const TopicDescription& description, const TopicHealthFacts& facts) {
    json::object out = json_of(description.topic, facts);
    json::object& settings = out["config"].emplace_object();
    for (const api::ConfigEntry& setting : description.settings)
        settings[setting.name] = setting.value ? json::value(*setting.value) : json::value();
    if (description.are_settings_denied) out["config"] = nullptr;

    json::array& partitions = out["partition_details"].emplace_array();
    for (const api::PartitionMetadata& partition : description.topic.partitions) {
        const OffsetRange& extent = description.extents.at(partition.index);
        partitions.push_back({{"partition", partition.index},
                              {"leader", partition.leader},
                              {"leader_epoch", partition.leader_epoch},
                              {"replicas", json::value_from(partition.replicas)},
                              {"isr", json::value_from(partition.isr)},
                              {"adding", json::value_from(partition.adding)},
                              {"removing", json::value_from(partition.removing)},
                              {"first_offset", extent.first},
                              {"end_offset", extent.end}});
        if (description.tiered) partitions.back().as_object()["first_local_offset"] = extent.first_local;
    }

    return out;
}

struct TopicConsumers {
    std::map<std::string, std::vector<std::string>> groups; ///< By topic.
    bool is_complete = false;
};

using PendingGroups = std::optional<PendingResponse<api::GroupsResponse>>;

/// `groups` is empty for a local cluster.
TopicConsumers fetch_consumers(BlockingSession& cluster, const PendingGroups& groups,
                               std::chrono::milliseconds limit) {
    if (!groups) return {api::groups_by_topic(std::views::values(cluster.rows().groups)), true};

    const auto response = cluster.finish_read(*groups, limit);
    if (!response) return {};

    const bool lacks_offsets = std::ranges::any_of(response->groups, &api::Group::details_unknown);
    return {api::groups_by_topic(response->groups), !response->is_partial && !lacks_offsets};
}

std::string consumers_text(const std::vector<std::string>& groups, bool is_complete) {
    if (is_complete) return groups.empty() ? "none" : api::first_names_text(groups).english();
    return groups.empty() ? "unknown" : "at least " + api::first_names_text(groups).english();
}

void topic_list(const Invocation& call) {
    const auto began = std::chrono::steady_clock::now();
    BlockingSession cluster(call, call.has("--names") ? BlockingSession::Rows::without : rows_if_local(call));
    PendingGroups groups;
    if (cluster.is_external() && !call.has("--names")) groups = cluster.start_read(api::DescribeGroups{});

    const bool lists_only_names = call.has("--names") && !call.wants_json();
    auto response = lists_only_names ? cluster.ask(api::DescribeTopics{}) : describe_with_moves(cluster, {});

    auto& topics = response.topics;
    if (!call.has("--internal")) {
        std::erase_if(topics, [](const api::TopicMetadata& topic) {
            return topic.internal || api::is_internal_topic(topic.name);
        });
    }
    std::ranges::sort(topics, {}, &api::TopicMetadata::name);

    if (lists_only_names) {
        std::string names;
        for (const api::TopicMetadata& topic : topics) names += topic.name + '\n';
        return print(names);
    }

    const TopicHealthFacts facts = fetch_health_facts(cluster, topics);
    TopicConsumers consumers;
    if (!call.has("--names") && !topics.empty()) {
        // A coordinator that does not respond must not hold up the list. The time so far tells the distance.
        using namespace std::chrono;
        const auto limit = ceil<std::chrono::milliseconds>(3 * (steady_clock::now() - began));
        consumers = fetch_consumers(cluster, groups, std::clamp<std::chrono::milliseconds>(limit, 2s, 10s));
    }

    if (call.wants_json()) {
        json::array all;
        for (const api::TopicMetadata& topic : topics) {
            json::object entry = json_of(topic, facts);
            entry["groups"] =
                consumers.is_complete ? json::value_from(consumers.groups[topic.name]) : json::value();
            all.push_back(std::move(entry));
        }
        return print_json(all);
    }

    if (topics.empty())
        return print("There are no topics. Create one with 'ripariumctl topic create NAME'.\n");
    Table table{"TOPIC", "PARTITIONS", "REPLICAS", "STATE", "CONSUMER GROUPS"};
    for (const api::TopicMetadata& topic : topics) {
        const auto replicas = replicas_of(topic);
        table.row({topic.name, std::to_string(topic.partitions.size()),
                   replicas ? std::to_string(*replicas) : "unknown", state_of(topic, facts),
                   consumers_text(consumers.groups[topic.name], consumers.is_complete)});
    }
    print(table.text());
}

void topic_create(const Invocation& call) {
    const auto settings = key_value_options(call, "--config");
    std::vector<api::NewTopic> topics;
    for (const std::string& text : call.arguments) {
        auto topic = unwrap<UsageError>(parse_topic_spec(text));
        apply_count_options(call, topic);
        topic.configs = settings;
        topics.push_back(std::move(topic));
    }

    BlockingSession cluster(call);
    const api::CreateTopics command{.topics = topics};
    confirm_in_production(call, {command.impact()});
    const auto response = cluster.ask_for_each(command);

    std::vector<std::string> names;
    for (const api::NewTopic& topic : topics) names.push_back(topic.name);
    report_batch(call, names, response, [&](const std::string& name, const api::Failed* rejection) {
        if (!rejection) return report_done(fmt::format("Created topic {}.", name));
        if (rejection->code == ErrorCode::topic_already_exists && call.has("--if-not-exists"))
            return report_done(fmt::format("Topic {} already exists.", name));
        throw kafka_failure(*rejection, "topic " + name);
    });
}

void topic_describe(const Invocation& call) {
    BlockingSession cluster(call, rows_if_local(call));
    const auto response = describe_with_moves(cluster, call.arguments);

    auto descriptions = fetch_topic_settings(cluster, response.topics);
    if (const auto added = add_offset_ranges(cluster, descriptions); !added)
        throw kafka_failure(added.error());
    const TopicHealthFacts facts = fetch_health_facts(cluster, response.topics);

    std::string text;
    json::array all;
    for (const TopicDescription& description : descriptions) {
        text += (text.empty() ? "" : "\n") + text_of(description, facts);
        all.push_back(json_of(description, facts));
    }

    print_result(call, all, text);
}

void topic_alter(const Invocation& call) {
    const auto settings = key_value_options(call, "--config");
    const auto partitions = positive_int_option(call, "--partitions", 0);
    const std::string& name = call.arguments[0];
    api::AlterConfig alter{{api::ConfigResource::topic, name}, {settings.begin(), settings.end()}};
    for (const std::string& key : call.values("--delete-config")) alter.changes[key] = std::nullopt;
    if (alter.changes.empty() && partitions == 0)
        throw UsageError("topic alter requires --partitions, --config or --delete-config.");
    BlockingSession cluster(call);
    const std::string subject = "topic " + name;

    const api::AddPartitions grow{name, partitions};
    if (partitions > 0) confirm_in_production(call, {alter.impact(), grow.impact()});
    confirm_schemas_policy(call, alter);
    review_stakes(call, cluster, alter);
    if (!alter.changes.empty())
        cluster.execute(alter, fmt::format("Updated the configs of {}.", subject), subject);
    if (partitions == 0) return;
    cluster.execute(grow, fmt::format("Topic {} now has {}.", name, pluralize(partitions, "partition")),
                    subject);
}

void topic_delete(const Invocation& call) {
    BlockingSession cluster(call);

    const api::DeleteTopics command{.names = call.arguments};
    if (std::ranges::count(call.arguments, api::schemas_topic) > 0) warn_about_schemas_topic();
    confirm(call, fmt::format("Delete {} with all records?", fmt::join(call.arguments, ", ")),
            {command.impact()});

    const auto response = cluster.ask_for_each(command);
    report_batch(call, call.arguments, response, [&](const std::string& name, const api::Failed* rejection) {
        if (!rejection) return report_done(fmt::format("Deleted topic {}.", name));
        if (rejection->code == ErrorCode::unknown_topic_or_partition && call.has("--if-exists"))
            return report_done(fmt::format("Topic {} does not exist.", name));
        throw kafka_failure(*rejection, "topic " + name);
    });
}

void topic_delete_records(const Invocation& call) {
    const std::string& name = call.arguments[0];
    const auto partition = integer(call.value("--partition").value_or(""));
    if (!partition || *partition < 0 || *partition > INT32_MAX)
        throw UsageError("topic delete-records requires --partition with a partition number.");

    const std::string before = call.value("--offset").value_or("");
    const auto offset = integer(before);
    if (before != "end" && offset.value_or(-1) < 0)
        throw UsageError("topic delete-records requires --offset with the first offset to keep, or 'end'.");

    BlockingSession cluster(call);
    if (name == api::schemas_topic) warn_about_schemas_topic();

    const std::string subject = fmt::format("partition {}-{}", name, *partition);
    const std::string records = offset ? fmt::format("the records of {} before offset {}", subject, *offset)
                                       : "all records of " + subject;
    const api::DeleteRecords command{name, static_cast<std::int32_t>(*partition), offset.value_or(-1)};

    confirm(call, fmt::format("Delete {}?", records), {command.impact()});
    cluster.execute(command, fmt::format("Deleted {}.", records), subject);
}

void topic_clean(const Invocation& call) {
    BlockingSession cluster(call);
    const auto cleaned = cluster.ask(api::CleanTopics{call.arguments});

    boost::json::array all;
    Table table{"TOPIC", "EXPIRED OFFSETS", "COMPACTED RECORDS", "REMOVED BYTES"};
    for (const auto& [name, removed] : cleaned.topics) {
        all.push_back({{"topic", name},
                       {"expired_offsets", removed.expired_offsets},
                       {"compacted_records", removed.compacted_records},
                       {"bytes", removed.bytes}});
        table.row({name, std::to_string(removed.expired_offsets), std::to_string(removed.compacted_records),
                   std::to_string(removed.bytes)});
    }

    print_result(call, all, table.text());
}

} // namespace

Commands topic_commands() {
    return {
        {"topic list",
         "",
         "List topics with their health and consumer groups",
         Target::brokers,
         topic_list,
         {{"--names", "", "Print only the names, one per line"},
          {"--internal", "", "Include internal topics"},
          output_option},
         "  ripariumctl topic ls -b localhost:9092 -o json"},

        {"topic create",
         "NAME...",
         "Create topics",
         Target::brokers,
         topic_create,
         {{"--partitions", "N", "Number of partitions (default: the brokers' num.partitions)"},
          {"--replication-factor", "N",
           "Replication factor (default: the brokers' default.replication.factor)"},
          {"--config", "KEY=VALUE", "Set a topic config, e.g. cleanup.policy=compact", true},
          {"--if-not-exists", "", "Do not fail if the topic already exists"},
          output_option},
         "NAME can include the partition count and replication factor, e.g. orders:6:3.\n"
         "  ripariumctl topic create orders -p 6 -r 3\n"
         "  ripariumctl topic create orders:6 payments --config retention.ms=3600000"},

        {"topic describe",
         "TOPIC...",
         "Show a topic's partitions, offsets and configs",
         Target::brokers,
         topic_describe,
         {output_option},
         "  ripariumctl topic describe orders"},

        {"topic alter",
         "TOPIC",
         "Add partitions or change a topic's configs",
         Target::brokers,
         topic_alter,
         {{"--partitions", "N", "New number of partitions (can only increase)"},
          {"--config", "KEY=VALUE", "Set a topic config", true},
          {"--delete-config", "KEY", "Reset a topic config to its default", true},
          yes_option},
         "  ripariumctl topic alter orders -p 12 -c cleanup.policy=compact"},

        {"topic delete",
         "TOPIC...",
         "Delete topics and all their records",
         Target::brokers,
         topic_delete,
         {{"--if-exists", "", "Do not fail if the topic does not exist"}, yes_option, output_option},
         "  ripariumctl topic rm orders --if-exists -y"},

        {"topic delete-records",
         "TOPIC",
         "Delete a partition's records before an offset",
         Target::brokers,
         topic_delete_records,
         {{"--partition", "N", "The partition"},
          {"--offset", "N", "The first offset to keep, or 'end' to keep no record"},
          yes_option},
         "The remaining records keep their offsets. In a tiered topic, this applies to both tiers.\n"
         "  ripariumctl topic delete-records orders -p 0 --offset 2000"},

        {"topic clean",
         "[TOPIC...]",
         "Run retention and compaction now (local cluster)",
         Target::local_cluster,
         topic_clean,
         {output_option},
         "Rolls the active segments, and removes what the topic's configs allow, "
         "whatever its dirty ratio. "
         "Waits for all running replicas, and prints what the leaders removed. "
         "The default is all topics except Kafka's internal ones.\n"
         "  ripariumctl topic clean orders"},
    };
}

base::Result<api::NewTopic> parse_topic_spec(const std::string& text) {
    api::NewTopic topic;
    topic.partitions = -1;

    const auto colon = text.find(':');
    topic.name = text.substr(0, colon);
    if (colon == std::string::npos) return topic;

    const std::string counts = text.substr(colon + 1);
    const auto second = counts.find(':');
    const auto partitions = parse_positive_count(counts.substr(0, second), 1'000'000);
    const auto replicas = second == std::string::npos
                              ? std::optional<std::int32_t>(-1)
                              : parse_positive_count(counts.substr(second + 1), 32'767);
    if (topic.name.empty() || !partitions || !replicas) {
        return base::Error(
            base::ErrorCategory::invalid_argument,
            fmt::format(
                "{} is not a valid topic. Write NAME, NAME:PARTITIONS or NAME:PARTITIONS:REPLICAS, e.g. "
                "orders:6:3.",
                text));
    }

    topic.partitions = *partitions;
    topic.replication_factor = static_cast<std::int16_t>(*replicas);
    return topic;
}

} // namespace ctl
