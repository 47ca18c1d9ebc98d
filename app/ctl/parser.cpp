// The command-line parser of ripariumctl.

#include "app/ctl/aliases.h"
#include "app/ctl/output.h"
#include "app/ctl/table.h"
#include "app/ctl/values.h"
#include "base/quantity.h"
#include "base/spelling.h"
#include "base/text.h"

#include <algorithm>
#include <array>
#include <fmt/ranges.h>

namespace ctl {

namespace {

using Completion = ValueKind::Completion;

constexpr std::array value_kinds{
    ValueKind{"AZ", "the name of an AZ", Completion::azs},
    ValueKind{"AZ1", "two AZs, e.g. a b", Completion::azs},
    ValueKind{"AZ2", "two AZs, e.g. a b", Completion::azs},
    ValueKind{"ID", "a node ID", Completion::brokers},
    ValueKind{"ID,ID,ID", "comma-separated broker IDs, e.g. 1,2,3", Completion::nothing},
    ValueKind{"PARTITION", "the number of a partition", Completion::nothing},
    ValueKind{"CONNECTOR", "the name of a connector", Completion::nothing},
    ValueKind{"QUERY-ID", "an ID from SHOW QUERIES", Completion::nothing},
    ValueKind{"SUBJECT", "the name of a subject", Completion::nothing},
    ValueKind{"TEMPLATE", "the name of a template", Completion::templates},
    ValueKind{"TOPIC", "the name of a topic", Completion::topics},
    ValueKind{"TOPIC[:PARTITIONS]", "the name of a topic", Completion::topics},
    ValueKind{"NAME", "a name", Completion::nothing},
    ValueKind{"CLUSTER", "a context, a cluster or a cluster file", Completion::contexts},
    ValueKind{"CONTEXT", "the name of a context", Completion::contexts},
    ValueKind{"PROFILE", "the name of an AWS profile", Completion::aws_profiles},
    ValueKind{"GROUP", "the name of a group", Completion::groups},
    ValueKind{"RESOURCE", "a resource: topic NAME, group ID, broker ID, broker-logger ID or cluster",
              Completion::nothing},
    ValueKind{"KEY", "a config key", Completion::settings},
    ValueKind{"KEY=VALUE", "a config, e.g. retention.ms=3600000", Completion::settings},
    ValueKind{"TRANSACTIONAL-ID", "a transactional id", Completion::nothing},
    ValueKind{"LIMIT", "the name of a limit, e.g. producer_byte_rate", Completion::nothing},
    ValueKind{"LIMIT=VALUE", "a limit, e.g. producer_byte_rate=10MB/s", Completion::nothing},
    ValueKind{"LISTENERS", "comma-separated listeners, e.g. tls,mtls,scram", Completion::nothing},
    ValueKind{"CIDR", "a CIDR range, e.g. 127.0.0.0/8:9092", Completion::nothing},
    ValueKind{"METRIC", "the name of a metric, e.g. BytesInPerSec", Completion::nothing},
    ValueKind{"RULE-ID", "the ID of a fault rule", Completion::nothing},
    ValueKind{"FILE", "a file", Completion::files},
    ValueKind{"SCENARIO", "a name from 'scenario list', or a file", Completion::files},
    ValueKind{"LAB", "a name from 'lab list', or a file", Completion::files},
    ValueKind{"DIR", "a folder", Completion::folders},
    ValueKind{"PATH", "a cluster file, a data folder or an AWS account folder", Completion::files},
    ValueKind{"COMPONENT", "a name from 'components list'", Completion::component_names},
    ValueKind{"PLUGIN", "a name from 'connect plugin list'", Completion::plugin_names},
    ValueKind{"FUNCTION", "the name or ARN of a Lambda function", Completion::nothing},
    ValueKind{"STREAM", "the name of a Firehose stream", Completion::nothing},
    ValueKind{"PREFIX", "the start of an S3 key", Completion::nothing},
    ValueKind{"MAPPING", "a UUID or a function from 'aws mapping list'", Completion::nothing},
    ValueKind{"APPROVAL-ID", "an ID from 'approval list'", Completion::nothing},
    ValueKind{"CERTIFICATE", "a file with a certificate", Completion::files},
    ValueKind{"KEY-FILE", "a file with its key", Completion::files},
    ValueKind{"NUMBER", "the number of a key", Completion::nothing},
    ValueKind{"CHANGE", "the ID of a change", Completion::nothing},
    ValueKind{"SERIAL", "the serial number of a certificate", Completion::nothing},
    ValueKind{"COMMAND", "a command to run", Completion::programs},
};

bool is_alternative(std::string_view text, std::string_view word) {
    const auto all = alternatives(text);
    return std::ranges::find(all, word) != all.end();
}

/// Gives `word` the spelling that it has in `choices`. Returns false if it is none of them.
bool respell_choice(std::string& word, const std::vector<std::string_view>& choices) {
    const auto index = base::find_spelling(word, choices);
    if (index) word = choices[*index];
    return index.has_value();
}

std::string suggestion(std::string_view spelling) {
    return spelling.empty() ? "" : fmt::format(" Did you mean {}?", spelling);
}

/// Returns the words that can follow `name`, such as "fault az".
std::vector<std::string_view> subcommands_of(std::string_view name) {
    const std::vector<std::string> words = base::split(name, ' ');

    std::vector<std::string_view> found;
    for (const Command* command : commands_below(words)) {
        const auto own = split_words(command->name);
        if (own.size() == words.size()) continue;

        for (const std::string_view next : alternatives(own[words.size()]))
            if (std::ranges::count(found, next) == 0) found.push_back(next);
    }
    return found;
}

/// Returns the first words, as far as any command starts with them.
std::vector<std::string> known_words(std::vector<std::string> words) {
    while (commands_below(words).empty()) words.pop_back();
    return words;
}

/// Returns the only place in which `word` is a subcommand after `known`, such as "fault az" for "az".
std::string find_elsewhere(const std::vector<std::string>& known, const std::string& word) {
    std::vector<std::string> found;
    for (const CommandGroup& group : command_groups()) {
        std::vector<std::string> words{std::string(group.word)};
        words.insert(words.end(), known.begin(), known.end());
        words.push_back(word);
        if (!commands_below(words).empty()) found.push_back(fmt::to_string(fmt::join(words, " ")));
    }
    return found.size() == 1 ? found.front() : std::string();
}

std::string unknown_command(const std::vector<std::string>& words) {
    const std::vector<std::string> known = known_words(words);
    const std::string name = fmt::to_string(fmt::join(known, " "));
    const auto subcommands = subcommands_of(name);
    if (!known.empty() && (words.size() == known.size() || words[known.size()].starts_with('-')))
        return fmt::format("{} requires a subcommand: {}.", name, fmt::join(subcommands, ", "));

    const std::string& word = words[known.size()];
    std::string meant = find_elsewhere(known, word);
    if (!known.empty()) {
        return fmt::format("{} has no subcommand \"{}\". Use one of: {}.{}", name, word,
                           fmt::join(subcommands, ", "), suggestion(meant));
    }

    if (meant.empty()) meant = base::closest_spelling(word, subcommands);
    return fmt::format("unknown command \"{}\".{}", word, suggestion(meant));
}

std::string unknown_option(const Invocation& call, const std::string& name) {
    const Command& command = *call.command;
    const Option* global = resolve_option(global_options(), name);
    if (command.target == Command::Target::local_cluster && global && global->name != "--output" &&
        global->name != "--yes") {
        return fmt::format("{} works only on a local cluster. Use --data-dir DIR instead of {}.",
                           call.command_name, name);
    }

    // For a misspelled alias, suggest the documented spelling.
    const Option* option = resolve_option(command, base::closest_spelling(name, option_spellings(command)));
    std::string_view meant = option ? option->name : std::string_view();

    // Many other tools have a flag --json.
    const std::vector<std::string_view> json_flag{"--json"};
    if (!option && resolve_option(command, "--output") && !base::closest_spelling(name, json_flag).empty())
        meant = "--output json";

    return fmt::format("{}: unknown option {}.{}", call.command_name, name, suggestion(meant));
}

class ArgumentParser {
public:
    ArgumentParser(ParseResult& parsed, const Command& command) : result_(parsed), command_(command) {
        takes_command_line_ = command.arguments.ends_with("COMMAND...]");
    }

