#pragma once
// The lower part of the Overview page: four charts of the last five minutes, and the busiest topics or a
// suggested next step. UI thread.

#include "ui/core/panes/cluster_context.h"
#include "ui/core/panes/page.h"

class QGridLayout;
class QStackedWidget;

namespace ui {

class EmptyState;
class TimeChart;

class OverviewCharts : public QWidget {
    Q_OBJECT
public:
    /// The charts poll while `page` is visible.
    OverviewCharts(ClusterContext& cluster, Page& page);

    void setDiskForecast(const QString& text);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void arrange(int columns);
    void buildNextStep();
    void refreshNextStep();

    ClusterContext& cluster_;
    QGridLayout* grid_ = nullptr;
    std::vector<QWidget*> cards_;
    int columns_ = 0;
    QStackedWidget* nextStepStack_ = nullptr;
    EmptyState* stoppedPlaceholder_ = nullptr;
    TimeChart* diskChart_ = nullptr;
};

} // namespace ui
