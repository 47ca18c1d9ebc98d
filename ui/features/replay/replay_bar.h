#pragma once
// The time axis under the canvas, with the controls of the cluster's Replay. UI thread.

#include "ui/core/bridge/replay.h"
#include "ui/core/panes/cluster_context.h"

#include <QFrame>

namespace ui {

class ReplayBar : public QFrame {
    Q_OBJECT
public:
    explicit ReplayBar(ClusterContext& cluster, QWidget* parent = nullptr);
};

} // namespace ui
