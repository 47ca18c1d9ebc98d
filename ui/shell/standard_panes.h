#pragma once
// Every pane and action the product ships with, in one place. UI thread.

#include "ui/core/panes/pane_registry.h"
#include "ui/core/panes/service_settings.h"

namespace ui {

void addStandardPanes(PaneRegistry& registry);
std::vector<ServiceSettings> standardServices();

} // namespace ui
