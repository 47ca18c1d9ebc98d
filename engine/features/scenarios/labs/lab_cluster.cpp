#include "features/scenarios/labs/lab_cluster.h"

#include "api/commands/fault_commands.h"
#include "api/session_client.h"
#include "base/shell.h"
#include "features/scenarios/labs/lab_entry.h"
#include "features/scenarios/run/fault_command.h"
#include "platform/private_files.h"
#include "platform/process.h"
#include "platform/spawn.h"
#include "session/local/control/attach.h"
#include "session/local/topology/document.h"

#include <fmt/format.h>

namespace scenarios {

LabCluster::Variables LabCluster::prepare_process(const Lab& lab) {
    Variables before = platform::current_environment();
    if (lab.needs_postgresql) {
        const std::string path = find_postgresql().string() + ':' + before["PATH"];
        platform::set_variable("PATH", path.c_str());
    }
    return before;
}

LabCluster::LabCluster(const std::string& data_dir, std::string probe_id, CommandParser parse)
    : data_dir_(data_dir), folder_(data_dir_ / "lab"), probe_id_(std::move(probe_id)),
      commands_(data_dir, folder_, std::move(parse), [this] { return should_continue_(); }) {}

std::string LabCluster::script_text(Variables before) const {
    std::string text = fmt::format("cd {}\nunset RIPARIUM_CONTEXT AWS_PROFILE AWS_SESSION_TOKEN\n",
                                   base::shell_quoted(folder_.string()));

    for (const auto& [name, value] : platform::current_environment()) {
        if (const auto old = before.extract(name); !old || old.mapped() != value)
            text += fmt::format("export {}={}\n", name, base::shell_quoted(value));
    }
    for (const auto& [name, value] : before) text += "unset " + base::shell_quoted(name) + '\n';

    const std::string programs = platform::executable_path().parent_path();
    return text + fmt::format("PATH={}:$PATH\n", base::shell_quoted(programs));
}

base::Result<> LabCluster::open(const Scenario& scenario, Variables before) {
    if (auto made = platform::make_private_folder(folder_); !made) return made;

    auto files = scenario.lab->files;
    files[script().filename()] = script_text(std::move(before));
    for (const auto& [name, content] : files)
        if (auto written = platform::write_private_file(folder_ / name, content); !written) return written;

    if (!scenario.load) return {};
    for (const api::StartLoadGenerators& command : *scenario.load)
        if (auto started = request(command); !started) return started;
    return {};
}

base::Result<> LabCluster::request(api::Command command) const {
    api::SessionClient session(local::attach_to(data_dir_, false), std::chrono::seconds(90));
    if (const auto response = session.wait_for(std::move(command), should_continue_); !response)
        return response.error();
    return {};
}

CommandOutcome LabCluster::run(const Step& step, Mode mode, const std::function<bool()>& should_continue) {
    should_continue_ = should_continue;
    if (const auto* command = std::get_if<CommandStep>(&step.action)) return run_command(*command, mode);

    if (const auto* wait = std::get_if<WaitStep>(&step.action)) {
        commands_.wait_until(wait->time, [] { return false; });
        return std::string();
    }

    // read_lab() accepts only one other step, which heals all faults.
    const auto* fault = std::get_if<FaultStep>(&step.action);
    const auto done = request(fault ? fault_command(fault->fault) : api::Command(api::LiftAllFaults{}));
    if (!done) return Text::verbatim(done.error().detail);
    return std::string();
}

CommandOutcome LabCluster::run_command(CommandStep command, Mode mode) {
    commands_.define("RIPARIUM_CLIENT_ID", mode == Mode::solution ? "" : probe_id_);
    if (mode == Mode::probe) return commands_.attempt(command, command.timeout);

    if (mode == Mode::await) command.condition.repeats = true;
    const CommandOutcome outcome = commands_.run(command);

    // A server that could not start explains why a wait for it failed.
    if (const auto background = commands_.check_background(); !outcome && !background)
        return Text::join({outcome.error(), background.error()});
    return outcome;
}

std::string LabCluster::read_file(const std::string& name) {
    const auto text = local::read_document_text(folder_ / name);
    return text ? *text : std::string();
}

} // namespace scenarios
