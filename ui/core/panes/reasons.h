#pragma once
// Each disabledReason function returns the reason an operation is unavailable, for the tooltip of the
// disabled control. It returns an empty string if the operation is available. UI thread.

#include "ui/core/panes/cluster_context.h"

#include <QString>

class QWidget;

namespace ui {

/// Applies to everything that needs a running or connected cluster.
QString notRunningReason(const ClusterContext& cluster);
/// Applies to reading this kind of data.
QString readDisabledReason(const ClusterContext& cluster, api::DataKind kind);
/// Applies to every change, even while the cluster is not connected.
QString readOnlyReason(const ClusterContext& cluster);
/// Applies to creating, altering and deleting topics.
QString topicAdminDisabledReason(const ClusterContext& cluster);
QString produceDisabledReason(const ClusterContext& cluster);
QString consumeDisabledReason(const ClusterContext& cluster);
/// Applies to reassigning partitions and electing leaders.
QString reassignDisabledReason(const ClusterContext& cluster);
/// Applies to this part of the cluster's security settings. For a change, also check readOnlyReason().
QString securityDisabledReason(const ClusterContext& cluster, bool api::SecurityCapabilities::* part);
/// Applies to injecting faults.
QString faultsDisabledReason(const ClusterContext& cluster);

/// Enables the widget if `reason` is empty. The tooltip is `reason`, or `help` if there is none.
void enableUnless(QWidget* widget, const QString& reason, const QString& help = {});

} // namespace ui
