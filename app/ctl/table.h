#pragma once
// The table of commands. Each file in commands/ declares its commands beside their handlers. Parsing, help,
// completion and the man page all come from these rows.

#include "app/ctl/command.h"

#include <span>

namespace api {
struct FeatureSettings;
struct ClusterResources;
} // namespace api

namespace ctl {

class BlockingSession;

/// A first word of the command line.
struct CommandGroup {
    std::string_view heading, word;
    std::string_view summary{}; ///< Empty if the word is a command itself.
};
/// In the order of the help. A command whose first word is not listed is hidden.
std::span<const CommandGroup> command_groups();
/// The commands that start with these words and are not hidden, in the order of the help.
std::vector<const Command*> commands_below(const std::vector<std::string>& words);

using Target = Command::Target;
using Commands = std::vector<Command>;

// Options that several files use.
inline constexpr Option output_option{"--output", "text|json", "Output format (default: text)"};
inline constexpr Option line_output_option{"--output", "text|json",
                                           "Output format; json prints one object per line (default: text)"};
inline constexpr Option plan_throttle_option{
    "--throttle", "RATE", "Limit each broker's copy bandwidth; 0 is unlimited (default: 50MB/s)"};
inline constexpr Option yes_option{"--yes", "", "Confirm without a question; required without a terminal"};
/// Every command that accepts an external cluster gets this option automatically.
inline constexpr Option confirm_option{
    "--confirm", "NAME",
    "In a production context, confirm a destructive change with this name instead of typing it", true};
inline constexpr Option timeout_option{"--timeout", "TIME",
                                       "Fail if a request to the cluster takes longer, e.g. 10s"};
inline constexpr Option broker_filter_option{"--broker", "ID", "Filter by broker"};

Commands acl_commands();
Commands approval_commands();
Commands attach_commands();
Commands aws_serve_commands();
Commands aws_account_commands();
Commands bad_record_commands();
Commands capture_commands();
Commands certificate_commands();
Commands change_commands();
Commands client_config_commands();
Commands clone_commands();
Commands cluster_commands();
Commands cluster_edit_commands();
Commands default_port_commands();
Commands completion_commands();
Commands components_commands();
Commands config_commands();
Commands consume_commands();
Commands document_commands();
Commands context_commands();
Commands context_edit_commands();
Commands copy_commands();
Commands cost_commands();
Commands export_kafka_commands();
Commands fault_commands();
Commands fault_rule_commands();
Commands group_commands();
Commands group_reset_commands();
Commands help_commands();
Commands key_commands();
Commands lab_commands();
Commands load_generator_commands();
Commands load_generator_control_commands();
Commands logs_commands();
Commands metrics_commands();
Commands prometheus_commands();
Commands client_health_commands();
Commands alarm_commands();
Commands node_commands();
Commands cluster_operation_commands();
Commands produce_commands();
Commands quota_commands();
Commands reassign_plan_commands();
Commands run_commands();
Commands scenario_commands();
Commands send_back_commands();
Commands serve_commands();
Commands reassign_commands();
Commands tiered_storage_commands();
Commands segments_commands();
Commands snapshot_commands();
Commands template_commands();
Commands topic_commands();
Commands topic_contents_commands();
Commands trace_commands();
Commands transaction_commands();
Commands user_commands();
Commands workload_commands();

/// An option of `context create` and `context set` that sets a client property.
struct ContextOption : Option {
    const char* property;
    const char* required_option = nullptr; ///< This one has no effect unless that one is set.
    /// If set, the value is a user name. The property becomes USER:PASSWORD, and this prompts for the
    /// password.
    const char* password_prompt = nullptr;
};

/// Everything that one folder of features/ adds to the command line. Only `commands` is required.
struct Feature {
    std::vector<Commands (*)()> commands;
    std::vector<ContextOption> context_options{};
    /// Options of `serve` and `run`, and the function that applies them.
    std::vector<Option> layout_options{};
    void (*adapt_settings)(const Invocation&, api::FeatureSettings&) = nullptr;
    /// Keys of the ready line, with the environment variables in which `run` passes them on.
    std::vector<std::pair<const char*, const char*>> run_variables{};
    /// Options of `apply` and `dump`, and a function that runs before both. `applied` is null for `dump`.
    std::vector<Option> document_options{};
    void (*prepare_session)(const Invocation&, BlockingSession&,
                            const api::ClusterResources* applied) = nullptr;
};

Feature schema_registry_feature();
Feature kafka_connect_feature();
Feature sql_feature();
Feature pipelines_feature();
inline std::vector<Feature> all_features() {
    return {schema_registry_feature(), kafka_connect_feature(), sql_feature(), pipelines_feature()};
}

/// Concatenates one list of every feature.
template <class Item>
std::vector<Item> from_features(std::vector<Item> Feature::* list) {
    std::vector<Item> all;
    for (const Feature& feature : all_features())
        for (const Item& item : feature.*list) all.push_back(item);
    return all;
}

/// Puts the features' options between a command's own.
std::vector<Option> with_feature_options(std::vector<Option> first, auto Feature::* list,
                                         const std::vector<Option>& last) {
    for (const Option& option : from_features(list)) first.push_back(option);
    first.insert(first.end(), last.begin(), last.end());
    return first;
}

/// A handler that exits like diff(1): with 1 if `Matches` returns false, and with 2 after any error.
template <bool (*Matches)(const Invocation&)>
void exit_like_diff(const Invocation& call) {
    constexpr int exit_trouble = 2;
    bool matches = false;
    if (!attempt([&] { matches = Matches(call); })) throw SilentFailure(exit_trouble);
    if (!matches) throw SilentFailure();
}

/// A command without a name, whose options are those that may precede any command.
const Command& global_options();

/// Prints completion candidates for the last of `words`, one per line.
void complete(const std::vector<std::string>& words);

/// Help for the commands that start with the words of `first` (an overview if none does), or for one command.
std::string help_text(std::string_view first);
std::string help_text(const Command& command);
std::string all_commands_text();
std::string shared_options_text();

} // namespace ctl