    void parse_words(const std::vector<std::string>& words) {
        for (std::size_t at = 0; at < words.size() && result_.error.empty(); ++at) {
            const std::string& word = words[at];
            if (options_ended_ || word.size() < 2 || word[0] != '-' || looks_like_number(word)) {
                const bool precedes_command =
                    result_.call.arguments.empty() && !command_.arguments.starts_with('[');
                options_ended_ = options_ended_ || (takes_command_line_ && !precedes_command);
                result_.call.arguments.push_back(word);
            } else if (word == "--") {
                options_ended_ = true;
            } else {
                const std::string* next = at + 1 < words.size() ? &words[at + 1] : nullptr;
                at += word[1] == '-' ? long_option(word, next) : short_options(word, next);
            }
        }
    }

    /// Checks for missing and extra arguments.
    void check_argument_count() {
        const auto wanted = split_words(command_.arguments);
        auto& given = result_.call.arguments;

        bool optional = false, many = false;
        std::size_t places = 0;

        for (const std::string_view word : wanted) {
            optional = optional || word.starts_with("[");
            if (placeholder_name(word) == "--") continue;

            if (!optional && places >= given.size()) {
                // The user may have forgotten or misspelt a subcommand.
                const auto subcommands = subcommands_of(result_.call.command_name);
                if (!subcommands.empty()) {
                    return fail(fmt::format("{} requires {}, or a subcommand: {}.", result_.call.command_name,
                                            command_.arguments, fmt::join(subcommands, ", ")));
                }

                const ValueKind* kind = find_value_kind(word);
                return fail(fmt::format("{} requires {}.", result_.call.command_name,
                                        kind ? kind->description : word));
            }
            if (const auto choices = alternatives(placeholder_name(word));
                choices.size() > 1 && places < given.size() && !respell_choice(given[places], choices)) {
                return fail(fmt::format("{} requires one of {}.", result_.call.command_name,
                                        fmt::join(choices, ", ")));
            }

            if (word.ends_with("]")) optional = false;
            many = many || word.find("...") != std::string_view::npos;
            // An optional list, as in "[RESOURCE...] KEY...", may be empty.
            if (!word.ends_with("...]")) ++places;
        }

        if (!many && given.size() > places)
            fail(fmt::format("{}: unexpected argument \"{}\".", result_.call.command_name, given[places]));
    }

private:
    static bool looks_like_number(std::string_view word) { return word[1] >= '0' && word[1] <= '9'; }

