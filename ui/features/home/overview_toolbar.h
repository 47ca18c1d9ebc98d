#pragma once
// The row above the canvas: the topic, the measure of the bars, a status, and the buttons that plan changes.
// The status is the replayed time, or else the worst problem, or else a summary. They share one place, so
// that the canvas never moves. UI thread.

#include "ui/core/panes/page_parts.h"
#include "ui/features/canvas/canvas_state.h"

namespace ui {

class OverviewToolbar : public QWidget {
    Q_OBJECT
public:
    OverviewToolbar(ClusterContext& cluster, QWidget* parent);

    BarMeasure measure() const;
    void setState(const CanvasState& state);
    void openTopicList();

signals:
    /// An empty name chooses no topic.
    void topicChosen(const QString& topic);
    void measureChanged();

private:
    void buildChoosers();
    void buildStatus();
    void refreshButtons();
    void refreshProblem();
    void showStatus();

    ClusterContext& cluster_;
    Choice* topic_ = nullptr;
    Choice* measure_ = nullptr;
    ElidedLabel* summary_ = nullptr;
    Banner* problemBanner_ = nullptr;
    Banner* pastBanner_ = nullptr;
    QString problem_;
    bool isProblemDismissed_ = false; ///< Until the problem changes.
    QPushButton* editLayoutButton_ = nullptr;
    QPushButton* addBrokersButton_ = nullptr;
    QPushButton* balanceButton_ = nullptr;
    QPushButton* sampleButton_ = nullptr;
};

} // namespace ui
