#pragma once
// The step that lets SASL sessions and IAM tokens expire.
// It blocks, and reports errors as run_context.h describes. Thread: the runner's. Source: decision 0174.

#include "features/scenarios/run/step_outcome.h"

namespace scenarios {

class RunContext;

/// Sessions expire only if the cluster has the connections.max.reauth.ms of the built-in scenario, or less.
StepOutcome expire_credentials(RunContext& run);

} // namespace scenarios
