#pragma once
// The command line of one of Kafka's tools. Options are named without dashes. Every error is a ToolError.

#include "app/ctl/features/containers/kafka_tools/tools.h"

#include <limits>
#include <map>
#include <optional>

namespace ctl::kafka_tools {

using ToolProperties = std::map<std::string, std::string>;

class ToolOptions {
public:
    /// Like Kafka, it accepts one dash or two, and ignores words that belong to no option.
    ToolOptions(const Tool& tool, const std::vector<std::string>& words);

    const Tool& tool() const { return tool_; }
    const ToolAction& action() const { return *action_; }
    const std::vector<std::string>& arguments() const { return arguments_; }
    /// All options with their values, in the order of the command line.
    const auto& in_order() const { return options_; }

    bool has(std::string_view option) const { return !values(option).empty(); }
    std::vector<std::string> values(std::string_view option) const;
    /// Fails if the option has several different values.
    std::optional<std::string> value(std::string_view option) const;
    std::string required(std::string_view option) const;
    template <class T>
    std::optional<T> number(std::string_view option) const {
        const auto text = value(option);
        if (!text) return std::nullopt;
        return static_cast<T>(checked_number(option, *text, std::numeric_limits<T>::max()));
    }
    /// Returns which of the space-separated `options` is given. Fails if that is not exactly one.
    std::string_view one_of(std::string_view options) const;
    /// Reads the file that `file_option` names, and then each KEY=VALUE of `option`.
    ToolProperties properties(std::string_view option, std::string_view file_option = {}) const;
    /// Like properties(), on top of `defaults`. Refuses a key that has no default.
    ToolProperties known_properties(std::string_view option, std::string_view file_option,
                                    ToolProperties defaults) const;

private:
    static std::int64_t checked_number(std::string_view option, const std::string& text, std::int64_t max);
    void read_words(const std::vector<std::string>& words);
    void select_action();

    const Tool& tool_;
    const ToolAction* action_ = nullptr;
    std::vector<std::pair<std::string_view, std::string>> options_;
    std::vector<std::string> arguments_;
};

/// Splits KEY=VALUE. The error names `option`, but not the text, which may be a password.
std::pair<std::string, std::string> split_assignment(std::string_view option, std::string_view text);
/// Whether the property is "true", in any case.
bool is_enabled(const ToolProperties& properties, const std::string& key);
ToolError unsupported_in(const Tool& tool, std::string_view what);
std::string tool_usage(const Tool& tool);

} // namespace ctl::kafka_tools
