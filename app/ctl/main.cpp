// Entry point of ripariumctl, which runs clusters, injects faults and manages topics. It links no Qt.

#include "app/crash_report.h"
#include "app/ctl/cluster_selection.h"
#include "app/ctl/features/containers/kafka_tools/tools.h"
#include "app/ctl/output.h"
#include "app/ctl/table.h"
#include "base/log.h"
#include "features/containers/container_folders.h"
#include "platform/signals.h"

#include <csignal>
#include <iostream>

namespace ctl {
namespace {

int main(std::vector<std::string> words) {
    if (!words.empty() && words[0] == "__complete") return complete({words.begin() + 1, words.end()});
    if (words.size() > 1 && words[0] == "kafka-tool")
        return kafka_tools::run_tool(words[1], {words.begin() + 2, words.end()});
    if (!words.empty() && (words[0] == "--version" || words[0] == "-V")) {
        std::cout << "ripariumctl " << RIPARIUM_VERSION << '\n';
        return 0;
    }

    if (!words.empty() && words[0] == "help") words[0] = "--help";
    if (words.size() == 2 && words[0] == "--help" && words[1] == "all") return print(all_commands_text());
    if (words.size() == 2 && words[0] == "--help" && words[1] == "options")
        return print(shared_options_text());

    const ParseResult parsed = parse_command_line(words);
    if (parsed.help) {
        const Command* command = parsed.call.command;
        std::cout << (command ? help_text(*command) : help_text(parsed.call.command_name));
        return 0;
    }

    if (!parsed.error.empty()) return usage_error(parsed.error);
    if (parsed.call.has("--verbose")) base::log::start(base::log::Level::debug);
    if (const auto named = parsed.call.value("--data-dir"); named && !named->empty()) {
        if (const auto folder = supported_data_dir(*named); !folder)
            return report_failure(folder.error().detail);
    }

    // Exit silently when the reader of standard output closes the pipe, like any Unix filter.
    if (parsed.call.command->target != Command::Target::no_cluster) std::signal(platform::sigpipe, SIG_DFL);
    return parsed.call.command->run(parsed.call);
}

} // namespace
} // namespace ctl

int main(int argc, char** argv) {
    containers::replace_read_only_folders();
    platform::install_crash_handlers(app::crash_report_options("ripariumctl"));
    return ctl::main({argv + 1, argv + argc});
}
