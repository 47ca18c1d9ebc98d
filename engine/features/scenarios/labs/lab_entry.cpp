#include "features/scenarios/labs/lab_entry.h"

#include "base/shell.h"
#include "base/text.h"
#include "features/scenarios/api/scenario.h"
#include "features/scenarios/labs/lab_progress.h"
#include "platform/spawn.h"
#include "services/components/installer.h"

namespace scenarios {

namespace {

std::string postgresql_install_command() {
    std::error_code error;
    if (std::filesystem::exists("/usr/bin/dnf", error)) return "sudo dnf install postgresql-server";
    if (std::filesystem::exists("/usr/bin/pacman", error)) return "sudo pacman -S postgresql";
    return "sudo apt install postgresql";
}

} // namespace

std::filesystem::path find_postgresql() {
    std::error_code error;
    std::vector<std::string> folders = base::split(platform::current_environment()["PATH"], ':');
    for (const auto& version : std::filesystem::directory_iterator("/usr/lib/postgresql", error))
        folders.push_back(version.path() / "bin");

    for (const std::filesystem::path folder : folders) {
        const auto has = [&](const char* program) {
            return std::filesystem::exists(folder / program, error);
        };
        if (folder.is_absolute() && has("postgres") && has("initdb") && has("psql")) return folder;
    }
    return {};
}

LabEntry lab_entry_of(const Scenario& scenario, const MissingPluginLookup& find_missing) {
    const Lab& lab = *scenario.lab;
    const LabProgress progress = load_lab_progress(scenario);
    LabEntry entry{.name = scenario.name,
                   .title = lab.title,
                   .summary = lab.summary,
                   .minutes = lab.minutes,
                   .steps = static_cast<int>(lab.steps.size()),
                   .steps_done = progress.steps_done,
                   .questions = static_cast<int>(lab.questions.size()),
                   .score = progress.score};

    for (const std::string& name : lab.components) {
        if (components::is_installed(*components::find_component(name), components::default_cache_folder()))
            continue;
        entry.missing_components.push_back(name);
        entry.install_commands.push_back("ripariumctl components install " + name);
    }

    for (const std::string& name : lab.plugins) {
        const auto plugin = find_missing(name);
        if (!plugin) continue;
        entry.missing_plugins.push_back(*plugin);
        entry.install_commands.push_back("ripariumctl connect plugin install " + base::shell_quoted(name));
    }

    if (lab.needs_postgresql && find_postgresql().empty())
        entry.install_commands.push_back(postgresql_install_command());
    return entry;
}

} // namespace scenarios