    void fail(std::string message) {
        if (result_.error.empty()) result_.error = std::move(message);
    }

    std::size_t reject(std::string message) {
        fail(std::move(message));
        return 0;
    }

    /// Parses "--name" or "--name=VALUE". These functions return the number of following words consumed.
    std::size_t long_option(const std::string& word, const std::string* next) {
        const auto equals = word.find('=');
        if (equals == std::string::npos) return add_option(word, std::nullopt, next);
        return add_option(word.substr(0, equals), word.substr(equals + 1), next);
    }

    /// Parses "-f", several flags as in "-fy", and an attached value as in "-p6" or "-p=6".
    std::size_t short_options(const std::string& word, const std::string* next) {
        for (std::size_t at = 1; at < word.size(); ++at) {
            const std::string name{'-', word[at]};
            const Option* option = resolve_option(command_, name);

            if (at + 1 == word.size()) return add_option(name, std::nullopt, next);
            if (option && !option->value.empty())
                return add_option(name, word.substr(at + (word[at + 1] == '=' ? 2 : 1)), next);
            add_option(name, std::nullopt, nullptr);
        }
        return 0;
    }

    std::size_t add_option(const std::string& name, const std::optional<std::string>& attached,
                           const std::string* next) {
        const Option* option = resolve_option(command_, name);
        if (!option) return reject(unknown_option(result_.call, name));

        if (option->name == "--help") {
            result_.help = true;
            return 0;
        }
        if (!option->repeatable && result_.call.has(option->name))
            return reject(fmt::format("{} is given twice.", name));
        const bool takes_value = !option->value.empty();
        if (!takes_value && attached) return reject(fmt::format("{} takes no value.", name));
        if (takes_value && !attached && !next)
            return reject(fmt::format("{} requires a value: {}.", name, option->value));
        std::string value = !takes_value ? std::string() : attached ? *attached : *next;
        const auto choices = alternatives(option->value);
        if (choices.size() > 1 && !respell_choice(value, choices))
            fail(fmt::format("{} must be one of {}.", name, fmt::join(choices, ", ")));

        if (option->summary == timeout_option.summary) set_timeout(value);
        result_.call.options.emplace_back(option->name, std::move(value));
        return takes_value && !attached ? 1 : 0;
    }

    void set_timeout(const std::string& value) {
        constexpr double week_ms = 7 * 86'400'000.0;
        const double ms = base::parse_duration_ms(value).value_or(0);
        if (ms < 1 || ms > week_ms) return fail("--timeout must be a duration with a unit, e.g. 10s.");
        result_.call.timeout = std::chrono::milliseconds(static_cast<std::int64_t>(ms));
    }

