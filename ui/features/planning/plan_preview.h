#pragma once
// Computes what the window shows of a list of planned changes. Pure; any thread. Source: decision 0158.

#include "api/planner/planner.h"

namespace ui {

struct PlanPreview {
    api::Placement before;
    api::Placement after; ///< Includes the new brokers.
    /// If a change is refused, the plan of the changes before it. Such a plan is shown, but never applied.
    api::ClusterPlan plan;
    std::optional<api::PlanRefusal> refusal;
};

} // namespace ui
