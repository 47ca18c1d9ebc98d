#include "ui/features/dataflow/flow_stages.h"

#include "features/kafka_connect/api/connector_status.h"
#include "features/sql/api/sql_status.h"
#include "ui/core/style/format.h"
#include "ui/features/connectors/connector_config.h"
#include "ui/features/connectors/connector_text.h"
#include "ui/features/dataflow/flow_builder.h"
#include "ui/features/msk/replicator_dialog.h"
#include "ui/features/pipelines/pipeline.h"

#include <QJsonArray>
#include <QRegularExpression>
#include <QUrl>
#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

struct ExternalSystem {
    const char* classPart; ///< Occurs in the connector's class name.
    const char* title;
    const char *nameKeys, *statusKeys; ///< Settings, separated by spaces. The first one that is set counts.
};
constexpr ExternalSystem external_systems[] = {
    {"MySql", "MySQL", "database.include.list database.hostname", "table.include.list"},
    {"Postgres", "PostgreSQL", "database.dbname database.hostname", "table.include.list"},
    {"Mongo", "MongoDB", "database connection.uri", "collection"},
    {"Jdbc", "JDBC", "connection.url", "table.whitelist table.include.list table.name.format"},
    {"S3S", "S3", "s3.bucket.name aws.s3.bucket.name", ""},
    {"OpenSearch", "OpenSearch", "connection.url", ""},
    {"Elasticsearch", "Elasticsearch", "connection.url", ""},
    {"Splunk", "Splunk", "splunk.hec.uri", "splunk.indexes"},
    {"Http", "HTTP", "http.api.url http.url", ""},
    {"Iceberg", "Iceberg", "iceberg.tables", ""},
    {"Snowflake", "Snowflake", "snowflake.database.name", "snowflake.schema.name"},
    {"DynamoDb", "DynamoDB", "dynamodb.table.includelist", ""},
    {"CloudWatch", "CloudWatch Logs", "aws.cloudwatch.log.group", ""},
    {"Kinesis", "Kinesis", "kinesis.stream", ""},
    {"Mirror", "Kafka", "source.cluster.alias", "source.cluster.bootstrap.servers"},
    {"FileStream", "File", "file", ""},
};

/// Of a URL, only the host and port are returned, because its other parts can hold credentials.
QString firstSetting(const api::ConnectorStatus& connector, const char* keys) {
    for (const QString& key : qt(keys).split(u' ', Qt::SkipEmptyParts)) {
        const auto found = connector.config.find(key.toStdString());
        if (found == connector.config.end() || found->second == api::masked_secret) continue;
        const QString value = qt(found->second);
        if (!value.contains(u"://"_s)) return value.section(u'@', -1);
        return QUrl(u"//"_s + value.section(u"://"_s, 1).section(u',', 0, 0))
            .adjusted(QUrl::RemoveUserInfo)
            .authority();
    }
    return {};
}

/// A system is one node as a source and another as a sink, so that unrelated tables do not form a cycle.
FlowNode externalNode(bool isSource, const QString& caption, const QString& name,
                      const QString& status = {}) {
    FlowNode node{u"%1/%2/%3/%4"_s.arg(isSource ? u"source"_s : u"sink"_s, caption, name, status),
                  FlowKind::external, caption, name, status};
    if (caption == "S3"_L1) {
        node.page = u"s3"_s;
        node.path = QStringList{name};
    }
    return node;
}

std::optional<FlowNode> externalSystemOf(const api::ConnectorStatus& connector, bool isSource) {
    for (const ExternalSystem& system : external_systems) {
        if (!qt(connector.connector_class).contains(qt(system.classPart), Qt::CaseInsensitive)) continue;
        const QString title = qt(system.title), name = firstSetting(connector, system.nameKeys);
        if (!name.isEmpty())
            return externalNode(isSource, title, name, firstSetting(connector, system.statusKeys));
        return FlowNode{u"system/"_s + connectorNodeId(connector), FlowKind::external, title, title};
    }
    return std::nullopt;
}

FlowHealth flowHealthOf(api::ConnectorHealth health) {
    if (health == api::ConnectorHealth::failed || health == api::ConnectorHealth::worker_down)
        return FlowHealth::failed;
    return health == api::ConnectorHealth::stalled ? FlowHealth::warning : FlowHealth::ok;
}

