#pragma once
// Runs the steps of a lab on its temporary cluster. It blocks; use it from one thread.

#include "api/commands/command.h"
#include "features/scenarios/api/scenario.h"
#include "features/scenarios/labs/lab_session.h"
#include "features/scenarios/run/command_runner.h"

namespace scenarios {

class LabCluster : public LabEnvironment {
public:
    using Variables = std::map<std::string, std::string>;

    /// Sets the environment variables that the cluster and the commands must inherit. Returns those from
    /// before. REQUIRES: the cluster has not started, and this process has no other thread.
    static Variables prepare_process(const Lab& lab);

    /// REQUIRES: this process has the variables of the running cluster.
    /// `probe_id` is the client ID that the cluster does not report.
    LabCluster(const std::string& data_dir, std::string probe_id, CommandParser parse);

    /// Writes the working folder, and starts the load. script() will repeat the changes since `before`.
    base::Result<> open(const Scenario& scenario, Variables before);
    /// Prepares the student's terminal.
    std::filesystem::path script() const { return folder_ / "env.sh"; }

    CommandOutcome run(const Step& step, Mode mode, const std::function<bool()>& should_continue) override;
    std::string read_file(const std::string& name) override;

private:
    CommandOutcome run_command(CommandStep command, Mode mode);
    base::Result<> request(api::Command command) const;
    std::string script_text(Variables before) const;

    std::filesystem::path data_dir_, folder_;
    std::string probe_id_;
    std::function<bool()> should_continue_; ///< The callback of the current step.
    CommandRunner commands_;
};

} // namespace scenarios
