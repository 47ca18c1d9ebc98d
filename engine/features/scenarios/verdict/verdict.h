#pragma once
// Turns the history of a scenario into its verdict. Pure; any thread. Source: decision 0177.

#include "features/scenarios/verdict/history.h"

namespace scenarios {

/// Sets the state, reason, checks, marks, longest stall and what was not covered, and keeps the other members
/// of `result`. A failed check outranks an incomplete run, because a crash also stops the steps.
ScenarioResult judge(const History& history, ScenarioResult result = {});

/// Whether an exit is a correct response to the scenario, as that of a fenced instance is. The run can then
/// start the instance again and go on.
bool is_forced_exit(const History& history, const History::InstanceEvent& exit);

/// Whether the application had stalled or was still behind when the scenario ended.
bool has_pending_inputs(const History& history);

/// Describes the refused login or denied request from which the application has not recovered, if any.
Text lasting_denial_text(const History& history);

/// Describes History::Wait::stopped_instance.
Text stopped_instance_text(int instance);

} // namespace scenarios
