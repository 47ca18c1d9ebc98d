#pragma once
// Display text for consumer group events: rebalances, their causes and coordinator changes. UI thread.

#include "analysis/group_outcome.h"
#include "api/events/group_events.h"
#include "ui/core/style/colors.h"

#include <QString>

namespace ui {

/// A member's display name: its group.instance.id if it is static, otherwise its client.id. Unless the
/// client.id is `unique` in the group, the end of the member id is appended: "rdkafka …4f1c".
QString memberName(const std::string& clientId, const std::string& memberId,
                   const std::optional<std::string>& instance, bool unique);
/// The display name of one member in a rebalance.
QString memberName(const api::GroupRebalanced& event, const api::RebalanceParticipant& part);

/// "joined", "left: the consumer is being closed". Empty if the member did not trigger the rebalance.
QString causeText(const api::RebalanceParticipant& part);

/// "Group billing rebalanced in 3.1 s: consumer-2 joined".
QString rebalanceMessage(const api::GroupRebalanced& event);
/// Only the causes: "consumer-2 joined; consumer-1 left".
QString rebalanceReason(const api::GroupRebalanced& event);
/// Whether any member had partitions assigned before the rebalance.
bool hadAssignment(const api::GroupRebalanced& event);
QString coordinatorChangeMessage(const api::GroupCoordinatorLoaded& event);
/// The predicted effect of a failure on a group: "2 of 6 partitions cannot be read".
QString outcomeText(const api::GroupOutcome& outcome);

} // namespace ui
