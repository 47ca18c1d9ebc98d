#pragma once
// The actions for load generators, shared by the canvas, the Load generators page and the command palette. UI
// thread.

#include "ui/core/panes/pane_registry.h"

namespace ui {

/// The actions for one load generator: pause, resume, stop, kill, restart and remove. A consumer can also be
/// slowed down, and get another member.
std::vector<ActionInfo> loadGeneratorActions(const ClusterContext& cluster, const api::LoadGeneratorRow& row);

/// Registers the actions that start load generators or the sample, and the per-generator actions.
void addLoadGeneratorActions(PaneRegistry& registry);

} // namespace ui
