#pragma once
// Runs the commands of scenarios and labs against one local cluster. It blocks; use it from one thread.
// Source: decision 0174.

#include "api/commands/quota_commands.h"
#include "features/scenarios/api/command_step.h"
#include "features/scenarios/run/program.h"

#include <list>

namespace scenarios {

/// What the command line's own parser knows about the words of a `run` step.
struct ParsedCommand {
    bool needs_json_option = false; ///< It can print JSON, and no word chooses a format.
    std::optional<api::AlterQuota> quota_change{};
};
/// Fails unless the words are a command that can act only on the cluster that the runner selects.
using CommandParser = std::function<base::Result<ParsedCommand>(const std::vector<std::string>& words)>;

/// The value of `show`, or else the end of the output. The error is one or more sentences.
using CommandOutcome = base::Result<std::string, Text>;

class CommandRunner {
public:
    /// An error ends the listing. It is a sentence that says what is wrong with the line.
    using LineSink = std::function<base::Result<void, Text>(std::string_view line)>;

    /// Commands run in `folder`, with this process's environment but without the user's contexts and AWS
    /// credentials. `should_continue` is called many times a second during a command, which ends if it
    /// returns false.
    CommandRunner(std::string data_dir, std::filesystem::path folder, CommandParser parse,
                  std::function<bool()> should_continue);

    /// It is replaced in the words "$NAME" and "KEY=$NAME" of a `run` step. Shell steps get an environment
    /// variable.
    void define(const std::string& name, const std::string& value);
    /// Returns the first variable in the step that is defined as empty, if there is one.
    std::string empty_variable(const CommandStep& step) const;
    /// The words of a `run` step with the values of its variables.
    std::vector<std::string> expanded_words(const CommandStep& step) const;
    /// Set if the step is `run: quota set` or `run: quota unset`.
    std::optional<api::AlterQuota> quota_change_of(const CommandStep& step) const;

    /// Repeats the command as its condition says. A `background` step is only started.
    CommandOutcome run(const CommandStep& step);
    /// Runs the command once, even if its condition repeats it.
    CommandOutcome attempt(const CommandStep& step, base::Duration limit);
    /// Fails if the command of a `background` step has failed.
    base::Result<void, Text> check_background() const;

    /// Runs a shell command in the current folder, as the application does. Each line of its standard output
    /// that is not blank goes to `on_line`, trimmed, and is not kept. The error names the command and has the
    /// end of its output.
    base::Result<void, Text> list(const std::string& command, const LineSink& on_line,
                                  base::Duration limit = std::chrono::minutes(2));

    /// Returns false after `limit`, or if `should_continue` does.
    bool wait_until(base::Duration limit, const std::function<bool()>& condition) const;

private:
    /// Receives the new parts of standard output and standard error. An error kills the command.
    using OutputSink = std::function<base::Result<void, Text>(std::string_view, std::string_view)>;

    base::Result<platform::CommandLine> command_of(const CommandStep& step) const;
    /// Returns the exit code.
    base::Result<int, Text> execute(const CommandStep& step, base::Duration limit, const OutputSink& sink);

    std::string data_dir_, program_;
    platform::CommandLine context_; ///< The environment and the folder.
    std::map<std::string, std::string> variables_;
    CommandParser parse_;
    std::function<bool()> should_continue_;
    std::list<Program> background_;
};

} // namespace scenarios
