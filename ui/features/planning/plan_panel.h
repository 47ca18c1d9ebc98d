#pragma once
// The panel beside the canvas: the planned changes, the running plan and the moves of other tools. It has a
// fixed width, scrolls its own contents, and hides itself while it has nothing to show. Ctrl+Z and
// Ctrl+Shift+Z work while `parent` is visible. UI thread.

#include "ui/core/panes/cluster_context.h"

#include <QWidget>

namespace ui {

class PlanPanel : public QWidget {
    Q_OBJECT
public:
    PlanPanel(ClusterContext& cluster, QWidget* parent);
};

} // namespace ui