/// Matches a whole name against any of the patterns. The limit stops catastrophic backtracking.
QRegularExpression anyOfPatterns(const QJsonValue& patterns) {
    const QString any = patterns.toVariant().toStringList().join(u'|');
    return QRegularExpression(u"(*LIMIT_MATCH=10000)"_s + QRegularExpression::anchoredPattern(any));
}

/// Applies the replicator's patterns and naming to the topics of its source or its target.
QStringList replicatedTopics(const QJsonObject& info, bool atSource, const QStringList& topics) {
    const QJsonValue how = info["topicReplication"_L1];
    const QRegularExpression include = anyOfPatterns(how["topicsToReplicate"_L1]),
                             exclude = anyOfPatterns(how["topicsToExclude"_L1]);
    if (!include.isValid() || !exclude.isValid()) return {};
    const bool prefixed = !atSource && how["topicNameConfiguration"_L1]["type"_L1] != "IDENTICAL"_L1;
    const QString prefix = prefixed ? info["sourceKafkaClusterAlias"_L1].toString() + u'.' : QString();
    const QString fromTarget = info["targetKafkaClusterAlias"_L1].toString() + u'.';
    QStringList replicated;
    for (const QString& topic : topics) {
        const QString original = topic.mid(prefix.size());
        if (topic.startsWith(prefix) && !original.startsWith(fromTarget) &&
            include.match(original).hasMatch() && !exclude.match(original).hasMatch())
            replicated << topic;
    }
    return replicated;
}

QString flowExcerpt(const std::string& text) {
    const QString line = qt(text).simplified(), start = printableName(line);
    return start.size() < line.size() ? start + u'…' : start;
}

} // namespace

QString lagFact(std::optional<qint64> lag) {
    if (!lag) return {};
    return DataFlow::tr("lag %1").arg(*lag < 100'000 ? format::number(*lag)
                                                     : format::shortNumber(static_cast<double>(*lag)));
}

QString connectorNodeId(const api::ConnectorStatus& connector) {
    return u"connector/%1/%2"_s.arg(qt(connector.ref.name), qt(connector.ref.group));
}

FlowStage connectorStage(const api::ConnectorStatus& connector) {
    const bool isSource = connector.type == api::ConnectorType::source;
    const QString name = qt(connector.ref.name);
    FlowStage stage;
    stage.node = {
        .id = connectorNodeId(connector),
        .kind = FlowKind::connector,
        .caption = isSource ? DataFlow::tr("Source connector") : DataFlow::tr("Sink connector"),
        .name = name,
        .status = joinFacts(
            {displayName(connector.health),
             connector.lag ? lagFact(connector.lag)
                           : DataFlow::tr("%n task(s)", nullptr, static_cast<int>(connector.tasks.size()))}),
        .health = flowHealthOf(connector.health),
        .problem = connector.failure ? qt(connector.failure->cause) : QString(),
        .page = u"connectors"_s,
        .path = {u"connectors"_s, name, qt(connector.ref.group)}};
    if (connector.type == api::ConnectorType::unknown) stage.node.caption = DataFlow::tr("Connector");
    for (const std::string& topic : connector.topics) (isSource ? stage.writes : stage.reads) << qt(topic);
    (isSource ? stage.source : stage.sink) = externalSystemOf(connector, isSource);
    stage.deadLetterTopic = qt(connector.dead_letter_topic);
    stage.recordsRate = connector.records_rate;
    stage.groups << qt(connector.consumer_group);
    // The default client IDs are from KIP-411.
    stage.clientIds << u"connector-producer-"_s + name << u"connector-consumer-"_s + name
                    << u"connector-dlq-producer-"_s + name
                    << settingOf(connector.config, "producer.override.client.id")
                    << settingOf(connector.config, "consumer.override.client.id");
    if (const QString prefix = firstSetting(connector, "topic.prefix database.server.name");
        !prefix.isEmpty()) {
        stage.clientIds << prefix + u"-schemahistory"_s; // Debezium's own clients.
        stage.groups << stage.clientIds.last();
    }
    return stage;
}

