#pragma once
// The Problems tab: current problems, most severe first, with links to remedies, and the injected faults
// with Undo buttons. It becomes quiet a few seconds after the last one is gone. UI thread.

#include "ui/core/bridge/health.h"
#include "ui/core/models/problem_text.h"
#include "ui/core/panes/cluster_context.h"
#include "ui/core/panes/page.h"

class QHBoxLayout;
class QLabel;
class QProgressBar;
class QPushButton;
class QVBoxLayout;

namespace ui {

class EmptyState;

/// One problem: a bar in its severity's color, its title and detail, and links.
class ProblemCard : public QWidget {
    Q_OBJECT
public:
    explicit ProblemCard(QWidget* parent = nullptr);
    void set(api::Severity severity, const ProblemText& text);

signals:
    void linkClicked(int link);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    api::Severity severity_ = api::Severity::info;
    QLabel* title_ = nullptr;
    QLabel* detail_ = nullptr;
    QLayout* linkColumn_ = nullptr;
    std::vector<QPushButton*> links_;
};

class ProblemsDock : public Page {
    Q_OBJECT
public:
    explicit ProblemsDock(ClusterContext& cluster, QWidget* parent = nullptr);
    bool isQuiet() const override { return quiet_; }

private:
    bool isEmpty() const;
    void updateAutoHide();
    void setQuiet(bool quiet);
    void refresh();
    void refreshFaults();
    QWidget* buildMaintenance(QWidget* parent);
    void refreshMaintenance();
    void onLinkClicked(std::size_t card, int link);

    ClusterContext& cluster_;
    QLabel* title_ = nullptr;
    EmptyState* healthyPlaceholder_ = nullptr;
    QWidget* maintenance_ = nullptr;
    QLabel* maintenanceText_ = nullptr;
    QProgressBar* maintenanceBar_ = nullptr;
    QHBoxLayout* columns_ = nullptr; ///< Problems at the left, and injected faults at the right.
    QVBoxLayout* problemsLayout_ = nullptr;
    std::vector<ProblemCard*> cards_;
    QLabel* faultsTitle_ = nullptr;
    QPushButton* undoAllButton_ = nullptr;
    QVBoxLayout* faultsLayout_ = nullptr;
    std::vector<api::FaultKey> shownFaults_;
    std::vector<QWidget*> faultLines_;
    QTimer tickTimer_;
    QTimer hideTimer_; ///< Delays collapsing the panel after the last problem is gone.
    bool quiet_ = false;
};

/// The number of problems that the tab lists: those of the cluster, and then those of its pipelines.
int currentProblemCount(const ClusterContext& cluster);

/// Performs the action behind a problem's link, such as undoing the fault or showing the partitions.
void applyRemedy(ClusterContext& cluster, const api::Problem& problem, const ProblemLink& link,
                 QWidget* window);

} // namespace ui
