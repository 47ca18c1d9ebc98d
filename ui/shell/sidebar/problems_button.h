#pragma once
// The foot of the sidebar. It counts the cluster's problems, and opens them in the inspector. UI thread.

#include "ui/core/panes/cluster_context.h"

#include <QToolButton>

namespace ui {

class ProblemsButton : public QToolButton {
    Q_OBJECT
public:
    explicit ProblemsButton(QWidget* parent);

    /// The button is hidden unless `cluster` is running. It may be null.
    void refresh(ClusterContext* cluster);

private:
    QColor iconColor_;
};

} // namespace ui
