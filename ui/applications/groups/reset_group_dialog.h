#pragma once
// Dialog that resets a consumer group's offsets in the checked partitions, with a preview for each. UI
// thread.

#include "ui/core/models/checked_rows.h"
#include "ui/core/models/lines_model.h"
#include "ui/core/panes/dialog_frame.h"
#include "ui/core/panes/latest_request.h"

#include <functional>

namespace ui {

class TimeEdit;

class ResetGroupDialog : public DialogFrame {
    Q_OBJECT
public:
    /// In the order of api::OffsetReset::Target.
    enum Target { earliest, latest, offset, shift, time, copy };

    /// REQUIRES: `group` has no members and has committed offsets.
    ResetGroupDialog(ClusterContext& cluster, api::Group group, QWidget* parent = nullptr);
    /// Unchecks all other partitions.
    void checkOnly(const std::vector<api::PartitionKey>& partitions);

private:
    void buildTable();
    void plan();
    /// Loads the groups that offsets can be copied from.
    void findGroups();
    void showPlanError(const QString& reason);
    /// The planned offsets of the checked partitions.
    std::vector<api::GroupOffset> checkedOffsets() const;
    void showPlan();

    ClusterContext& cluster_;
    api::Group group_;
    api::OffsetResetPlan plan_; ///< For all partitions.
    QString planError_;         ///< Why there is no plan, or empty.
    LinesModel model_;
    CheckedRows checked_{model_, true};
    QLabel* countLabel_ = nullptr;
    QLabel* stakesLabel_ = nullptr;
    Choice* targetCombo_ = nullptr;
    QLineEdit* offset_ = nullptr;
    TimeEdit* time_ = nullptr;
    QComboBox* sourceGroupCombo_ = nullptr;
    LatestRequest planRequest_;
};

} // namespace ui
