#pragma once
// The events of a scenario as text for a terminal. Pure; any thread.

#include "features/scenarios/api/events.h"

namespace ctl {

/// Whole lines, or nothing. They can contain the control characters of records and commands.
std::string scenario_event_text(const scenarios::Event& event);

/// All that a run of several scenarios prints about one. Only the reason of an invalid run can add lines.
std::string scenario_summary_line(const scenarios::ScenarioResult& result);

} // namespace ctl
