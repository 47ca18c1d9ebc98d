#include "app/ctl/features/scenarios/event_text.h"

#include "base/text.h"
#include "features/scenarios/report/report.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>

namespace ctl {

namespace {

/// A line with a label in the margin, and the lines of `detail` below its title.
std::string labelled_lines(std::string_view label, const std::string& title, const std::string& detail) {
    std::string text = fmt::format("  {:>7}  {}\n", label, base::trimmed(title));
    for (const std::string& line : base::split(base::trimmed(detail), '\n'))
        text += fmt::format("{:11}{}\n", "", line);
    return text;
}

const char* state_label(scenarios::State state) {
    return state == scenarios::State::failed ? "FAILED" : scenarios::state_name(state);
}

std::string first_line_of(const api::Text& text) {
    const std::string all = text.english();
    return all.substr(0, all.find('\n'));
}

/// Why the scenario did not pass, or else its longest stall and its warnings.
std::string verdict_note(const scenarios::ScenarioResult& result) {
    using scenarios::State;
    if (!result.reason.empty()) return result.reason.english();

    const auto failed = std::ranges::find(result.checks, State::failed, &scenarios::CheckResult::state);
    if (failed != result.checks.end()) return first_line_of(failed->detail) + ' ' + failed->advice.english();

    std::string note =
        result.longest_stall ? fmt::format("Longest stall: {:.1f} s.", *result.longest_stall) : "";
    for (const scenarios::CheckResult& check : result.checks)
        if (check.state == State::warning) note += " Warning: " + first_line_of(check.detail);
    return note;
}

/// The checks that did not pass, and what the run left out. Two checks can have the same story.
std::string verdict_details(const scenarios::ScenarioResult& result) {
    std::string text;
    std::set<std::string> told;
    for (const scenarios::CheckResult& check : result.checks) {
        if (check.state != scenarios::State::warning && check.state != scenarios::State::failed) continue;

        const bool is_new = check.record.empty() || told.insert(check.record).second;
        text += labelled_lines(state_label(check.state), check.title.english(),
                               is_new ? scenarios::failure_text(check) : check.detail.english());
    }

    return text + fmt::format("{}: {} after {:.0f} s. {}\n{}", result.name,
                              scenarios::state_name(result.state), result.seconds, result.reason.english(),
                              scenarios::limits_text(result));
}

} // namespace

std::string scenario_event_text(const scenarios::Event& event) {
    using scenarios::State;
    if (const auto* started = std::get_if<scenarios::ScenarioStarted>(&event)) {
        return fmt::format("Scenario {} (--seed {}). {}\n", started->name, started->seed,
                           started->description.english());
    }
    if (const auto* ended = std::get_if<scenarios::ScenarioEnded>(&event))
        return verdict_details(ended->result);

    const auto* changed = std::get_if<scenarios::StepChanged>(&event);
    if (!changed || changed->step.state == State::running) return {};
    const scenarios::StepResult& step = changed->step;
    const std::string label = step.state == State::skipped ? "skipped" : fmt::format("{:.1f} s", step.end);
    return labelled_lines(label, step.name.english(), step.detail.english());
}

std::string scenario_summary_line(const scenarios::ScenarioResult& result) {
    return labelled_lines(state_label(result.state),
                          fmt::format("{:21}{}", result.name, verdict_note(result)), "");
}

} // namespace ctl
