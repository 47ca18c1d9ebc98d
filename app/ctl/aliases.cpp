#include "app/ctl/aliases.h"

#include <algorithm>
#include <span>

namespace ctl {

namespace {

struct Alias {
    std::string_view spelling, meaning;
};

/// Alternatives to the last word of a command.
constexpr Alias verb_aliases[] = {{"ls", "list"}, {"rm", "delete"}};

/// Option spellings of Apache Kafka's tools. An alias applies to every command that has the option it maps
/// to.
constexpr Alias option_aliases[] = {
    {"--add-config", "--config"},
    {"--consumer.config", "--command-config"},
    {"--producer.config", "--command-config"},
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
    {"-v", "--verbose"},
    {"-X", "--command-property"},
    {"-y", "--yes"},
    {"-z", "--compression"},
};

const Option* option_named(const Command& command, std::string_view name) {
    for (const auto* options : {&command.options, &common_options(command.target)}) {
        for (const Option& option : *options)
            if (option.name == name) return &option;
    }
    return nullptr;
}

} // namespace

std::vector<std::string> resolve_command_alias(std::vector<std::string> words) {
    for (const Alias& alias : verb_aliases) {
        const auto at = static_cast<std::size_t>(std::ranges::find(words, alias.spelling) - words.begin());
        if (at == words.size()) continue;

        std::vector<std::string> resolved = words;
        resolved[at] = alias.meaning;
        if (find_command(resolved).second == at + 1) return resolved;
    }
    return words;
}

const Option* resolve_option(const Command& command, std::string_view spelling) {
    if (const Option* option = option_named(command, spelling)) return option;
    for (const auto aliases : {std::span<const Alias>(short_flags), std::span<const Alias>(option_aliases)}) {
        for (const Alias& alias : aliases) {
            if (alias.spelling == spelling)
                if (const Option* option = option_named(command, alias.meaning)) return option;
        }
    }
    return nullptr;
}

char short_flag_of(const Command& command, const Option& option) {
    for (const Alias& flag : short_flags) {
        if (flag.meaning == option.name && resolve_option(command, flag.spelling) == &option)
            return flag.spelling[1];
    }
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
