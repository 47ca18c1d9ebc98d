#pragma once
// Other spellings of the commands and options in the command table: short flags, `ls` and `rm`, and the
// spellings of Apache Kafka's tools. Pure functions.

#include "app/ctl/command.h"

namespace ctl {

/// Rewrites the start of a command line to the spelling of the command table.
std::vector<std::string> resolve_command_alias(std::vector<std::string> words);

/// Finds the option of `command` that is spelled "--name", "-n" or with an alias. Null if there is none.
const Option* resolve_option(const Command& command, std::string_view spelling);
/// Returns the letter that stands for `option` in `command`, or 0.
char short_flag_of(const Command& command, const Option& option);
/// Every long spelling that `command` accepts.
std::vector<std::string_view> option_spellings(const Command& command);

} // namespace ctl
