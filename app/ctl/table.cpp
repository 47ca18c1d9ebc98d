#include "app/ctl/table.h"

#include "app/ctl/external/context_options.h"

#include <algorithm>

namespace ctl {

const std::vector<Command>& commands() {
    static const Commands all = [] {
        Commands table;

        for (const auto family : {serve_commands,
                                  run_commands,
                                  attach_commands,
                                  cluster_commands,
                                  cluster_edit_commands,
                                  change_commands,
                                  snapshot_commands,
                                  default_port_commands,
                                  aws_serve_commands,
                                  aws_account_commands,
                                  approval_commands,
                                  export_kafka_commands,
                                  copy_commands,
                                  scenario_commands,
                                  lab_commands,
                                  context_edit_commands,
                                  context_commands,
                                  document_commands,
                                  clone_commands,
                                  topic_commands,
                                  topic_contents_commands,
                                  produce_commands,
                                  template_commands,
                                  consume_commands,
                                  trace_commands,
                                  send_back_commands,
                                  workload_commands,
                                  group_commands,
                                  group_reset_commands,
                                  config_commands,
                                  quota_commands,
                                  transaction_commands,
                                  reassign_plan_commands,
                                  reassign_commands,
                                  acl_commands,
                                  user_commands,
                                  node_commands,
                                  cluster_operation_commands,
                                  tiered_storage_commands,
                                  fault_commands,
                                  fault_rule_commands,
                                  bad_record_commands,
                                  load_generator_commands,
                                  load_generator_control_commands,
                                  certificate_commands,
                                  client_config_commands,
                                  key_commands,
                                  metrics_commands,
                                  prometheus_commands,
                                  client_health_commands,
                                  alarm_commands,
                                  cost_commands,
                                  logs_commands,
                                  segments_commands,
                                  capture_commands,
                                  components_commands,
                                  completion_commands,
                                  help_commands}) {
            std::ranges::move(family(), std::back_inserter(table));
        }
        for (const auto family : from_features(&Feature::commands))
            std::ranges::move(family(), std::back_inserter(table));
        return table;
    }();
    return all;
}

std::span<const CommandGroup> command_groups() {
    static constexpr CommandGroup groups[] = {
        {"Clusters", "serve"},
        {"Clusters", "run"},
        {"Clusters", "status"},
        {"Clusters", "cluster", "List, stop, snapshot, clone and configure clusters"},
        {"Clusters", "broker", "List, create, resize and delete brokers"},
        {"Clusters", "context", "Save connections to external clusters"},
        {"Clusters", "apply"},
        {"Clusters", "dump"},
        {"Clusters", "copy"},
        {"Topics and applications", "topic", "Manage topics, and trace their records"},
        {"Topics and applications", "produce"},
        {"Topics and applications", "consume"},
        {"Topics and applications", "template", "Manage record templates"},
        {"Topics and applications", "schema", "Manage the schemas of any registry"},
        {"Topics and applications", "group", "Manage consumer groups and their offsets"},
        {"Topics and applications", "transaction", "List and abort transactions"},
        {"Topics and applications", "client", "List, configure and capture clients"},
        {"Topics and applications", "config", "Show and change configs"},
        {"Topics and applications", "quota", "Manage client quotas"},
        {"Topics and applications", "reassign", "Plan and run replica moves"},
        {"Security", "acl", "Manage and test ACLs"},
        {"Security", "user", "Manage SCRAM users"},
        {"Security", "certificate", "Issue, import and revoke certificates"},
        {"Security", "approval", "Approve the risky settings of a file"},
        {"Testing and monitoring", "fault", "Inject and heal faults"},
        {"Testing and monitoring", "workload", "Generate load"},
        {"Testing and monitoring", "scenario", "Check whether an application survives faults"},
        {"Testing and monitoring", "lab", "Learn with guided labs"},
        {"Testing and monitoring", "metrics", "Show and export metrics"},
        {"Testing and monitoring", "alarm", "Manage alarms on metrics"},
        {"Testing and monitoring", "logs"},
        {"Pipelines and tools", "connect", "Manage Kafka Connect's workers and plugins"},
        {"Pipelines and tools", "connector", "Manage connectors"},
        {"Pipelines and tools", "sql"},
        {"Pipelines and tools", "aws", "Run a local AWS account with MSK, Lambda and Firehose"},
        {"Pipelines and tools", "components", "Install the programs that Riparium runs for you"},
        {"Pipelines and tools", "completion"},
    };
    return groups;
}

std::vector<const Command*> commands_below(const std::vector<std::string>& words) {
    const auto fits = [](const std::string& word, std::string_view own) {
        return std::ranges::count(alternatives(own), word) > 0;
    };

    std::vector<const Command*> found;
    for (const CommandGroup& group : command_groups()) {
        if (!words.empty() && words.front() != group.word) continue;

        for (const Command& command : commands()) {
            const auto own = split_words(command.name);
            if (own.front() == group.word && own.size() >= words.size() &&
                std::equal(words.begin(), words.end(), own.begin(), fits))
                found.push_back(&command);
        }
    }
    return found;
}

const std::vector<Option>& common_options(Target target) {
    constexpr Option help{"--help", "", "Show help for this command"};
    constexpr Option verbose{
        "--verbose", "", "Print the selected cluster, each operation and the debug log on standard error"};
    constexpr Option folder{"--data-dir", "DIR",
                            "Select a local cluster by its name, its data folder, its file, or that file's "
                            "folder (default: $RIPARIUM_DATA_DIR, or the only running cluster)"};
    constexpr Option brokers{
        "--bootstrap-server", "HOST:PORT",
        "Select any Kafka cluster by comma-separated bootstrap servers (default: $KAFKA_BOOTSTRAP_SERVERS)"};
    constexpr Option context{"--context", "CONTEXT",
                             "Select an external cluster by its saved context (default: $RIPARIUM_CONTEXT, "
                             "or the current context)"};
    constexpr Option registry{"--schema-registry-url", "URL",
                              "Without a context, use this schema registry (default: $SCHEMA_REGISTRY_URL)"};

    static const std::vector<Option> none{help}, host{folder, timeout_option, verbose, help},
        any{context,  brokers, command_config_option, command_property_option, socks_proxy_option,
            registry, folder,  confirm_option,        timeout_option,          verbose,
            help};
    return target == Target::no_cluster ? none : target == Target::local_cluster ? host : any;
}

const Command& global_options() {
    static const Command global{{}, {}, {}, Target::brokers, nullptr, {output_option, yes_option}, {}};
    return global;
}

} // namespace ctl
