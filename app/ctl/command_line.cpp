// Runs one command line: the built-in words, or else a command of the table.

#include "app/ctl/cluster_selection.h"
#include "app/ctl/features/containers/kafka_tools/tools.h"
#include "app/ctl/kafka_client.h"
#include "app/ctl/output.h"
#include "app/ctl/table.h"
#include "base/log.h"
#include "platform/signals.h"

#include <csignal>
#include <iostream>

namespace ctl {
namespace {

void dispatch(std::vector<std::string> words) {
    if (!words.empty() && words[0] == "__complete") return complete({words.begin() + 1, words.end()});
    if (words.size() > 1 && words[0] == "kafka-tool")
        return exit_if_failed(kafka_tools::run_tool(words[1], {words.begin() + 2, words.end()}));
    if (!words.empty() && (words[0] == "--version" || words[0] == "-V")) {
        std::cout << "ripariumctl " << RIPARIUM_VERSION << '\n';
        return;
    }

    if (!words.empty() && words[0] == "help") words[0] = "--help";
    if (words.size() == 2 && words[0] == "--help" && words[1] == "all") return print(all_commands_text());
    if (words.size() == 2 && words[0] == "--help" && words[1] == "options")
        return print(shared_options_text());

    const ParseResult parsed = parse_command_line(words);
    if (parsed.help) {
        const Command* command = parsed.call.command;
        std::cout << (command ? help_text(*command) : help_text(parsed.call.command_name));
        return;
    }

    if (!parsed.error.empty()) throw UsageError(parsed.error);
    if (parsed.call.has("--verbose")) base::log::start(base::log::Level::debug);
    if (const auto named = parsed.call.value("--data-dir"); named && !named->empty())
        unwrap(supported_data_dir(*named));

    // Exit silently when the reader of standard output closes the pipe, like any Unix filter.
    if (parsed.call.command->target != Command::Target::no_cluster) std::signal(platform::sigpipe, SIG_DFL);
    parsed.call.command->run(parsed.call);
}

} // namespace

int run_command_line(const std::vector<std::string>& words) {
    const int code = exit_code_of([&] { dispatch(words); });
    record_client_outcome(code == 0);
    return code;
}

} // namespace ctl