FlowStage pipelineStage(const Pipeline& pipeline, qint64 nowMs) {
    FlowStage stage;
    stage.node = {.id = u"pipeline/"_s + pipeline.arn,
                  .kind = FlowKind::pipeline,
                  .caption = pipeline.isMapping() ? u"Lambda"_s : u"Firehose"_s,
                  .name = pipeline.name(),
                  .status = joinFacts({pipeline.problem.isEmpty() ? pipeline.state : DataFlow::tr("Failing"),
                                       lagFact(pipeline.lag)}),
                  .health = pipeline.problem.isEmpty() ? FlowHealth::ok : FlowHealth::failed,
                  .problem = (pipeline.problem + u' ' + pipeline.fix).trimmed(),
                  .page = u"pipelines"_s,
                  .path = {pipeline.arn}};
    // A self-managed source may be another cluster. If it is this one, its traffic shows that.
    if (pipeline.readsMskCluster()) stage.reads = pipeline.topics;
    stage.groups << pipeline.group;
    stage.clientIds << (pipeline.isMapping() ? u"lambda-"_s + pipeline.id : pipeline.group);
    if (pipeline.isMapping()) return stage;
    stage.sink = externalNode(false, u"S3"_s, s3PathOf(pipeline).first());
    if (pipeline.problem.isEmpty() && pipeline.nextFlushMs >= nowMs + 1000)
        stage.node.status =
            DataFlow::tr("flush in %1").arg(format::durationMs((pipeline.nextFlushMs - nowMs) / 1000 * 1000));
    return stage;
}

std::optional<FlowStage> replicatorStage(const QJsonObject& description, std::optional<qint64> lag,
                                         const QString& clusterArn, const QStringList& topics) {
    const QString source = replicatorClusterArn(description, u"source"_s),
                  target = replicatorClusterArn(description, u"target"_s);
    if (source != clusterArn && target != clusterArn) return std::nullopt;
    const bool atSource = source == clusterArn;
    const QString state = description["replicatorState"_L1].toString();
    FlowStage stage;
    stage.node = {.id = u"replicator/"_s + description["replicatorArn"_L1].toString(),
                  .kind = FlowKind::pipeline,
                  .caption = u"MSK Replicator"_s,
                  .name = description["replicatorName"_L1].toString(),
                  .status = joinFacts({state, lagFact(lag)}),
                  .problem = description["stateInfo"_L1]["message"_L1].toString(),
                  .page = u"replicators"_s};
    if (!stage.node.problem.isEmpty()) stage.node.health = FlowHealth::warning;
    if (state == "FAILED"_L1) stage.node.health = FlowHealth::failed;
    (atSource ? stage.reads : stage.writes) =
        replicatedTopics(replicationInfoOf(description), atSource, topics);
    (atSource ? stage.sink : stage.source) =
        externalNode(!atSource, DataFlow::tr("Cluster"), (atSource ? target : source).section(u'/', 1, 1));
    stage.usesSessionClient = true;
    return stage;
}

FlowStage sqlQueryStage(const api::SqlQuery& query, const FlowGroup& group) {
    const QString id = qt(query.id), lag = lagFact(group.lag());
    const bool fallsBehind = query.state == "RUNNING" && group.isLagRising;
    FlowStage stage;
    stage.node = {.id = u"query/"_s + id,
                  .kind = FlowKind::query,
                  .caption = query.persistent ? DataFlow::tr("SQL query") : DataFlow::tr("SQL push query"),
                  .name = id,
                  .status = fallsBehind ? joinFacts({lag, DataFlow::tr("rising")})
                                        : joinFacts({qt(query.state), lag}),
                  .problem = flowExcerpt(query.error),
                  .page = u"sql"_s,
                  .path = {u"query"_s, id},
                  .statement = flowExcerpt(query.statement)};
    if (fallsBehind || query.state == "UNRESPONSIVE" || !query.error.empty())
        stage.node.health = FlowHealth::warning;
    if (query.state == "ERROR") stage.node.health = FlowHealth::failed;
    for (const std::string& topic : query.source_topics) stage.reads << qt(topic);
    for (const std::string& topic : query.sink_topics) stage.writes << qt(topic);
    stage.applicationId = qt(query.group);
    stage.groups << stage.applicationId;
    return stage;
}

} // namespace ui
