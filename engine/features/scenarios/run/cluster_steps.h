#pragma once
// The steps that make brokers, links and requests fail.
// They block, and report errors as run_context.h describes. Thread: the runner's. Source: decision 0174.

#include "features/scenarios/api/steps.h"
#include "features/scenarios/run/schedule.h"
#include "features/scenarios/run/step_outcome.h"

namespace scenarios {

class RunContext;

/// Chooses a broker that the application depends on, and defines the variables of the steps.
void choose_targets(RunContext& run);

StepOutcome inject_fault(RunContext& run, const FaultStep& step);
StepOutcome heal_faults(RunContext& run, const HealStep& step);
StepOutcome await_cluster(RunContext& run, AwaitStep::Condition condition);

// See ProvokeStep::Incident.
StepOutcome lose_unreplicated_write(RunContext& run);
StepOutcome refuse_connections(RunContext& run);
StepOutcome lose_acknowledgement(RunContext& run, const Round& round);
StepOutcome overtake_write(RunContext& run, const Round& round);
StepOutcome fail_transaction(RunContext& run, const Round& round);
StepOutcome reject_output(RunContext& run);
StepOutcome reject_dead_letter(RunContext& run);
StepOutcome build_backlog(RunContext& run, const Round& round);

} // namespace scenarios
