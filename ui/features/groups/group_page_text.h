#pragma once
// Shared helpers for a consumer group's state text and offsets. UI thread.

#include "ui/core/panes/cluster_context.h"
#include "ui/core/style/colors.h"

#include <QString>

namespace ui {

/// "Rebalancing" for what Kafka calls PreparingRebalance.
QString groupStateText(const std::string& state);
const style::StateColors& groupStateColors(const std::string& state);
/// A one-sentence explanation of the state.
QString groupStateHelp(const std::string& state);

/// "2 members"
QString memberCount(std::size_t members);
/// Why the group cannot be reset or deleted. Empty if it can.
QString groupEditDisabledReason(const ClusterContext& cluster, const api::Group& group);

/// The committed offsets, plus offset -1 for the other partitions of the same topics.
std::vector<api::GroupOffset> groupOffsetsOf(const ClusterContext& cluster, const api::Group& group);

} // namespace ui
