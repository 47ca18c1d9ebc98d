#pragma once
// The Overview page. It arranges the totals, the clients, the canvas, the planned changes, the charts and the
// replay bar, and decides when they are refreshed. UI thread. Source: decision 0158.

#include "ui/core/panes/cluster_context.h"
#include "ui/core/panes/page.h"

#include <QTimer>

namespace ui {

class AzCanvas;
class ClientStrip;
class ClusterTotals;
class OverviewToolbar;

class HomePage : public Page {
    Q_OBJECT
public:
    HomePage(ClusterContext& cluster, QWidget* parent = nullptr);

    /// {"topic", NAME} chooses a topic, and {"topic", NAME, PARTITION} also marks a partition. An empty path
    /// keeps the choice.
    void open(const QStringList& path) override;
    /// Opens the list of topics.
    bool find() override;

protected:
    void showEvent(QShowEvent* event) override;
    /// Watches the height of the scroll area's viewport.
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void build();
    void followCluster();
    void chooseTopic(const QString& topic);
    void refreshWithin(std::chrono::milliseconds delay);
    void refresh();
    void refreshCanvas();
    void refreshClients();
    /// Advances the sparklines once per second, even while another page is shown.
    void tick();

    ClusterContext& cluster_;
    std::string topic_;
    ClusterTotals* totals_ = nullptr;
    ClientStrip* clients_ = nullptr;
    OverviewToolbar* toolbar_ = nullptr;
    AzCanvas* canvas_ = nullptr;
    QTimer tickTimer_;
    QTimer canvasTimer_;
    QTimer totalsTimer_;
};

} // namespace ui
