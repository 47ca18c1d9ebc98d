#pragma once
// Runs the commands and waits of scenarios and labs against one local cluster. It blocks; use it from one
// thread.

#include "app/ctl/scenarios/application.h"
#include "app/ctl/scenarios/scenario.h"
#include "base/json/members.h"

#include <list>

namespace ctl {

/// From now on, SIGINT, SIGTERM, SIGQUIT and SIGHUP only set is_interrupted(), so that the caller can clean
/// up.
void catch_interrupts();
bool is_interrupted();
/// Prints {"event": `name`, ...} as one line, or else `text`. A closed output counts as an interrupt.
void print_event(const Invocation& call, const char* name, base::JsonObject members, const std::string& text);

class StepRunner {
public:
    /// Commands run in `folder`, with this process's environment but without the user's contexts and AWS
    /// credentials. `goes_on` is called many times a second during a step, which ends if it returns false.
    StepRunner(std::string data_dir, std::filesystem::path folder, std::function<bool()> goes_on);

    /// It is replaced in the words "$NAME" and "KEY=$NAME" of a `run` step. Shell steps get an environment
    /// variable.
    void define(const std::string& name, const std::string& value);
    /// Returns the first variable in the step that is defined as empty, if there is one.
    std::string empty_variable(const ScenarioStep& step) const;
    /// The words of a `run` step with the values of its variables.
    std::vector<std::string> expanded_words(const ScenarioStep& step) const;

    /// Returns the value of `show`, or the output of a command without a filter. REQUIRES: not an `app` step.
    base::Result<std::string> run(const ScenarioStep& step);
    /// Runs the command once, even if its condition repeats it.
    base::Result<std::string> attempt(const ScenarioStep& step, base::Duration limit);
    /// Fails if the command of a `background` step has failed.
    base::Result<> check_background() const;
    /// Returns false after `limit`, or if `goes_on` does.
    bool wait_until(base::Duration limit, const std::function<bool()>& condition) const;

private:
    base::Result<platform::CommandLine> command_of(const ScenarioStep& step) const;

    std::string data_dir_, program_;
    platform::CommandLine context_; ///< The environment and the folder.
    std::map<std::string, std::string> variables_;
    std::function<bool()> goes_on_;
    std::list<Application> background_;
};

} // namespace ctl
