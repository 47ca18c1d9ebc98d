#pragma once
// Display text for stuck reassignments and for the problems of a plan. UI thread.

#include "ui/core/models/problem_text.h"

namespace ui {

/// The cause, such as "broker 3 is offline".
QString stuckText(const api::StuckMove& stuck);

/// For ProblemKind::reassignment_stuck and the problems of a plan.
ProblemText reassignmentProblemText(const api::Problem& problem, const api::RowStore& rows);

} // namespace ui
