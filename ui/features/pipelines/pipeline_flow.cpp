#include "ui/features/pipelines/pipeline_flow.h"

#include "ui/core/style/format.h"
#include "ui/features/msk/replicator_dialog.h"
#include "ui/features/msk/replicators_page.h"
#include "ui/features/pipelines/pipeline_monitor.h"

#include <QJsonArray>
#include <QRegularExpression>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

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

class PipelineFlow final : public FlowContributor {
public:
    explicit PipelineFlow(FlowSources& sources) : FlowContributor(sources) {
        connect(sources.trafficPoller(), &Poller::responseReceived, this, [this] { pollReplicators(); });
        connect(&PipelineMonitor::of(cluster_), &PipelineMonitor::changed, &sources, &FlowSources::changed);
    }

    void addTo(FlowInputs& inputs) const override {
        const PipelineMonitor& monitor = PipelineMonitor::of(cluster_);
        for (const Pipeline& it : monitor.pipelines())
            if (!it.source.isEmpty())
                inputs.stages.push_back(pipelineStage(it, QDateTime::currentMSecsSinceEpoch()));
        if (replicators_.empty() || monitor.clusterArn().isEmpty()) return;
        QStringList topics;
        for (const auto& [key, row] : cluster_.bridge().topics()) topics << qt(key.name);
        for (const auto& [arn, it] : replicators_)
            if (auto stage = replicatorStage(it.description, it.lag, monitor.clusterArn(), topics))
                inputs.stages.push_back(std::move(*stage));
    }

private:
    struct Replicator {
        QJsonObject description;
        std::optional<qint64> lag;
    };

    void pollReplicators() {
        if (!cluster_.account().isOpen()) return;
        cluster_.account().call(u"kafka:ListReplicators"_s, {{u"maxResults"_s, 100}}, this,
                                [this](const QJsonObject& response) {
                                    auto before = std::exchange(replicators_, {});
                                    for (const QJsonValue it : response["replicators"_L1].toArray()) {
                                        const QString arn = it["replicatorArn"_L1].toString();
                                        replicators_[arn] = before[arn];
                                        describeReplicator(arn, it["replicatorName"_L1].toString());
                                    }
                                });
    }

    void describeReplicator(const QString& arn, const QString& name) {
        cluster_.account().call(u"kafka:DescribeReplicator"_s, {{u"replicatorArn"_s, arn}}, this,
                                [this, arn](const QJsonObject& description) {
                                    if (replicators_.contains(arn))
                                        replicators_[arn].description = description;
                                });
        readReplicatorLag(cluster_.account(), name, this, [this, arn](std::optional<qint64> lag) {
            if (replicators_.contains(arn)) replicators_[arn].lag = lag;
            emit sources_.changed();
        });
    }

    std::map<QString, Replicator> replicators_; ///< By ARN.
};

} // namespace

FlowContributor* makePipelineFlow(FlowSources& sources) {
    return new PipelineFlow(sources);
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

} // namespace ui
