// The forms that create an MSK Replicator and change its topics and consumer groups. UI thread.
#pragma once

#include "ui/features/msk/account_page.h"

namespace ui {

/// `clusters` is the clusterInfoList of ListClustersV2. `done` receives CreateReplicator's response.
void openCreateReplicatorDialog(AccountPage& page, const QJsonArray& clusters, AccountLink::Done done);
/// `replicator` is the response of DescribeReplicator.
void openEditReplicatorDialog(AccountPage& page, const QJsonObject& replicator);

/// The only entry of a replicator's replicationInfoList.
QJsonObject replicationInfoOf(const QJsonObject& replicator);
/// The cluster ARN of a replicator's "source" or "target".
QString replicatorClusterArn(const QJsonObject& replicator, const QString& side);

} // namespace ui
