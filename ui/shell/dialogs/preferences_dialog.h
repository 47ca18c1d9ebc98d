#pragma once
// The Preferences dialog: the program's settings, and a tab for each pane of
// PaneArea::preferences. UI thread.

#include "ui/core/panes/pane_registry.h"

namespace ui {

/// Registers "app.preferences", and "preferences.ID" for each tab that is registered already.
void addPreferencesActions(PaneRegistry& registry);

} // namespace ui
