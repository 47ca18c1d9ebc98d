#pragma once
// Undo for the recorded changes of a cluster, and what a change puts at stake. UI thread. Source: decision
// 0195.

#include "api/commands/change_commands.h"
#include "ui/core/panes/extension_points.h"

namespace ui {

class DialogFrame;

namespace extensions {
/// Shows the plan that undoes the last one, for the user to apply.
inline ExtensionPoint<ClusterContext&, const api::ClusterPlan&> showRevertPlan;
} // namespace extensions

/// Shows what the undo would do, and asks. `change` is an ID, such as ClusterRow::last_change_id; without
/// one, the last change is meant. `done` is called after the undo, while `owner` exists.
void promptUndo(ClusterContext& cluster, QWidget* owner, std::optional<qint64> change,
                std::function<void()> done = {});

/// Why no change can be undone now, or an empty string.
QString undoDisabledReason(const ClusterContext& cluster);

/// Appends a label, "stakes", which says what the command puts at stake as soon as that is counted.
void addStakes(DialogFrame& dialog, ClusterContext& cluster, api::ReversibleCommand command);

} // namespace ui
