// The Dashboards page: built-in dashboards for the cluster, a broker, a topic or a group, and custom ones.
// Paths: {"broker", "2"}, {"topic", "orders"}, {"group", "billing"}. UI thread.
#pragma once

#include "ui/core/charts/chart_set.h"
#include "ui/core/panes/page.h"
#include "ui/core/panes/page_parts.h"

namespace ui {

class ChartGrid;

class DashboardsPage : public Page {
    Q_OBJECT
public:
    explicit DashboardsPage(ClusterContext& cluster, QWidget* parent = nullptr);
    void open(const QStringList& path) override;
    /// Imports and shows a dashboard file, or reports the parse error.
    void importBoard(const QString& path);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void buildRange();
    void setPaused(bool paused);
    void fillMoreMenu(QMenu& menu);
    void fillDashboardMenu(QMenu& menu);
    void fillExportMenu(QMenu& menu);
    void fillDashboardCombo();
    void fillResourceCombo();
    void showDashboard();
    metrics::Dashboard chosenDashboard() const;
    bool lacksPrometheus() const;
    void fillBrokerViewMenu(QMenu& menu);
    /// The name under which the layout of the chosen built-in dashboard is saved.
    /// Like kind(), but tells a share group from other groups.
    QString builtInKind() const;
    QString layoutKey() const;
    void saveLayout();
    void resetLayout();
    void applyRange();
    /// Saves and shows a custom dashboard, generating a name if it has none.
    void saveAndShow(metrics::Dashboard board);
    void promptForName(metrics::Dashboard board);
    /// An index past the end adds a chart.
    void editChart(std::size_t index);
    void fillChartMenu(QMenu& menu, TimeChart* chart);
    QString kind() const { return dashboardCombo_->currentData().toString(); }

    ClusterContext& cluster_;
    ChartSet* charts_;
    metrics::Dashboard dashboard_; ///< Built-in dashboards have no name.
    Choice *dashboardCombo_, *resourceCombo_, *timeRangeCombo_ = nullptr, *monitoringLevelCombo_ = nullptr;
    QPushButton* resumeButton_ = nullptr;
    bool showsCloudWatchView_ = false;
    Banner* banner_;
    QWidget* legend_;
    QHBoxLayout *controls_, *legendRow_;
    QLabel* prometheusNote_;
    ChartGrid* grid_;
    EmptyState* emptyState_;
};

} // namespace ui
