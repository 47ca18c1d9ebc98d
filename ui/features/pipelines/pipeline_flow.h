#pragma once
// Lambda mappings, Firehose streams and MSK replicators in the data flow graph. UI thread.

#include "ui/features/dataflow/flow_sources.h"

#include <QJsonObject>

namespace ui {

FlowContributor* makePipelineFlow(FlowSources& sources);
/// `description` is the response to DescribeReplicator, and `topics` are those of the cluster. Returns
/// nullopt if the cluster is neither the source nor the target.
std::optional<FlowStage> replicatorStage(const QJsonObject& description, std::optional<qint64> lag,
                                         const QString& clusterArn, const QStringList& topics);

} // namespace ui
