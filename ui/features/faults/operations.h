#pragma once
// Registers operator actions: preferred leader election, rolling restart, partition reassignment, adding
// brokers, AZ latency and export to Apache Kafka. UI thread.

#include "ui/core/panes/pane_registry.h"

class QMenu;

namespace ui {

void addOperations(PaneRegistry& registry);

/// Asks for a larger size of the broker's storage.
void growStorage(ClusterContext& cluster, std::int32_t broker, QWidget* window);
/// The actions that grow a broker's storage, drain it or remove it.
std::vector<ActionInfo> brokerActions(const ClusterContext& cluster, std::int32_t broker);
/// Adds links to the pages of a broker, and its brokerActions().
void fillBrokerMenu(QMenu& menu, ClusterContext& cluster, std::int32_t broker, QWidget* window);
ActionInfo addBrokerAction(const ClusterContext& cluster, const std::string& az);

} // namespace ui
