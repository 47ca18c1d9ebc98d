#pragma once
// The steps that change the application's input topic.
// They block, and report errors as run_context.h describes. Thread: the runner's. Source: decision 0174.

#include "features/scenarios/api/steps.h"
#include "features/scenarios/audit/comparison/findings.h"
#include "features/scenarios/run/step_outcome.h"

namespace scenarios {

class RunContext;

/// Unlike the step, it does not wait for the application. Unset after an error.
std::optional<RecordPlace> send_bad_record(RunContext& run, BadRecordStep::Kind kind);
StepOutcome write_bad_record(RunContext& run, BadRecordStep::Kind kind);
StepOutcome add_input_partition(RunContext& run);
StepOutcome expire_committed_offsets(RunContext& run);

} // namespace scenarios
