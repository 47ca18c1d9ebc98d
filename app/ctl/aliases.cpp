#include "app/ctl/aliases.h"

#include <algorithm>
#include <span>

namespace ctl {

namespace {

struct Alias {
    std::string_view spelling, meaning;
    std::string_view implied_value = {};
};

/// Scripts use these spellings of earlier versions, so never remove one.
constexpr Alias command_aliases[] = {
    {"account", "aws serve"},
    {"broker storage", "broker resize"},
    {"config roll", "config set --rolling"},
    {"elect", "elect-leaders"},
    {"graduate", "export-kafka"},
    {"network only", "firewall set"},
    {"network open", "firewall clear"},
    {"network", "firewall"},
    {"rule", "fault-rule"},
    {"transaction hanging", "transaction find-hanging"},
    {"transaction release", "transaction abort-hanging"},
    {"wire", "capture"},
};

/// Alternatives to a command's second word.
constexpr Alias verb_aliases[] = {{"ls", "list"},    {"rm", "delete"},     {"rm", "remove"},
                                  {"create", "add"}, {"delete", "remove"}, {"remove", "delete"},
                                  {"add", "create"}};

/// Option spellings of earlier versions and of Apache Kafka's tools. An alias applies to every command that
/// has the option it maps to.
constexpr Alias option_aliases[] = {
    {"--add-config", "--config"},
    {"--any-credentials", "--no-enforce-iam"},
    {"--authority", "--ca-certificate"},
    {"--bootstrap", "--bootstrap-server"},
    {"--client", "--client-id"},
    {"--committed", "--read-committed"},
    {"--consumer.config", "--command-config"},
    {"--count", "--max-messages"},
    {"--document", "--file"},
    {"--enforce", "--enforce-throughput"},
    {"--for", "--duration"},
    {"--in-cluster", "--inter-broker"},
    {"--json", "--output", "json"},
    {"--known-credentials", "--enforce-iam"},
    {"--loops", "--threads"},
    {"--producer.config", "--command-config"},
    {"--quiet", "--no-notify"},
    {"--replicas", "--include-inter-broker"},
    {"--replicas", "--replication-factor"},
    {"--slow", "--realistic-delays"},
    {"--to-time", "--to-datetime"},
    {"--unset", "--delete-config"},
};

/// One table keeps the letters the same in all commands. If a command has several options with one letter,
/// the first one here gets it.
constexpr Alias short_flags[] = {
    {"-a", "--all"},
    {"-b", "--bootstrap-server"},
    {"-c", "--config"},
    {"-d", "--data-dir"},
    {"-e", "--execute"},
    {"-f", "--follow"},
    {"-f", "--file"},
    {"-g", "--group"},
    {"-H", "--header"},
    {"-h", "--help"},
    {"-K", "--key-separator"},
    {"-k", "--key"},
    {"-n", "--max-messages"},
    {"-n", "--count"},
    {"-n", "--tail"},
    {"-o", "--output"},
    {"-p", "--partition"},
    {"-p", "--partitions"},
    {"-r", "--replication-factor"},
    {"-t", "--topic"},
    {"-X", "--command-property"},
    {"-y", "--yes"},
    {"-z", "--compression"},
};

const Option* option_named(const Command& command, std::string_view name) {
    for (const auto* options : {&command.options, &common_options(command.target)})
        for (const Option& option : *options)
            if (option.name == name) return &option;
    return nullptr;
}

} // namespace

std::vector<std::string> resolve_command_alias(std::vector<std::string> words) {
    for (const Alias& alias : command_aliases) {
        const auto before = split_words(alias.spelling), after = split_words(alias.meaning);
        if (words.size() < before.size() || !std::equal(before.begin(), before.end(), words.begin()))
            continue;
        words.erase(words.begin(), words.begin() + std::ssize(before));
        words.insert(words.begin(), after.begin(), after.end());
        break;
    }
    if (words.size() < 2 || find_command(words).second == 2) return words;
    for (const Alias& alias : verb_aliases)
        if (words[1] == alias.spelling && find_command({words[0], std::string(alias.meaning)}).second == 2) {
            words[1] = alias.meaning;
            break;
        }
    return words;
}

ResolvedOption resolve_option(const Command& command, std::string_view spelling) {
    if (const Option* option = option_named(command, spelling)) return {option, {}};
    for (const auto aliases : {std::span<const Alias>(short_flags), std::span<const Alias>(option_aliases)})
        for (const Alias& alias : aliases)
            if (alias.spelling == spelling)
                if (const Option* option = option_named(command, alias.meaning))
                    return {option, alias.implied_value};
    return {};
}

char short_flag_of(const Command& command, const Option& option) {
    for (const Alias& flag : short_flags)
        if (flag.meaning == option.name && resolve_option(command, flag.spelling).option == &option)
            return flag.spelling[1];
    return 0;
}

std::vector<std::string_view> option_spellings(const Command& command) {
    std::vector<std::string_view> spellings;
    for (const auto* options : {&command.options, &common_options(command.target)})
        for (const Option& option : *options) spellings.push_back(option.name);
    for (const Alias& alias : option_aliases)
        if (option_named(command, alias.meaning)) spellings.push_back(alias.spelling);
    return spellings;
}

} // namespace ctl
