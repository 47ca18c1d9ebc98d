#pragma once
// The row above every page: the section's tabs, the way for clients into the cluster, and the command
// palette. UI thread.

#include "ui/core/panes/cluster_context.h"

#include <QFrame>
#include <QPointer>

class QPushButton;
class QToolButton;

namespace ui {

class TopBar : public QFrame {
    Q_OBJECT
public:
    TopBar(QWidget& tabs, QWidget* parent);

    /// `cluster` may be null.
    void setCluster(ClusterContext* cluster);

signals:
    void paletteClicked();

protected:
    void resizeEvent(QResizeEvent*) override { refresh(); }

private:
    void refresh();
    void refreshIcons();

    QPointer<ClusterContext> cluster_;
    QPushButton* startButton_ = nullptr;
    QPushButton* connectButton_ = nullptr;
    QToolButton* copyButton_ = nullptr;
    QPushButton* paletteButton_ = nullptr;
};

} // namespace ui
