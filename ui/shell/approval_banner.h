// A banner above the pages that reports the blocked actions in the current cluster's files, and opens the
// dialog that approves them. UI thread. Source: decision 0053.
#pragma once

#include "ui/core/bridge/approval_port.h"
#include "ui/core/panes/cluster_context.h"
#include "ui/core/widgets/banner.h"

#include <QPointer>

namespace ui {

class ApprovalBanner : public Banner {
    Q_OBJECT
public:
    ApprovalBanner(ApprovalPort port, QWidget* parent);

    /// Scans `cluster` now and whenever its state changes. Null hides the banner.
    void setCluster(ClusterContext* cluster);
    /// Scans `cluster` and opens the dialog.
    void review(ClusterContext& cluster);
    /// Scans the current cluster again.
    void refresh();

signals:
    /// The dialog has closed, so the banners of all windows may be out of date.
    void reviewed();

private:
    ApprovalPort port_;
    QPointer<ClusterContext> cluster_;
    QMetaObject::Connection stateConnection_;
    api::ClusterState state_ = api::ClusterState::stopped; ///< The state at the last scan.
    int latestScanId_ = 0;                                 ///< Results of older scans are ignored.
};

} // namespace ui
