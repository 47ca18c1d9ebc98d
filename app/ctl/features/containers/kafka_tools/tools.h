#pragma once
// `ripariumctl kafka-tool NAME ARGUMENT...` has the options, output and exit codes of Apache Kafka's tools.
// Each tool is a table of actions. Inside this folder, a failure is thrown as a ToolError. Thread: main.
// Source: decision 0179.

#include "base/result.h"

#include <stdexcept>
#include <string_view>
#include <vector>

namespace ctl::kafka_tools {

/// `name` is that of Kafka's script, with or without ".sh". Returns the exit code.
int run_tool(std::string name, std::vector<std::string> words);

class ToolCall;

struct ToolAction {
    /// An option such as "--list", a word such as "describe", or empty for a tool's only action.
    std::string_view name;
    void (*run)(ToolCall&) = nullptr;
    /// Separated by spaces: "flag", "with-value=", "with-optional-value?" and "name|old-name=".
    std::string options;
};

struct Tool {
    std::string_view name;
    std::string_view equivalent;     ///< The command of ripariumctl that refusals recommend.
    std::vector<ToolAction> actions; ///< Empty if the whole tool is refused.
    std::string_view java_class;     ///< For kafka-run-class.
    std::string_view error_prefix;   ///< If set, errors are also printed on standard output, as in Kafka.
};

Tool topics_tool();
Tool get_offsets_tool();
Tool console_producer_tool();
Tool console_consumer_tool();
Tool consumer_groups_tool();
Tool configs_tool();
Tool acls_tool();
Tool broker_api_versions_tool();
Tool cluster_tool();
Tool metadata_quorum_tool();
Tool kafka_ready_tool();

struct ToolError : std::runtime_error {
    explicit ToolError(base::Error cause) : std::runtime_error(cause.detail), error(std::move(cause)) {}
    explicit ToolError(std::string message)
        : ToolError(base::Error(base::ErrorCategory::invalid_argument, std::move(message))) {}

    base::Error error;
};

template <class T>
T value_or_throw(base::Result<T> result) {
    if (!result) throw ToolError(result.error());
    if constexpr (!std::is_void_v<T>) return *std::move(result);
}

/// Includes the name of Java's exception for the errors that scripts search for.
std::string exception_text(const base::Error& error);

} // namespace ctl::kafka_tools
