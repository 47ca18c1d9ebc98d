#pragma once
// File > Export: compares the formats in which a cluster can be exported, and starts the chosen one. A format
// is an action with an `exportNote`. UI thread.

#include "ui/core/panes/pane_registry.h"

namespace ui {

/// Registers "cluster.export".
void addExportAction(PaneRegistry& registry);

} // namespace ui
