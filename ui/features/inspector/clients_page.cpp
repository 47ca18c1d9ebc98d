#include "ui/features/inspector/clients_page.h"

#include "analysis/text/application_text.h"
#include "ui/core/bridge/health.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/models/event_text.h"
#include "ui/core/models/problem_text.h"
#include "ui/core/models/translated.h"
#include "ui/core/style/state_labels.h"
#include "ui/features/topics/create_topic_dialog.h"

#include <QDateTime>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

enum class ClientColumn {
    client,
    health,
    findings,
    library,
    requestsPerSecond,
    writes,
    reads,
    throttled,
    brokers,
    az,
    listener,
    principal
};

QString findingAdviceText(const api::ClientFinding& it) {
    using enum api::ClientFinding::Kind;
    const QString amount = format::number(it.amount), subject = qt(it.subject);

    switch (it.kind) {
    case no_acks_all:
        return ClientsPage::tr(
                   "Produces with acks=%1, so records are lost if the leader fails. Set acks=all.")
            .arg(amount);
    case one_bootstrap_address:
        return ClientsPage::tr(
                   "Bootstrapped %1 time(s) in a row from broker %2. If that is its only bootstrap server, "
                   "it cannot start while that broker is down. List one in each AZ.",
                   nullptr, format::plural(it.amount))
            .arg(amount, subject);
    case old_protocol:
        return ClientsPage::tr("Uses %1 version %2, which predates Kafka 2.1. Update the client library.")
            .arg(subject, amount);
    case tiny_batches:
        return ClientsPage::
            tr("Sends many batches of only %1. Raise linger.ms for fewer requests and better compression.")
                .arg(format::bytes(it.amount));
    case rebalance_storm:
        return ClientsPage::tr("Group %1 rebalanced %2 time(s) in a minute. See Consumer groups for the "
                               "cause, and check max.poll.interval.ms and group.instance.id.",
                               nullptr, format::plural(it.amount))
            .arg(subject, amount);
    case auto_commit_with_lag:
        break;
    }
    return ClientsPage::tr("Commits every 5 s while group %1 lags by %2 record(s). With enable.auto.commit, "
                           "a crash can duplicate or skip records. Commit offsets after processing.",
                           nullptr, format::plural(it.amount))
        .arg(subject, amount);
}

/// A connection to a broker that is cut off stays open, but its requests time out.
LineCell connectedBrokersCell(const api::Client& client, const api::Reach& reach) {
    if (client.brokers.empty()) return {ClientsPage::tr("offline"), {}, format::absoluteTime(client.seen_ms)};

    std::vector<std::int32_t> reachable, unreachable;
    for (const std::int32_t id : client.brokers)
        (reach.is_reachable(id) ? reachable : unreachable).push_back(id);

    if (unreachable.empty())
        return {brokerList(reachable), {}, ClientsPage::tr("Connections: %1").arg(client.connections)};
    return {
        reachable.empty() ? ClientsPage::tr("none") : brokerList(reachable),
        {},
        ClientsPage::tr("Unreachable brokers: %1. Requests to them time out.").arg(brokerList(unreachable)),
        true};
}

Line clientLine(const api::Client& it, const api::Reach& reach) {
    const QString none(format::none);
    const auto findings = static_cast<int>(it.findings.size());
    const ClientHealthText text = textOf(it.health);
    const int rank = static_cast<int>(api::ClientState::failing) - static_cast<int>(it.health.state);
    LineCell health = pillCell(text.label, stateColors(it.health.state), text.cause);
    health.order = rank;

    Line line(RowKey::of(it.name));
    line[ClientColumn::client] = {translated(api::client_title(it.name)),
                                  QString::number(rank) + translated(api::client_title(it.name)),
                                  qt(it.name.id).left(500)};
    line[ClientColumn::health] = health;
    line[ClientColumn::findings] = {findings > 0 ? QString::number(findings) : none, findings};
    line[ClientColumn::library] = {it.name.software.empty() ? none
                                                            : qt(it.name.software + ' ' + it.name.version)};
    line[ClientColumn::requestsPerSecond] = {format::number(qRound64(it.request_rate)), it.request_rate};
    line[ClientColumn::writes] = {format::byteRate(it.bytes_in_rate), it.bytes_in_rate};
    line[ClientColumn::reads] = {format::byteRate(it.bytes_out_rate), it.bytes_out_rate};
    line[ClientColumn::throttled] = {it.throttle_ms > 0 ? format::durationMs(it.throttle_ms) : none,
                                     it.throttle_ms};
    line[ClientColumn::brokers] = connectedBrokersCell(it, reach);
    line[ClientColumn::az] = {it.rack.empty() ? none : qt(it.rack), {}, u"client.rack"_s};
    line[ClientColumn::listener] = {qt(it.name.listener)};
    line[ClientColumn::principal] = {qt(it.name.principal)};
    return line;
}

} // namespace

