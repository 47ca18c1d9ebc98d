#pragma once
// The Edit layout dialog, which changes the AZs and brokers of a stopped local cluster. UI thread.
// Source: decision 0026.

namespace ui {

class OpenClusters;
class PaneRegistry;

/// Adds the action "cluster.editLayout".
void addEditLayoutAction(PaneRegistry& registry, OpenClusters& clusters);

} // namespace ui