    ParseResult& result_;
    const Command& command_;
    bool takes_command_line_ = false, options_ended_ = false;
};

} // namespace

const ValueKind* find_value_kind(std::string_view word) {
    const auto found = std::ranges::find(value_kinds, placeholder_name(word), &ValueKind::placeholder);
    return found == value_kinds.end() ? nullptr : &*found;
}

std::string_view placeholder_name(std::string_view word) {
    if (word.starts_with("[")) word.remove_prefix(1);
    if (word.ends_with("]") && word.find('[') == std::string_view::npos) word.remove_suffix(1);
    if (word.ends_with("...")) word.remove_suffix(3);
    return word;
}

std::vector<std::string_view> split_words(std::string_view text) {
    std::vector<std::string_view> found;
    while (!text.empty()) {
        const auto end = std::min(text.find(' '), text.size());
        if (end > 0) found.push_back(text.substr(0, end));
        text.remove_prefix(std::min(end + 1, text.size()));
    }
    return found;
}

std::vector<std::string_view> alternatives(std::string_view text) {
    std::vector<std::string_view> found;
    for (;;) {
        const auto end = text.find('|');
        found.push_back(text.substr(0, end));
        if (end == std::string_view::npos) return found;
        text.remove_prefix(end + 1);
    }
}

std::pair<const Command*, std::size_t> find_command(const std::vector<std::string>& words) {
    std::pair<const Command*, std::size_t> best{nullptr, 0};
    for (const Command& command : commands()) {
        const auto own = split_words(command.name);
        if (own.size() <= best.second || own.size() > words.size()) continue;

        bool fits = true;
        for (std::size_t i = 0; i < own.size(); ++i) fits = fits && is_alternative(own[i], words[i]);
        if (fits) best = {&command, own.size()};
    }

    return best;
}

bool Invocation::has(std::string_view option) const {
    return std::ranges::any_of(options, [&](const auto& one) { return one.first == option; });
}

std::optional<std::string> Invocation::value(std::string_view option) const {
    const auto all = values(option);
    if (all.empty()) return {};
    return all.back();
}

std::vector<std::string> Invocation::values(std::string_view option) const {
    std::vector<std::string> found;
    for (const auto& [name, value] : options)
        if (name == option) found.push_back(value);
    return found;
}

std::size_t count_global_option_words(const std::vector<std::string>& words) {
    std::size_t at = 0;
    while (at < words.size() && words[at].starts_with("-") && words[at] != "--") {
        const Option* option = resolve_option(global_options(), words[at]);
        at += option && !option->value.empty() ? 2 : 1;
    }
    return std::min(at, words.size());
}

ParseResult parse_command_line(const std::vector<std::string>& words) {
    ParseResult parsed;
    const std::size_t begin = count_global_option_words(words);
    const std::vector<std::string> typed(words.begin() + static_cast<std::ptrdiff_t>(begin), words.end());
    std::vector<std::string> own = resolve_command_alias(typed);

    std::vector<std::string> others(words.begin(), words.begin() + static_cast<std::ptrdiff_t>(begin));
    const auto is_help_flag = [](const std::string& word) { return word == "--help" || word == "-h"; };
    if (own.empty()) {
        parsed.help = std::ranges::any_of(others, is_help_flag);
        if (!parsed.help) parsed.error = "a command is missing.";
        return parsed;
    }

    const auto [command, length] = find_command(own);
    if (!command) {
        const std::vector<std::string> known = known_words(own);
        const bool names_group =
            !known.empty() && (own.size() == known.size() || own[known.size()].starts_with('-'));
        parsed.help = names_group && std::ranges::any_of(words, is_help_flag);
        parsed.call.command_name = fmt::to_string(fmt::join(known, " "));
        parsed.error = parsed.help ? "" : unknown_command(own);
        return parsed;
    }

    // `help` is followed by the name of a command, so a further word is not an argument.
    if (std::ranges::any_of(others, is_help_flag) && own.size() > length && !own[length].starts_with('-')) {
        parsed.error = fmt::format("unknown command \"{}\".", fmt::join(own, " "));
        return parsed;
    }

    parsed.call.command = command;
    parsed.call.command_name =
        fmt::format("{}", fmt::join(own.begin(), own.begin() + static_cast<std::ptrdiff_t>(length), " "));
    own.erase(own.begin(), own.begin() + static_cast<std::ptrdiff_t>(length));

    ArgumentParser reader(parsed, *command);
    reader.parse_words(others);
    reader.parse_words(own);
    if (!parsed.help) reader.check_argument_count();
    return parsed;
}

} // namespace ctl
