#pragma once
// Registers the Schemas page and its actions. UI thread.

namespace ui {

class PaneRegistry;

void addSchemaPanes(PaneRegistry& registry);

} // namespace ui
