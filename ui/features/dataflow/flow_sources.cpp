#include "ui/features/dataflow/flow_sources.h"

#include "api/rows/schema_registry_row.h"
#include "features/kafka_connect/api/connect_row.h"
#include "features/sql/api/sql_row.h"
#include "ui/core/bridge/group_lags.h"
#include "ui/core/models/data_status.h"
#include "ui/core/style/format.h"
#include "ui/features/msk/replicators_page.h"
#include "ui/features/pipelines/pipeline_monitor.h"
#include "ui/features/schemas/schema_text.h"

#include <QJsonArray>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

std::optional<api::Command> queryIf(bool condition, api::Command query) {
    return condition ? std::optional(std::move(query)) : std::nullopt;
}

/// Lag swings between commits, so the lows are compared: those of the last three periods of ten seconds.
bool isLagRising(const GroupLags::Line* line) {
    constexpr std::ptrdiff_t period = 10'000 / GroupLags::interval_ms;
    if (!line || std::ssize(*line) < 3 * period) return false;
    const auto low = [&](std::ptrdiff_t ago) {
        return std::ranges::min_element(line->end() - (ago + 1) * period, line->end() - ago * period, {},
                                        &LagPoint::lag)
            ->lag;
    };
    const qint64 oldestHigh =
        std::ranges::max_element(line->end() - 3 * period, line->end() - 2 * period, {}, &LagPoint::lag)->lag;
    return low(0) > low(1) && low(1) > low(2) && low(0) > oldestHigh;
}

} // namespace

template <class Response>
Poller* FlowSources::addPoller(QWidget& page, Response& latest, Poller::QueryFactory query) {
    auto* poller = new Poller(cluster_, page, query);
    connect(poller, &Poller::responseReceived, this, [this, &latest](const api::ResponseBody& body) {
        if (const auto* response = body.get_if<Response>()) latest = *response;
        emit changed();
    });
    connect(poller, &Poller::reset, this, [this, &latest] {
        latest = {};
        emit changed();
    });
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this,
            [poller, query, applies = query().has_value()]() mutable {
                if (const bool now = query().has_value(); std::exchange(applies, now) != now)
                    poller->restart();
            });
    return poller;
}

FlowSources::FlowSources(ClusterContext& cluster, QWidget& page) : QObject(&page), cluster_(cluster) {
    trafficPoller_ = addPoller(page, traffic_, [this] {
        return queryIf(!cluster_.isExternal(), api::DescribeTraffic{windowSeconds_});
    });
    // An external session already polls the offsets, within its request budget.
    groupPoller_ =
        addPoller(page, groups_, [this] { return queryIf(!cluster_.isExternal(), api::DescribeGroups{}); });
    connectorPoller_ = addPoller(page, connectors_, [this] {
        const api::ConnectRow& row = cluster_.bridge().cluster().features.get<api::ConnectRow>();
        return queryIf(row.state != api::ConnectRow::State::off || row.workers + row.connectors > 0,
                       api::ListConnectors{});
    });
    subjectPoller_ = addPoller(page, subjects_, [this] {
        return queryIf(!cluster_.bridge().cluster().features.get<api::SchemaRegistryRow>().url.empty(),
                       api::ListSubjects{});
    });
    subjectPoller_->setInterval(std::chrono::seconds(30));
    // While a server restarts, its queries stay in the graph, and their lag shows the outage.
    sqlPoller_ = addPoller(page, sqlCatalog_, [this] {
        using enum api::SqlRow::State;
        const api::SqlRow::State state = cluster_.bridge().cluster().features.get<api::SqlRow>().state;
        return queryIf(state == starting || state == running || state == failed, api::DescribeSqlCatalog{});
    });
    connect(trafficPoller_, &Poller::responseReceived, this, &FlowSources::pollReplicators);
    connect(&PipelineMonitor::of(cluster), &PipelineMonitor::changed, this, &FlowSources::changed);
}

void FlowSources::setWindow(int seconds) {
    windowSeconds_ = seconds;
    trafficPoller_->poll();
}

