#pragma once
// The checks of a scenario: which facts fail an application, and which are a warning. Pure; any thread.
// Source: decision 0177.

#include "features/scenarios/verdict/evidence.h"

namespace scenarios::judging {

/// Returns the checks that the scenario has turned on and that apply.
std::vector<CheckResult> evaluate_checks(const Evidence& seen);

/// See is_forced_exit() in verdict.h.
bool was_forced_to_exit(const Evidence& seen, const InstanceEvent& exit);
Text denial_text(const api::AccessRefused& event);

} // namespace scenarios::judging
