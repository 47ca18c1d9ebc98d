#pragma once
// The top bar: back and forward buttons, the breadcrumb, and the cluster's main buttons. UI thread.

#include "ui/core/panes/cluster_context.h"

#include <QFrame>
#include <QPointer>

class QLabel;
class QPushButton;
class QToolButton;

namespace ui {

class TopBar : public QFrame {
    Q_OBJECT
public:
    TopBar(Navigator& navigator, QWidget* parent = nullptr);

    /// Sets the breadcrumb, such as "orders-lab" and {"Topics", "orders"}. Without a cluster, `name` is the
    /// page's title.
    void setBreadcrumb(ClusterContext* cluster, const QString& name, const QStringList& crumbs);

signals:
    void connectClicked();
    void whatIfClicked();
    void startClicked();
    void stopClicked();
    void paletteClicked();

protected:
    void resizeEvent(QResizeEvent*) override { fitBreadcrumb(); }

private:
    void update();
    void fitBreadcrumb();

    Navigator& navigator_;
    QPointer<ClusterContext> cluster_;
    QStringList crumbs_;
    QToolButton* backButton_ = nullptr;
    QToolButton* forwardButton_ = nullptr;
    QLabel* name_ = nullptr;
    QLabel* breadcrumbLabel_ = nullptr;
    QPushButton* connectButton_ = nullptr;
    QPushButton* whatIfButton_ = nullptr;
    QPushButton* startStopButton_ = nullptr;
    QPushButton* paletteButton_ = nullptr;
};

} // namespace ui