void FlowSources::pollReplicators() {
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

void FlowSources::describeReplicator(const QString& arn, const QString& name) {
    cluster_.account().call(u"kafka:DescribeReplicator"_s, {{u"replicatorArn"_s, arn}}, this,
                            [this, arn](const QJsonObject& description) {
                                if (replicators_.contains(arn)) replicators_[arn].description = description;
                            });
    readReplicatorLag(cluster_.account(), name, this, [this, arn](std::optional<qint64> lag) {
        if (replicators_.contains(arn)) replicators_[arn].lag = lag;
        emit changed();
    });
}

std::map<std::string, FlowGroup> FlowSources::groups() {
    SessionBridge& bridge = cluster_.bridge();
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    const bool knowsLag = isKnown(bridge.cluster(), api::DataKind::offsets);
    GroupLags& lags = GroupLags::of(bridge);
    lags.update(now);
    commitRates_.expire(now - windowSeconds_ * qint64{1000});
    std::map<std::string, FlowGroup> all;
    const auto add = [&](const std::string& id, int members, const std::vector<api::GroupOffset>& offsets) {
        FlowGroup& group = all[id] = {.members = members, .isLagRising = isLagRising(lags.find(id))};
        for (const api::GroupOffset& place : offsets) {
            std::optional<qint64>& sum = group.topics[place.topic].lag;
            if (const auto lag = GroupLags::lag(bridge, place); lag && knowsLag) sum = sum.value_or(0) + *lag;
        }
        for (const auto& [topic, rate] : commitRates_.sample(id, offsets, now))
            group.topics[topic].commitRate = rate;
    };
    for (const auto& [key, row] : bridge.groups()) add(key.id, row.members, row.offsets);
    for (const api::Group& described : groups_.groups) {
        if (!all.contains(described.id))
            add(described.id, static_cast<int>(described.members.size()), described.offsets);
        FlowGroup& group = all[described.id];
        group.isShareGroup = described.type == "share";
        for (const api::GroupMember& member : described.members) {
            group.clientIds.insert(member.client_id);
            for (const auto& partition : member.partitions) group.topics.try_emplace(partition.topic);
        }
    }
    return all;
}

std::vector<FlowStage> FlowSources::stages(const std::map<std::string, FlowGroup>& groupsById) const {
    std::vector<FlowStage> all;
    for (const api::ConnectorStatus& it : connectors_.connectors) {
        FlowStage& stage = all.emplace_back(connectorStage(it));
        for (auto* system : {&stage.source, &stage.sink}) // The S3 page has only the local account's buckets.
            if (*system && cluster_.isExternal()) (*system)->page.clear();
    }
    for (api::SqlQuery query : sqlCatalog_.queries) {
        if (cluster_.bridge().cluster().features.get<api::SqlRow>().state != api::SqlRow::State::running)
            query.state = "UNRESPONSIVE";
        const auto group = groupsById.find(query.group);
        all.push_back(sqlQueryStage(query, group == groupsById.end() ? FlowGroup() : group->second));
    }
    const PipelineMonitor& monitor = PipelineMonitor::of(cluster_);
    for (const Pipeline& it : monitor.pipelines())
        if (!it.source.isEmpty()) all.push_back(pipelineStage(it, QDateTime::currentMSecsSinceEpoch()));
    if (replicators_.empty() || monitor.clusterArn().isEmpty()) return all;
    QStringList topics;
    for (const auto& [key, row] : cluster_.bridge().topics()) topics << qt(key.name);
    for (const auto& [arn, it] : replicators_)
        if (auto stage = replicatorStage(it.description, it.lag, monitor.clusterArn(), topics))
            all.push_back(std::move(*stage));
    return all;
}

FlowInputs FlowSources::inputs() {
    if (!cluster_.isRunning()) return {};
    FlowInputs all{.groups = groups()};
    all.stages = stages(all.groups);
    for (const auto& [key, row] : cluster_.bridge().topics()) all.topics.push_back(row);
    for (const api::SubjectSummary& it : subjects_.subjects)
        if (it.type && it.latest_version > 0)
            all.schemas[it.name] =
                u"%1 v%2"_s.arg(schemaTypeTitle(*it.type).section(u' ', 0, 0)).arg(it.latest_version);
    if (!cluster_.isExternal()) all.traffic = traffic_.traffic;
    return all;
}

QStringList FlowSources::limitations() const {
    QStringList all;
    if (cluster_.isExternal())
        all << DataFlow::tr("An external cluster does not report its producers, consumers without a group, "
                            "or request errors. Rates are estimated from offsets.")
            << dataUnavailableReason(cluster_.bridge().cluster(), api::DataKind::groups);
    if (traffic_.truncated)
        all << DataFlow::tr("Some clients are missing, because there were too many to count.");
    for (const Poller* poller : {trafficPoller_, groupPoller_, connectorPoller_, sqlPoller_})
        if (!poller->failure().isEmpty())
            all << DataFlow::tr("The graph may be out of date: %1").arg(poller->failure());
    all.removeAll(QString());
    all.removeDuplicates();
    return all;
}

const api::ConnectorStatus* FlowSources::connector(const QString& nodeId) const {
    const auto found = std::ranges::find(connectors_.connectors, nodeId, connectorNodeId);
    return found == connectors_.connectors.end() ? nullptr : &*found;
}

} // namespace ui
