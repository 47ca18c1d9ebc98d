#pragma once
// The scenes of the data flow graph, and the traffic behind them. UI thread.

#include "support/scenes.h"

namespace support {

std::vector<Scene> flowScenes();

/// Shows a shop: "checkout" writes "orders", which groups and a Lambda function read. "tracker" is denied.
ui::ClusterContext& showSampleFlow(WindowFixture& fixture);
/// Shows two SQL queries, of which the second has failed.
ui::ClusterContext& showSqlFlow(WindowFixture& fixture);
/// Shows 200 nodes: ten business domains, some of which share a consumer.
ui::ClusterContext& showLargeFlow(WindowFixture& fixture);

} // namespace support