ClientsPage::ClientsPage(ClusterContext& cluster, QWidget* parent) : Page(parent), cluster_(cluster) {
    QVBoxLayout* column = beginPage(this, {}, {});
    column->addLayout(filterBar(filter_ = new FilterEdit(tr("Filter clients"), this), {}, {}));

    column->addWidget(list_ = new TableCard(u"clients"_s, tr("Clients"),
                                            {{ClientColumn::client, tr("Client")},
                                             {ClientColumn::health, tr("Health")},
                                             {ClientColumn::findings, tr("Findings"), true},
                                             {ClientColumn::library, tr("Library")},
                                             {ClientColumn::requestsPerSecond, tr("Requests/s"), true},
                                             {ClientColumn::writes, tr("Writes"), true},
                                             {ClientColumn::reads, tr("Reads"), true},
                                             {ClientColumn::throttled, tr("Throttled"), true},
                                             {ClientColumn::brokers, tr("Brokers")},
                                             {ClientColumn::az, tr("AZ")},
                                             {ClientColumn::listener, tr("Listener")},
                                             {ClientColumn::principal, tr("Principal")}},
                                            this),
                      1);
    list_->setFilter(filter_);

    column->addWidget(detail_ = new DetailPane(this));
    const auto capture = [this] { cluster_.go(u"wire"_s, {u"client"_s, qt(selected_.name.id)}); };
    deniedButton_ = makeButton(tr("Show denied requests"), "showDenied", this,
                               [this] { cluster_.go(u"denied"_s, {qt(selected_.name.id)}); });
    groupButton_ = makeButton(tr("Show group"), "showGroup", this,
                              [this] { cluster_.go(u"group"_s, {qt(selected_.health.group)}); });
    createButton_ = makeButton(tr("Create topic…"), "createMissingTopic", this,
                               [this] { promptCreateTopic(cluster_, qt(selected_.health.topic), window()); });
    detail_->addActions({createButton_, deniedButton_, groupButton_,
                         makeButton(tr("Capture requests"), "inspectClient", this, capture)});

    detail_->body()->addWidget(cause_ = makeNote({}, detail_, style::Text::strong, style::Tone::normal));
    detail_->body()->addWidget(advice_ = makeNote({}, detail_));
    cause_->setObjectName(u"clientCause"_s);
    for (QLabel* label : {cause_, advice_}) label->setTextInteractionFlags(Qt::TextSelectableByMouse);

    const auto refreshIfVisible = [this] {
        if (isVisible()) refresh();
    };
    connect(&Health::of(cluster.bridge()), &Health::clientsChanged, this, refreshIfVisible);
    connect(&cluster.bridge(), &SessionBridge::clusterChanged, this, refreshIfVisible);
    connect(&InternalItems::instance(), &InternalItems::changed, this, refreshIfVisible);

    connect(list_, &TableCard::selectionChanged, this, &ClientsPage::showDetail);
    list_->onActivated([capture](const RowKey&) { capture(); });
}

void ClientsPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    refresh();
    Health::of(cluster_.bridge()).pollClients();
}

void ClientsPage::open(const QStringList& path) {
    if (path.isEmpty()) return;
    filter_->clear();
    refresh();
    for (const api::Client& client : Health::of(cluster_.bridge()).clients()) {
        if (clientPath(client.name).mid(0, path.size()) == path) {
            return list_->select(RowKey::of(client.name));
        }
    }
}

void ClientsPage::refresh() {
    clients_.clear();
    for (const api::Client& it : Health::of(cluster_.bridge()).clients()) {
        if (cluster_.isRunning() &&
            (it.health.state > api::ClientState::healthy || !isClientHidden(it.name.id)))
            clients_[RowKey::of(it.name)] = it;
    }

    std::vector<Line> lines;
    for (const auto& [key, it] : clients_) lines.push_back(clientLine(it, cluster_.bridge().reach()));
    list_->set(std::move(lines));
    list_->ensureSelection();

    if (!showUnavailable(list_->empty(), cluster_, u"client"_s, tr("No clients"),
                         consumeDisabledReason(cluster_))) {
        list_->empty().offer(u"client"_s, tr("No clients"),
                             tr("Clients are listed while connected and for five minutes afterwards."),
                             tr("Client configuration…"), [this] { cluster_.run(u"cluster.connect"_s); });
    }
    showDetail();
}

void ClientsPage::showDetail() {
    const auto found = clients_.find(list_->key());
    detail_->setVisible(found != clients_.end());
    if (found == clients_.end()) return;

    selected_ = found->second;
    const api::ClientHealth& health = selected_.health;
    const ClientHealthText text = textOf(health);
    const bool isUnhealthy = health.state > api::ClientState::healthy;

    detail_->setHeading(
        translated(api::client_title(selected_.name)),
        isUnhealthy
            ? tr("began %1").arg(format::relativeTime(health.since_ms, QDateTime::currentMSecsSinceEpoch()))
            : QString());
    detail_->setStatus(!isUnhealthy                                ? text.label
                       : health.has_exited                         ? tr("Exited")
                       : health.state == api::ClientState::failing ? tr("Failing")
                                                                   : tr("Degraded"),
                       stateColors(health.state));
    deniedButton_->setVisible(health.denial.has_value());
    createButton_->setVisible(health.misses_topic());
    groupButton_->setVisible(!health.group.empty());
    setOptionalText(cause_, isUnhealthy ? u"%1: %2"_s.arg(text.label, text.cause) : QString());

    QStringList advice;
    if (isUnhealthy) advice << text.remedy;
    for (const api::ClientFinding& finding : selected_.findings) advice << findingAdviceText(finding);
    advice_->setText(advice.isEmpty() ? tr("No errors, and no findings about its configuration.")
                                      : advice.join(u'\n'));
}

} // namespace ui
