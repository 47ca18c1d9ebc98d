#pragma once
// Reads and writes the text of scenarios and labs. Pure; any thread.

#include "api/rows/approvals.h"
#include "base/result.h"
#include "features/scenarios/api/scenario.h"

namespace scenarios {

enum class FileKind { scenario, lab };

/// Checks the words of a `run` step. Only the command line knows its commands.
using CommandValidator = std::function<base::Result<>(const std::vector<std::string>& words)>;

/// An error names `file`, the line and the field. The keys that describe the cluster are not checked.
base::Result<Scenario> parse_scenario(std::string text, const std::filesystem::path& file,
                                      const CommandValidator& validate = {});
/// In the order of their file names.
std::vector<Scenario> built_in_scenarios(FileKind kind = FileKind::scenario);

/// The sections `application`, `steps` and `checks` as YAML, which can follow a cluster document. Of the
/// checks, it writes the order, the delivery and the commands.
/// REQUIRES: no step is a command with a condition.
std::string write_scenario(const ApplicationSpec& application, const std::vector<Step>& steps,
                           Checks checks = {});

/// Everything that the file would run or change, one action in each line.
std::vector<std::string> actions_of(const Scenario& scenario);
/// Unset if the scenario is built in, or has no actions.
std::optional<api::Approval> approval_of(const Scenario& scenario);

/// The JSON of `ripariumctl scenario describe` and `lab describe`.
struct FileSummary {
    std::string name, description;
    std::vector<std::string> actions;
    bool approved = false;
    std::string approval_id;

    void fields(base::JsonFields& f);
};
std::optional<FileSummary> decode_summary(std::string_view json);

} // namespace scenarios
