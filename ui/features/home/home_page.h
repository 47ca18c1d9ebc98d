#pragma once
// The cluster's home page: totals, the AZ canvas, four charts of the last five minutes, and a suggested next
// step. UI thread.

#include "api/analysis/disk_forecast.h"
#include "ui/features/faults/fault_actions.h"

#include <QTimer>
#include <map>

class QMenu;
class QStackedWidget;

namespace ui {

class AzCanvas;
class EmptyState;
class StatStrip;
class TimeChart;
class TopTopics;

class HomePage : public Page {
    Q_OBJECT
public:
    HomePage(ClusterContext& cluster, QWidget* parent = nullptr);

    QStringList crumbs(const QStringList&) const override { return {}; }

protected:
    void showEvent(QShowEvent* event) override;

private:
    void build();
    QWidget* buildTraffic();
    void showNodeMenu(const api::NodeRef& node, const QPoint& at);
    void showAzMenu(const std::string& az, const QPoint& at);
    void showLoadGeneratorMenu(std::int32_t id, const QPoint& at);
    void showMenu(QMenu* menu, const std::vector<ActionInfo>& faults, const api::Loss& loss,
                  const QPoint& at);
    void refreshTotals();
    void refreshCanvas();
    void refreshNextStep();
    /// Advances the sparklines once per second, even while another page is shown.
    void tick();

    ClusterContext& cluster_;
    StatStrip* statStrip_ = nullptr;
    AzCanvas* canvas_ = nullptr;
    QStackedWidget* nextStepStack_ = nullptr;
    EmptyState* stoppedPlaceholder_ = nullptr;
    EmptyState* noTopicsPlaceholder_ = nullptr;
    TopTopics* topTopics_ = nullptr;
    TimeChart* diskChart_ = nullptr;
    api::DiskForecaster forecaster_;
    QTimer tickTimer_;
    QTimer refreshTimer_;
};

} // namespace ui
