#pragma once
// The words for best practices and for the figures of a plan. Pure; any thread.

#include "api/text.h"
#include "planner/best_practices.h"
#include "planner/plan_figures.h"

namespace api {

Description practice_text(const PracticeFinding& finding);
/// "disk space (not reported)".
Text unchecked_practice_text(Practice practice);

/// What the worst loss would cause. Empty if the cluster survives it.
Text survival_text(const Survival& survival);
/// What the user should know before the plan runs.
std::vector<Text> cost_warnings(const PlanCost& cost);

/// Says what the plan has left out, and which drained broker is not empty. `placement` is the one after the
/// plan. Empty if the plan has reached its goal.
Text remaining_work_text(const Placement& placement, const ClusterPlan& plan);

/// "Moving replicas", "Plan paused".
Text plan_state_text(const PlanProgress& progress);
/// The moves, the bytes and the time left.
std::vector<Text> plan_progress_texts(const PlanProgress& progress);
/// "Per broker: 50 MB/s, 5 moves at a time".
Text plan_limits_text(const PlanProgress& progress);
/// Rounds up, so that an estimate does not look more exact than it is.
Text rough_duration_text(std::int64_t ms);

} // namespace api
