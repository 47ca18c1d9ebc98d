#pragma once
// The Reassign partitions dialog. The user chooses a goal and sees its plan, which follows any changes that
// are already planned. Enter adds the goal to those changes, and Apply starts the plan that is shown.
// UI thread.

#include "ui/core/panes/dialog_frame.h"
#include "ui/features/planning/plan_previewer.h"

class QListWidget;

namespace ui {

class PlanCostView;
class PlanFiguresView;
class PlannedChanges;
class PlannedMovesTable;

class PlanGoalDialog : public DialogFrame {
    Q_OBJECT
public:
    enum class Goal { balance, drain, replicationFactor };

    /// Empty `topics` preselects all topics.
    PlanGoalDialog(ClusterContext& cluster, Goal goal, const std::vector<std::string>& topics,
                   QWidget* window);

private:
    void addTopicFields(FormLayout& fields, const std::vector<std::string>& topics);
    void addBrokerFields(FormLayout& fields);
    void addExclusionField(FormLayout& fields);
    QWidget* buildOutcome();
    void addButtons();

    Goal goal() const { return static_cast<Goal>(goal_->number()); }
    bool choosesTopics() const { return goal() != Goal::drain && !allTopics_->isChecked(); }
    QString missingInput() const;
    api::PlacementChange chosenChange() const;
    void replan();
    void refresh();

    ClusterContext& cluster_;
    PlannedChanges& changes_;
    PlanPreviewer previewer_;

    FormLayout* fields_ = nullptr;
    Choice* goal_ = nullptr;
    QSpinBox* factor_ = nullptr;
    QCheckBox* allTopics_ = nullptr;
    QListWidget* topics_ = nullptr;
    QListWidget* brokers_ = nullptr;
    QListWidget* excluded_ = nullptr; ///< A broker's item has its ID, and a topic's its name.
    QCheckBox* thenRemove_ = nullptr;

    PlanFiguresView* figures_ = nullptr;
    PlanCostView* cost_ = nullptr;
    QLabel* summary_ = nullptr;
    PlannedMovesTable* moves_ = nullptr;
    QPushButton* add_ = nullptr;
};

} // namespace ui
