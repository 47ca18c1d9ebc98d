// kafka-topics and kafka-get-offsets.

#include "app/ctl/features/containers/kafka_tools/tool_call.h"
#include "app/ctl/quantities.h"
#include "base/text.h"
#include "kafka/client/admin/inspection.h"
#include "kafka/client/admin/reassignments.h"
#include "kafka/client/admin/topics.h"

#include <algorithm>
#include <fmt/ranges.h>

namespace ctl::kafka_tools {
namespace {

std::vector<client::Topic> topics_matching(ToolCall& call, const std::string& pattern) {
    const auto filter = parse_topic_filter(pattern);
    auto topics = call.topics();
    std::erase_if(topics, [&](const client::Topic& topic) {
        return !filter.matches(topic.name) || (topic.internal && call.has("exclude-internal"));
    });
    return topics;
}

std::vector<client::Topic> required_topics(ToolCall& call) {
    const std::string pattern = call.required("topic");
    auto topics = topics_matching(call, pattern);
    if (topics.empty() && !call.has("if-exists"))
        throw ToolError(fmt::format("Topic '{}' does not exist as expected", pattern));
    return topics;
}

void run_topics_list(ToolCall& call) {
    const auto topics = topics_matching(call, call.value("topic").value_or(".*"));
    for (const client::Topic& topic : topics) print_line("{}", topic.name);
    if (topics.empty()) print_line("");
}

void run_topics_create(ToolCall& call) {
    client::NewTopic topic;
    topic.name = call.required("topic");
    topic.partitions = call.number<std::int32_t>("partitions").value_or(-1);
    topic.replication_factor = call.number<std::int16_t>("replication-factor").value_or(-1);
    topic.configs = call.properties("config");

    const auto created = call.connection().wait(call.cluster().create_topic(topic));
    if (created.error().code == kafka::ErrorCode::topic_already_exists && call.has("if-not-exists")) return;
    value_or_throw(created);

    // The script's next command starts much sooner than a JVM would. The topic exists even if this fails.
    (void)call.connection().wait(client::await_topic(call.cluster(), topic.name));
    print_line("Created topic {}.", topic.name);
}

void run_topics_alter(ToolCall& call) {
    const auto total = call.number<std::int32_t>("partitions");
    if (!total) throw ToolError("--partitions is required.");
    for (const client::Topic& topic : required_topics(call))
        call.wait(call.cluster().create_partitions(topic.name, *total));
}

void run_topics_delete(ToolCall& call) {
    for (const client::Topic& topic : required_topics(call))
        call.wait(call.cluster().delete_topic(topic.name));
}

/// Prints one topic for --describe.
class TopicDescription {
public:
    TopicDescription(ToolCall& call, const client::Topic& topic,
                     const client::OngoingReassignments& reassignments)
        : call_(call), topic_(topic), reassignments_(reassignments),
          eligible_(call.wait(client::describe_eligible_leaders(call.cluster(), topic.name))) {
        constexpr std::int8_t default_source = 5;
        for (const client::TopicConfig& config :
             call.wait(call.cluster().describe_topic_config(topic.name))) {
            const std::string value = config.value.value_or("null");
            if (config.source != default_source) overrides_.push_back(config.name + '=' + value);
            if (config.name == "min.insync.replicas") min_isr_ = integer(value).value_or(1);
        }
    }

    void print() const {
        const bool only_overrides = call_.has("topics-with-overrides");
        if (topic_.partitions.empty() || (only_overrides && overrides_.empty())) return;

        const bool is_filtered = passes_filters(topic_.partitions[0]).has_value();
        if (!is_filtered) {
            print_line("Topic: {}\tTopicId: {}\tPartitionCount: {}\tReplicationFactor: {}\tConfigs: {}",
                       topic_.name, topic_.id.text(), topic_.partitions.size(),
                       replication_factor(topic_.partitions[0]), fmt::join(overrides_, ","));
        }
        for (const client::Partition& partition : topic_.partitions)
            if (passes_filters(partition).value_or(!only_overrides)) print_partition(partition);
    }

private:
    std::int64_t replication_factor(const client::Partition& partition) const {
        const auto moving = reassignments_.find({topic_.name, partition.index});
        if (moving == reassignments_.end()) return std::ssize(partition.replicas);
        return std::ssize(moving->second.replicas) - std::ssize(moving->second.adding);
    }

    /// Returns nullopt if no filter is given.
    std::optional<bool> passes_filters(const client::Partition& partition) const {
        const auto in_sync = std::ssize(partition.isr);
        const std::pair<std::string_view, bool> filters[] = {
            {"under-replicated-partitions", in_sync < replication_factor(partition)},
            {"unavailable-partitions", partition.leader < 0},
            {"under-min-isr-partitions", partition.leader < 0 || in_sync < min_isr_},
            {"at-min-isr-partitions", in_sync == min_isr_}};

        std::optional<bool> passes;
        for (const auto& [option, applies] : filters)
            if (call_.has(option)) passes = passes.value_or(false) || applies;
        return passes;
    }

