#include "ui/applications/list/application_inspector.h"

#include "analysis/text/application_text.h"
#include "ui/applications/groups/group_page_text.h"
#include "ui/core/bridge/clock.h"
#include "ui/core/bridge/health.h"
#include "ui/core/data_flow/flow_stages.h"
#include "ui/core/models/event_text.h"
#include "ui/core/models/partition_text.h"
#include "ui/core/models/translated.h"
#include "ui/core/panes/extension_points.h"
#include "ui/core/style/format.h"
#include "ui/core/widgets/elided_label.h"
#include "ui/core/widgets/fact_list.h"

namespace ui {

using namespace Qt::StringLiterals;

namespace {

/// Where the group has stalled, or else where its lag is largest.
QString slowestPartitionText(SessionBridge& bridge, const api::Group& group) {
    const api::StalledGroup* stalled = Health::of(bridge).stalledGroup(group.id);
    std::int64_t largest = 0;
    QString text;

    for (const api::GroupOffset& place : group.offsets) {
        const std::int64_t lag = api::lag_of(bridge.rows(), place).value_or(0);
        const api::PartitionKey key{place.topic, place.partition};
        if (lag <= largest || (stalled && std::ranges::count(stalled->partitions, key) == 0)) continue;

        largest = lag;
        text = joinFacts({partitionName(key), lagFact(lag)});
    }
    return text;
}

FactList::Facts factsOfGroup(SessionBridge& bridge, const Application& application) {
    const api::Group& group = *application.group;
    const api::GroupProgress& progress = application.progress;
    const auto rateText = [](std::optional<double> rate) {
        return rate ? format::recordRate(*rate) : QString();
    };
    const QString lag = application.lag.records() ? totalLagText(application.lag) : QString(format::none);
    const bool causeHasLag = progress.lag > 0 && progress.state != api::GroupState::current;
    return {{ApplicationInspector::tr("Lag"), causeHasLag ? QString() : lag},
            {ApplicationInspector::tr("Read"), rateText(progress.read_rate)},
            {ApplicationInspector::tr("Written"), rateText(progress.write_rate)},
            {ApplicationInspector::tr("Slowest in"), slowestPartitionText(bridge, group)},
            {ApplicationInspector::tr("Members"),
             group.details_unknown ? QString() : format::number(std::ssize(group.members))},
            {ApplicationInspector::tr("Type"), qt(group.type)}};
}

FactList::Facts factsOfClient(const api::Client& client, const api::Reach& reach) {
    // A connection to a broker that is cut off stays open, but its requests time out.
    std::vector<std::int32_t> reachable, unreachable;
    for (const std::int32_t id : client.brokers)
        (reach.is_reachable(id) ? reachable : unreachable).push_back(id);

    const qint64 now = wallMs();
    const bool isConnected = !client.brokers.empty();
    const auto textIf = [](bool applies, const QString& text) { return applies ? text : QString(); };

    return {
        {ApplicationInspector::tr("Problem began"),
         textIf(clientStatus(client).isProblem(), format::relativeTime(client.health.since_ms, now))},
        {ApplicationInspector::tr("Last seen"),
         textIf(!isConnected, format::relativeTime(client.seen_ms, now))},

        {ApplicationInspector::tr("Library"), qt(client.name.software + ' ' + client.name.version).trimmed()},
        {ApplicationInspector::tr("Principal"), qt(client.name.principal)},
        {ApplicationInspector::tr("Listener"), qt(client.name.listener)},
        {ApplicationInspector::tr("AZ"), qt(client.rack)},

        {ApplicationInspector::tr("Broker IDs"), textIf(!reachable.empty(), brokerList(reachable))},
        {ApplicationInspector::tr("Unreachable IDs"), textIf(!unreachable.empty(), brokerList(unreachable))},
        {ApplicationInspector::tr("Connections"), textIf(isConnected, format::number(client.connections))},
        {ApplicationInspector::tr("Requests/s"),
         textIf(isConnected, format::number(qRound64(client.request_rate)))},
        {ApplicationInspector::tr("Throttle time"),
         textIf(client.throttle_ms > 0, format::durationMs(client.throttle_ms))}};
}

FactList::Facts factsOfEdge(const QString& direction, const FlowNode& neighbor, const FlowEdge& edge) {
    QStringList rates;
    if (edge.recordsRate) rates << format::recordRate(*edge.recordsRate);
    if (edge.bytesRate) rates << format::byteRate(*edge.bytesRate);

    FactList::Facts facts{{direction, neighbor.name}};
    facts.emplaceBack(QString(), joinFacts(rates));
    facts.emplaceBack(QString(), lagFact(edge.lag, edge.isLagPartial));
    if (edge.errors > 0)
        facts.emplaceBack(QString(), u"%1 × %2"_s.arg(format::number(edge.errors), edge.lastError));
    return facts;
}

FactList::Facts factsOfEdges(const FlowGraph& graph, const FlowNode& node) {
    FactList::Facts upstream, downstream;
    for (const auto& [key, edge] : graph.edges) {
        const auto& [from, to] = key;
        if (to == node.id) upstream += factsOfEdge(DataFlow::tr("Upstream"), *graph.find(from), edge);
        if (from == node.id) downstream += factsOfEdge(DataFlow::tr("Downstream"), *graph.find(to), edge);
    }
    return upstream + downstream;
}

ApplicationStatus statusOfFlowNode(const FlowNode& node) {
    if (node.health == FlowHealth::failed)
        return {ApplicationStatus::Level::failing, DataFlow::tr("Failed"), node.problem};
    if (node.health == FlowHealth::warning)
        return {ApplicationStatus::Level::degraded, DataFlow::tr("Warning"), node.problem};
    return {.cause = node.problem};
}

} // namespace

ApplicationInspector::ApplicationInspector(ClusterContext& cluster, QWidget* parent)
    : Inspector(parent), cluster_(cluster) {
    body()->addWidget(cause_ = makeNote("applicationCause", style::Tone::normal, this));
    body()->addWidget(remedy_ = makeNote({}, this));
    body()->addWidget(statement_ = makeNote({}, this, style::Text::mono));
    body()->addWidget(groupFacts_ = new FactList(this));
    body()->addWidget(edgeFacts_ = new FactList(this));

    body()->addWidget(clients_ = new Choice(tr("Client"), {}, this));
    body()->addWidget(advice_ = makeNote("clientAdvice", style::Tone::normal, this));
    body()->addWidget(clientFacts_ = new FactList(this));
    body()->addStretch();

    for (QLabel* label : {cause_, remedy_, statement_, advice_})
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    connect(clients_, &QComboBox::activated, this,
            [this] { emit clientChosen(clients_->currentData().toStringList()); });
    buildActions();
}

void ApplicationInspector::buildActions() {
    open_ = makeButton(tr("Open"), "openApplication", this, [this] { openSelected(); });
    createTopic_ = makeButton(tr("Create topic…"), "createMissingTopic", this, [this] {
        extensions::createTopic(cluster_, qt(client_->health.topic), window());
    });
    showDenied_ = makeButton(tr("Show denied requests"), "showDenied", this,
                             [this] { cluster_.go(u"denied"_s, {qt(client_->name.id)}); });
    capture_ = makeButton(tr("Capture requests"), "inspectClient", this, [this] { captureRequests(); });

    focus_ = makeButton(tr("Focus"), "focusNode", this, [this] { emit focusRequested(); });
    focus_->setToolTip(tr("Show only what is upstream and downstream of the selected node"));
    trace_ = makeButton(tr("Trace…"), "traceRecord", this, [this] { emit traceRequested(); });

    addActions({open_, createTopic_, showDenied_, capture_, focus_, trace_});
}

void ApplicationInspector::set(const Application* application, const QStringList& path, const FlowNode* node,
                               const FlowGraph& graph) {
    if (application)
        setHeading(application->name, application->kind);
    else
        setHeading(node->name, joinFacts({node->caption, node->status}));

    // A node also knows the errors of its whole time window.
    const bool nodeKnowsMore =
        !application || (node && !node->problem.isEmpty() && !application->status.isProblem());
    showStatus(nodeKnowsMore ? statusOfFlowNode(*node) : application->status);

    const bool isGroup = application && application->group;
    setOptionalText(statement_, node ? node->statement : QString());
    groupFacts_->set(isGroup ? factsOfGroup(cluster_.bridge(), *application) : FactList::Facts());
    edgeFacts_->set(node ? factsOfEdges(graph, *node) : FactList::Facts());
    showClient(application, path);

    destination_ = {};
    if (node && node->kind != FlowKind::client) destination_ = {cluster_.key(), node->page, node->path};
    if (isGroup) destination_ = {cluster_.key(), u"group"_s, {qt(application->group->id)}};

    const bool isProducer = !isGroup && client_ && client_->producer;
    if (isProducer) destination_ = {cluster_.key(), u"producer"_s, applicationPath(client_->name)};
    open_->setText(isGroup ? tr("Open group") : isProducer ? tr("Open producer") : tr("Open"));
    open_->setVisible(!destination_.page.isEmpty());

    focus_->setVisible(node != nullptr);
    trace_->setVisible(node != nullptr);
    enableUnless(trace_, consumeDisabledReason(cluster_),
                 tr("Follow a record through the topics upstream and downstream of the selected node"));
}

void ApplicationInspector::showStatus(const ApplicationStatus& status) {
    setStatus(status.isProblem() ? status.label : QString(), status.colors());

    // The cause of a client's problem is a clause, which may begin with a name.
    const bool isClause = !status.cause.isEmpty() && status.cause.front().isLower();
    setOptionalText(cause_, isClause ? tr("Cause: %1").arg(status.cause) : status.cause);
    setOptionalText(remedy_, status.remedy);
}

void ApplicationInspector::showClient(const Application* application, const QStringList& path) {
    client_.reset();
    Choice::Items items;
    QStringList advice;

    if (application && !application->clients.empty()) {
        const api::Client* named = application->clientAt(path);
        client_ = named ? *named : application->clients.front();
        for (const api::Client& client : application->clients) {
            items.emplaceBack(tr("Client %1").arg(translated(api::client_title(client.name))),
                              applicationPath(client.name));
        }

        const ApplicationStatus status = clientStatus(*client_);
        if (status.isProblem() && status.cause != application->status.cause)
            advice << u"%1: %2 %3"_s.arg(status.label, status.cause, status.remedy);
    }

    if (application && application->progress.advice)
        advice << translated(api::advice_text(*application->progress.advice));
    else if (client_ && !client_->findings.empty())
        advice << translated(api::advice_text(client_->findings.front()));

    clients_->setItems(items);
    if (client_) clients_->choose(applicationPath(client_->name));
    clients_->setVisible(client_ && application->group);

    setOptionalText(advice_, advice.join(u"\n\n"_s));
    clientFacts_->set(client_ ? factsOfClient(*client_, cluster_.bridge().reach()) : FactList::Facts());

    createTopic_->setVisible(client_ && client_->health.misses_topic());
    showDenied_->setVisible(client_ && client_->health.denial);
    capture_->setVisible(client_.has_value());
}

void ApplicationInspector::openSelected() {
    if (destination_.page.isEmpty()) return captureRequests();
    cluster_.go(destination_.page, destination_.path);
}

void ApplicationInspector::captureRequests() {
    if (client_) cluster_.go(u"wire"_s, {u"client"_s, qt(client_->name.id)});
}

} // namespace ui
