#pragma once
// How planned changes leave and enter the window: Apply, plan files, the revert of the last plan, and the
// question before unfinished work is closed. `window` is the parent of dialogs. UI thread.

#include "ui/cluster/planner/plan_previewer.h"
#include "ui/core/panes/cluster_context.h"

namespace ui {

class DialogFrame;

/// Why the previewer has no plan that could be saved or applied, or an empty string.
QString noPlanReason(const PlanPreviewer& previewer);
/// Why the cluster accepts no plan now, or an empty string.
QString planStartDisabledReason(const ClusterContext& cluster);
/// The first of those two reasons, for the cluster's planned changes.
QString applyDisabledReason(const ClusterContext& cluster);

/// Asks whether to apply the current plan of the planned changes. It sends that plan or, after
/// isPlanOutdated(), none.
void promptApplyPlan(ClusterContext& cluster, QWidget* window);

void showPlannedMoves(ClusterContext& cluster, QWidget* window);
void promptSavePlan(ClusterContext& cluster, QWidget* window);

/// These replace the planned changes, for the user to review and apply.
void promptOpenPlan(ClusterContext& cluster, QWidget* window);
void openPlanFile(ClusterContext& cluster, const QString& path, QWidget* window);
void planRevert(ClusterContext& cluster, QWidget* window);
void showRevertPlan(ClusterContext& cluster, const api::ClusterPlan& plan);

/// What closing the clusters would discard or interrupt, or an empty string.
QString unfinishedPlansText(const std::vector<ClusterContext*>& clusters);
/// Calls `then`, after a confirmation if there is such a text.
void confirmLeavingPlans(const std::vector<ClusterContext*>& clusters, QWidget* window,
                         std::function<void()> then);

} // namespace ui