    void print_partition(const client::Partition& partition) const {
        std::string line =
            fmt::format("\tTopic: {}\tPartition: {}\tLeader: {}\tReplicas: {}\tIsr: {}", topic_.name,
                        partition.index, partition.leader < 0 ? "none" : std::to_string(partition.leader),
                        fmt::join(partition.replicas, ","), fmt::join(partition.isr, ","));
        if (const auto moving = reassignments_.find({topic_.name, partition.index});
            moving != reassignments_.end()) {
            line +=
                fmt::format("\tAdding Replicas: {}\tRemoving Replicas: {}",
                            fmt::join(moving->second.adding, ","), fmt::join(moving->second.removing, ","));
        }

        const auto leaders = eligible_.find(partition.index);
        if (leaders == eligible_.end()) return print_line("{}\tElr: N/A\tLastKnownElr: N/A", line);
        print_line("{}\tElr: {}\tLastKnownElr: {}", line, fmt::join(leaders->second.current, ","),
                   fmt::join(leaders->second.last_known, ","));
    }

    const ToolCall& call_;
    const client::Topic& topic_;
    const client::OngoingReassignments& reassignments_;
    std::map<std::int32_t, client::EligibleLeaders> eligible_;
    std::vector<std::string> overrides_;
    std::int64_t min_isr_ = 1;
};

void run_topics_describe(ToolCall& call) {
    const auto topics = call.has("topic") ? required_topics(call) : topics_matching(call, ".*");

    // As in Kafka, a principal who may not list reassignments still gets the description.
    const auto listed = call.connection().wait(client::try_list_reassignments(call.cluster()));
    const auto reassignments = listed ? *listed : client::OngoingReassignments();
    for (const client::Topic& topic : topics) TopicDescription(call, topic, reassignments).print();
}

/// `range` is empty for all partitions, "1", or "1-3" without its end. Either bound can be omitted.
bool is_in_partition_range(std::int32_t partition, const std::string& range) {
    const auto bound = [&](const std::string& text, std::int64_t fallback) {
        const auto parsed = text.empty() ? fallback : integer(text);
        if (!parsed) throw ToolError(fmt::format("'{}' is not a partition or a range such as 1-3.", range));
        return *parsed;
    };

    const std::size_t dash = range.find('-');
    if (dash == range.npos) return partition == bound(range, partition);
    return partition >= bound(range.substr(0, dash), 0) &&
           partition < bound(range.substr(dash + 1), INT64_MAX);
}

client::PartitionSet partitions_for_offsets(ToolCall& call) {
    client::PartitionSet partitions;
    const auto add = [&](const std::string& pattern, const std::string& range) {
        for (const client::Topic& topic : topics_matching(call, pattern.empty() ? ".*" : pattern)) {
            for (const client::Partition& partition : topic.partitions) {
                if (is_in_partition_range(partition.index, range)) {
                    partitions.emplace(topic.name, partition.index);
                }
            }
        }
    };

    if (const auto rules = call.value("topic-partitions")) {
        call.one_of("topic-partitions topic partitions");
        for (const std::string& rule : base::split(*rules, ',')) {
            const std::size_t colon = rule.find(':');
            add(rule.substr(0, colon), colon == rule.npos ? "" : rule.substr(colon + 1));
        }
    } else {
        for (const std::string& range : base::split(call.value("partitions").value_or("-"), ','))
            add(call.value("topic").value_or(""), range);
    }
    return partitions;
}

void run_get_offsets(ToolCall& call) {
    const std::map<std::string, std::int64_t> named_times = {{"latest", client::latest},
                                                             {"earliest", client::earliest},
                                                             {"max-timestamp", client::max_timestamp},
                                                             {"earliest-local", -4},
                                                             {"latest-tiered", -5}};
    const auto named = named_times.find(call.value("time").value_or("latest"));
    const std::int64_t time = named != named_times.end() ? named->second : *call.number<std::int64_t>("time");
    if (call.value("offsets").value_or("1") != "1") throw unsupported_in(call.tool(), "--offsets above 1");

    const client::PartitionSet partitions = partitions_for_offsets(call);
    if (partitions.empty())
        throw ToolError("Could not match any topic-partitions with the specified filters");
    for (const auto& [partition, offset] : call.offsets(partitions, time))
        print_line("{}:{}:{}", partition.first, partition.second, offset);
}

} // namespace

Tool topics_tool() {
    return {"kafka-topics",
            "topic",
            {{"--list", run_topics_list, "topic= exclude-internal"},
             {"--create", run_topics_create, "topic= partitions= replication-factor= config= if-not-exists"},
             {"--alter", run_topics_alter, "topic= partitions= if-exists"},
             {"--delete", run_topics_delete, "topic= if-exists"},
             {"--describe", run_topics_describe,
              "topic= if-exists exclude-internal topics-with-overrides under-replicated-partitions "
              "unavailable-partitions under-min-isr-partitions at-min-isr-partitions"}},
            "TopicCommand",
            "Error while executing topic command : "};
}

Tool get_offsets_tool() {
    return {
        "kafka-get-offsets",
        "topic describe",
        {{"", run_get_offsets,
          "topic= partitions= topic-partitions= time= offsets= exclude-internal|exclude-internal-topics"}},
        "GetOffsetShell"};
}

} // namespace ctl::kafka_tools
