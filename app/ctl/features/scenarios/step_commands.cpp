#include "app/ctl/features/scenarios/step_commands.h"

#include "app/ctl/commands/quota.h"
#include "app/ctl/output.h"
#include "features/scenarios/api/scenario_file.h"
#include "serde/decoder.h"
#include "session/local/security/approval_store.h"

#include <algorithm>
#include <fmt/ranges.h>

namespace ctl {
namespace {

bool starts_decoder_command(const Invocation& call) {
    static constexpr std::string_view formats[] = {"--key-format", "--value-format", "--other-key-format",
                                                   "--other-value-format"};
    const auto names_command = [&](std::string_view option) {
        const std::string spec = call.value(option).value_or("");
        return serde::find_format(spec.substr(0, spec.find(':'))) == serde::Format::command;
    };
    return call.has("--decoder-command") || std::ranges::any_of(formats, names_command);
}

} // namespace

base::Result<scenarios::ParsedCommand> parse_step_command(const std::vector<std::string>& words) {
    const auto invalid = [](std::string why) {
        return base::Error(base::ErrorCategory::invalid_argument, std::move(why));
    };

    const ParseResult parsed = parse_command_line(words);
    if (parsed.help) return invalid("a step cannot ask for help.");
    if (!parsed.error.empty()) return invalid(parsed.error);

    if (parsed.call.command->target == Command::Target::no_cluster) {
        return invalid(fmt::format("{} does not act on the scenario's cluster. Use a shell step.",
                                   parsed.call.command_name));
    }
    for (const Option& option : common_options(Command::Target::any_cluster)) {
        if (parsed.call.has(option.name) && option.name != timeout_option.name) {
            return invalid(
                fmt::format("a step acts only on the scenario's cluster. Remove {}.", option.name));
        }
    }

    const Invocation& call = parsed.call;
    if (call.has("--other-cluster"))
        return invalid("a step acts only on the scenario's cluster. Remove --other-cluster.");
    if (starts_decoder_command(call)) return invalid("a decoder command needs approval. Use a shell step.");

    scenarios::ParsedCommand command;
    command.needs_json_option =
        !call.has("--output") && std::ranges::count(call.command->options, "--output", &Option::name) > 0;
    if (call.command_name == "quota set" || call.command_name == "quota unset") {
        if (const auto change = parse_quota_change(call)) command.quota_change = *change;
    }
    return command;
}

base::Result<> validate_step_command(const std::vector<std::string>& words) {
    if (const auto parsed = parse_step_command(words); !parsed) return parsed.error();
    return {};
}

base::Result<> require_approval(const Invocation& call, const scenarios::Scenario& scenario) {
    const auto approval = approval_of(scenario);
    if (!approval || call.has("--yes") || local::ApprovalStore().contains(*approval)) return {};

    const std::string list = fmt::format("{} does this with your user's rights:\n  {}\n",
                                         printable(scenario.file), fmt::join(actions_of(scenario), "\n  "));
    if (!attempt([&] { confirm(call, list + "Allow it?"); })) {
        return base::Error(base::ErrorCategory::refused,
                           "The file is not approved. 'ripariumctl approval grant' stores an approval.");
    }

    local::ApprovalStore().grant(*approval);
    return {};
}

} // namespace ctl
