#pragma once
// Describes connectors, pipelines, replicators and SQL queries in the one form that the graph builder knows.
// Another kind of processor needs a function here and a line in FlowSources::stages(). Pure; any thread.

#include "ui/features/dataflow/flow_graph.h"

#include <QJsonObject>

namespace api {
struct ConnectorStatus;
struct SqlQuery;
} // namespace api

namespace ui {

struct FlowGroup;
struct Pipeline;

/// Something that reads or writes topics. Its clients and consumer groups are drawn as part of its node.
struct FlowStage {
    FlowNode node;
    QStringList reads, writes; ///< Topics. Those that its clients and groups use are added.
    QString deadLetterTopic;
    QStringList groups;
    QStringList clientIds;          ///< Each also matches with a task number appended: "-0".
    QString applicationId;          ///< Of Kafka Streams. The IDs of its clients start with it and a hyphen.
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
/// `group` is the query's consumer group, which is empty if it does not exist yet.
FlowStage sqlQueryStage(const api::SqlQuery& query, const FlowGroup& group);

/// "lag 8 204", or an empty string if the lag is unknown.
QString lagFact(std::optional<qint64> lag);

} // namespace ui
