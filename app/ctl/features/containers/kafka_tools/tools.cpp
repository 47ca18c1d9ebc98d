#include "app/ctl/features/containers/kafka_tools/tools.h"

#include "app/ctl/features/containers/kafka_tools/tool_call.h"
#include "platform/signals.h"

#include <algorithm>
#include <csignal>

namespace ctl::kafka_tools {
namespace {

constexpr std::string_view imitated_release = "4.3.1";

/// KAFKA_TOOLS in packaging/image/build lists the same names.
std::vector<Tool> all_tools() {
    return {topics_tool(),
            get_offsets_tool(),
            console_producer_tool(),
            console_consumer_tool(),
            consumer_groups_tool(),
            configs_tool(),
            acls_tool(),
            broker_api_versions_tool(),
            cluster_tool(),
            metadata_quorum_tool(),
            kafka_ready_tool(),
            {"kafka-producer-perf-test", "workload run"},
            {"kafka-consumer-perf-test", "workload run"},
            {"kafka-verifiable-producer", "workload run"},
            {"kafka-verifiable-consumer", "workload run"},
            {"kafka-reassign-partitions", "reassign"},
            {"kafka-leader-election", "topic elect-leaders"},
            {"kafka-delete-records", "topic delete-records"},
            {"kafka-log-dirs", "topic segments"},
            {"kafka-dump-log", "topic segments"},
            {"kafka-transactions", "transaction"},
            {"kafka-groups", "group"},
            {"kafka-share-groups", "group"},
            {"kafka-streams-groups", "group"},
            {"kafka-streams-application-reset", "group reset"},
            {"kafka-features", "status"},
            {"kafka-metadata-shell", "status"}};
}

/// `name` is a script, or a Java class in any package, because Kafka has moved them.
Tool find_tool(const std::string& name) {
    const std::string unqualified = name.substr(name.rfind('.') + 1);
    for (Tool& tool : all_tools())
        if (tool.name == name || tool.java_class == unqualified) return std::move(tool);
    return {"kafka-run-class", "help"};
}

int run_action(const Tool& tool, const std::vector<std::string>& words) {
    if (words.empty() || std::ranges::count(words, "--help") > 0 || words[0] == "-h") {
        print_line("{}", tool_usage(tool));
        return words.empty() ? exit_failed : 0;
    }
    if (std::ranges::count(words, "--version") > 0) {
        print_line("{} (Riparium {})", imitated_release, RIPARIUM_VERSION);
        return 0;
    }

    ToolCall call(tool, words);
    call.action().run(call);
    return call.exit_code;
}

} // namespace

std::string exception_text(const base::Error& error) {
    using Code = kafka::ErrorCode;
    static const std::map<Code, std::string_view> classes = {
        {Code::topic_already_exists, "TopicExists"},
        {Code::unknown_topic_or_partition, "UnknownTopicOrPartition"},
        {Code::request_timed_out, "Timeout"},
        {Code::group_id_not_found, "GroupIdNotFound"},
        {Code::non_empty_group, "GroupNotEmpty"},
        {Code::sasl_authentication_failed, "SaslAuthentication"},
        {Code::topic_authorization_failed, "TopicAuthorization"},
        {Code::group_authorization_failed, "GroupAuthorization"},
        {Code::cluster_authorization_failed, "ClusterAuthorization"}};

    if (!error.is_kafka_error) return error.detail;
    if (!classes.contains(error.code)) return error.with_name();
    return fmt::format("org.apache.kafka.common.errors.{}Exception: {}", classes.at(error.code),
                       error.detail);
}

int run_tool(std::string name, std::vector<std::string> words) {
    if (name.ends_with(".sh")) name.resize(name.rfind('.'));
    if (name == "kafka-run-class" && !words.empty()) {
        name = words[0];
        words.erase(words.begin());
    }

    // Like a JVM, the tools survive `| grep -q`, which would otherwise fail a script that sets pipefail.
    std::signal(platform::sigpipe, SIG_IGN);

    const Tool tool = find_tool(name);
    try {
        if (tool.actions.empty()) throw unsupported_in(tool, "This tool");
        return run_action(tool, words);
    } catch (const ToolError& failure) {
        if (!tool.error_prefix.empty()) print_line("{}{}", tool.error_prefix, failure.error.detail);
        print_notice("{}: {}", name, exception_text(failure.error));
        return exit_failed;
    }
}

} // namespace ctl::kafka_tools
