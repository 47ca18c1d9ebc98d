#pragma once
// Describes connectors, pipelines and replicators in the one form that the graph builder knows. Another kind
// of processor, such as a SQL query, needs a function here and a line in FlowSources::stages(). Pure; any
// thread.

#include "ui/features/dataflow/flow_graph.h"

#include <QJsonObject>

namespace api {
struct ConnectorStatus;
}

namespace ui {

struct Pipeline;

/// Something that reads or writes topics. Its clients and consumer groups are drawn as part of its node.
struct FlowStage {
    FlowNode node;
    QStringList reads, writes; ///< Topics. Those that its clients and groups use are added.
    QString deadLetterTopic;
    QStringList groups;
    QStringList clientIds;          ///< Each also matches with a task number appended: "-0".
    bool usesSessionClient = false; ///< The traffic of Riparium's own client on its topics counts as its own.
    std::optional<FlowNode> source, sink; ///< Systems outside the cluster.
    std::optional<double> recordsRate;    ///< From the source or to the sink.
};

QString connectorNodeId(const api::ConnectorStatus& connector);
FlowStage connectorStage(const api::ConnectorStatus& connector);
FlowStage pipelineStage(const Pipeline& pipeline, qint64 nowMs);
/// `description` is the response to DescribeReplicator, and `topics` are those of the cluster. Returns
/// nullopt if the cluster is neither the source nor the target.
std::optional<FlowStage> replicatorStage(const QJsonObject& description, std::optional<qint64> lag,
                                         const QString& clusterArn, const QStringList& topics);

/// "lag 8 204", or an empty string if the lag is unknown.
QString lagFact(std::optional<qint64> lag);

} // namespace ui
