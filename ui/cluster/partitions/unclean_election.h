#pragma once
// Offers an unclean leader election for an offline partition, with what it would lose. UI thread.

#include "api/rows/row_store.h"
#include "ui/core/panes/cluster_context.h"

#include <QString>

class QWidget;

namespace ui {

/// Says which records the election would lose. Empty unless the partition has no leader, and a replica that
/// could be elected.
QString uncleanElectionText(const api::RowStore& rows, const api::PartitionKey& key);

/// Runs the election after the user has confirmed that text. Does nothing if it is empty by now.
void promptUncleanElection(ClusterContext& cluster, const api::PartitionKey& key, QWidget* owner);

} // namespace ui
