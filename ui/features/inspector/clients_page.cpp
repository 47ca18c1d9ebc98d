#include "ui/features/inspector/clients_page.h"

#include "ui/core/models/event_text.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/format.h"
#include "ui/core/widgets/filter_bar.h"

#include <QDateTime>
#include <QLabel>
#include <QLineEdit>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

QString findingAdviceText(const api::ClientFinding& it) {
    using enum api::ClientFinding::Kind;
    const QString amount = format::number(it.amount), subject = qt(it.subject);
    switch (it.kind) {
    case no_acks_all:
        return ClientsPage::tr(
                   "Produces with acks=%1, so records are lost if the leader fails. Set acks=all.")
            .arg(amount);
    case one_bootstrap_address:
        return ClientsPage::tr("Bootstrapped %1 times in a row from broker %2. If that is its only bootstrap "
                               "server, it cannot start while that broker is down. List one in each AZ.")
            .arg(amount, subject);
    case old_protocol:
        return ClientsPage::tr("Uses %1 version %2, which predates Kafka 2.1. Update the client library.")
            .arg(subject, amount);
    case tiny_batches:
        return ClientsPage::
            tr("Sends many batches of only %1. Raise linger.ms for fewer requests and better compression.")
                .arg(format::bytes(it.amount));
    case rebalance_storm:
        return ClientsPage::tr("Group %1 rebalanced %2 times in a minute. See Consumer groups for the cause, "
                               "and check max.poll.interval.ms and group.instance.id.")
            .arg(subject, amount);
    case auto_commit_with_lag:
        break;
    }
    return ClientsPage::tr("Commits every 5 s while group %1 lags by %2 records. With enable.auto.commit, a "
                           "crash can duplicate or skip records. Commit offsets after processing.")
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

QString idOf(const api::Client& client) {
    return client.name.id.empty() ? ClientsPage::tr("(no client.id)") : qt(client.name.id);
}

} // namespace

ClientsPage::ClientsPage(ClusterContext& cluster, QWidget* parent) : Page(parent), cluster_(cluster) {
    filter_ = new FilterEdit(tr("Filter clients"), this);
    inspectButton_ = makeButton(tr("Capture requests"), "inspectClient", this, [this] {
        if (clients_.contains(list_->key()))
            cluster_.go(u"wire"_s, {u"client"_s, qt(clients_.at(list_->key()).name.id)});
    });
    QVBoxLayout* column = beginPage(this, tr("Clients"), {filter_}, {inspectButton_});
    column->addWidget(list_ = new TableCard(u"clients"_s, tr("Clients"),
                                            {{tr("Client")},
                                             {tr("Findings"), true},
                                             {tr("Library")},
                                             {tr("Requests/s"), true},
                                             {tr("Writes"), true},
                                             {tr("Reads"), true},
                                             {tr("Throttled"), true},
                                             {tr("Brokers")},
                                             {tr("AZ")},
                                             {tr("Listener")},
                                             {tr("Principal")}},
                                            this),
                      1);
    column->addWidget(findings_ = new Card(tr("Findings"), this));
    findings_->body()->addWidget(adviceLabel_ = new QLabel(findings_));
    adviceLabel_->setWordWrap(true);
    adviceLabel_->setTextFormat(Qt::RichText);
    adviceLabel_->setTextInteractionFlags(Qt::TextSelectableByMouse);

    auto* poller = new Poller(cluster, *this, [] { return api::DescribeClients{}; });
    connect(poller, &Poller::responseReceived, this, [this](const api::ResponseBody& response) {
        clients_.clear();
        if (const auto* result = response.get_if<api::ClientsResponse>())
            for (const api::Client& it : result->clients)
                clients_[qt(it.name.id + '\n' + it.name.software + it.name.version + it.name.listener +
                            it.name.principal)] = it;
        refresh();
    });
    connect(poller, &Poller::reset, this, [this] {
        clients_.clear();
        refresh();
    });
    connect(filter_, &QLineEdit::textChanged, list_, &TableCard::filter);
    connect(list_, &TableCard::selectionChanged, this, &ClientsPage::showAdvice);
    connect(&list_->table(), &DataTable::rowActivated, inspectButton_, &QPushButton::click);
    connect(&list_->empty(), &EmptyState::triggered, this, [this] { cluster_.run(u"cluster.connect"_s); });
    refresh();
}

void ClientsPage::refresh() {
    const QString none(format::none);
    std::vector<Line> lines;
    for (const auto& [key, it] : clients_) {
        const auto findings = static_cast<int>(it.findings.size());
        const LineCell where = connectedBrokersCell(it, cluster_.bridge().reach());
        lines.push_back({key,
                         {{idOf(it)},
                          {findings > 0 ? QString::number(findings) : none, findings, {}, findings > 0},
                          {it.name.software.empty() ? none : qt(it.name.software + ' ' + it.name.version)},
                          {format::number(qRound64(it.request_rate)), it.request_rate},
                          {format::byteRate(it.bytes_in_rate), it.bytes_in_rate},
                          {format::byteRate(it.bytes_out_rate), it.bytes_out_rate},
                          {it.throttle_ms > 0 ? format::durationMs(it.throttle_ms) : none,
                           it.throttle_ms,
                           {},
                           it.throttle_ms > 0},
                          where,
                          {it.rack.empty() ? none : qt(it.rack), {}, u"client.rack"_s},
                          {qt(it.name.listener)},
                          {qt(it.name.principal)}}});
    }
    list_->set(std::move(lines));
    if (!clients_.empty())
        list_->empty().set(u"search"_s, tr("No client matches"), {}, {});
    else if (cluster_.isRunning())
        list_->empty().set(u"plug"_s, tr("No clients"),
                           tr("Clients are listed while connected and for five minutes afterwards."),
                           tr("Client configuration…"));
    else
        list_->empty().set(u"plug"_s, tr("No clients"), consumeDisabledReason(cluster_), {});
    showAdvice();
}

void ClientsPage::showAdvice() {
    const QString chosen = list_->key();
    enableUnless(inspectButton_, chosen.isEmpty() ? tr("Select a client first.") : QString());
    QStringList all;
    for (const auto& [key, client] : clients_)
        for (const api::ClientFinding& finding : client.findings)
            if (chosen.isEmpty() || key == chosen)
                all << u"<b>%1</b>: %2"_s.arg(idOf(client).left(60).toHtmlEscaped(),
                                              findingAdviceText(finding).toHtmlEscaped());
    constexpr int maxFindings = 6;
    findings_->setVisible(!clients_.empty());
    findings_->setSubtitle(all.size() > maxFindings ? tr("select a client to see the others") : QString());
    adviceLabel_->setText(all.isEmpty() ? tr("No findings.") : all.mid(0, maxFindings).join(u"<br>"_s));
}

} // namespace ui
