#pragma once
// Shows and changes whether a local cluster also answers on localhost:9092. UI thread.

#include "ui/core/panes/pane_registry.h"

namespace ui {

/// A label that is hidden unless the cluster should answer on the port and cannot.
QWidget* makeDefaultPortWarning(ClusterContext& cluster, QWidget* parent);

/// The checkable action "cluster.default_port".
ActionInfo defaultPortAction();

} // namespace ui
