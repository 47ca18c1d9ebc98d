#pragma once
// The Reassign partitions dialog: drains a broker, balances replicas or changes the replication factor. It
// previews the plan, applies an optional throttle and shows progress. UI thread.

#include "api/analysis/reassign_plan.h"
#include "ui/core/panes/dialog_frame.h"

#include <QAbstractTableModel>
#include <QTimer>

class QProgressBar;
class QStackedWidget;

namespace ui {

/// The moves of a plan: partition, replicas before, replicas after, bytes to copy.
class MovesModel : public QAbstractTableModel {
    Q_OBJECT
public:
    enum Column { partition, before, after, bytes, columns };
    MovesModel(SessionBridge& bridge, QObject* parent = nullptr)
        : QAbstractTableModel(parent), bridge_(bridge) {}
    void set(std::vector<api::PlannedMove> moves);

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    SessionBridge& bridge_;
    std::vector<api::PlannedMove> moves_;
};

class ReassignDialog : public DialogFrame {
    Q_OBJECT
public:
    enum class Goal { drain, spread, factor };

    ReassignDialog(ClusterContext& cluster, Goal goal, QWidget* parent = nullptr);
    /// Opens a self-deleting dialog to drain `broker` and, with `remove`, to remove it afterwards.
    static void drain(ClusterContext& cluster, std::int32_t broker, QWidget* parent, bool remove = false);
    static void show(ClusterContext& cluster, QWidget* parent);
    const api::ReassignPlan& plan() const { return plan_; }

private:
    void addChoices();
    QWidget* buildPlan();
    QWidget* buildProgress();
    void refresh();
    void refreshProgress();
    void start();
    void execute(api::Command command);
    void cancelMoves();
    api::ReassignPlan makePlan() const;
    Goal goal() const { return static_cast<Goal>(goal_->number()); }
    bool removesBroker() const { return goal() == Goal::drain && remove_->isChecked(); }
    QString brokerLoadText() const;

    ClusterContext& cluster_;
    api::ReassignPlan plan_;
    MovesModel model_;
    Choice *goal_, *broker_, *topic_;
    QSpinBox* replicationFactor_ = nullptr;
    QCheckBox* remove_ = nullptr;
    QDoubleSpinBox* throttle_ = nullptr;
    QLabel* summary_ = nullptr;
    QLabel* brokerLoadLabel_ = nullptr;
    QStackedWidget* stack_ = nullptr;
    QLabel* progressText_ = nullptr;
    QProgressBar* progress_ = nullptr;
    QPushButton* cancel_ = nullptr;
    QTimer refreshTimer_;
    bool started_ = false;
    bool hasResponse_ = false;
};

} // namespace ui
