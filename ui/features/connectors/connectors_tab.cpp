#include "ui/features/connectors/connectors_tab.h"

#include "features/kafka_connect/api/connect_row.h"
#include "ui/features/connectors/connector_editor.h"
#include "ui/features/connectors/connector_requests.h"
#include "ui/features/connectors/connector_text.h"
#include "ui/features/migration/dialog_parts.h"

#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

enum class ConnectorColumn { name, health, type, topics, tasks, rate, lag };

Line connectorRow(const api::ConnectorStatus& it) {
    const qint64 running =
        std::ranges::count(it.tasks, api::ConnectorHealth::running, &api::ConnectorTask::health);
    const QString topics = toStringList(it.topics).join(u", "_s);

    Line line(RowKey::of(it.ref));
    line[ConnectorColumn::name] = {qt(it.ref.name), {}, qt(it.arn)};
    line[ConnectorColumn::health] = pillCell(displayName(it.health), stateColors(it.health),
                                             it.failure ? qt(it.failure->cause) : QString());
    line[ConnectorColumn::type] = {displayName(it.type), {}, qt(it.connector_class)};
    line[ConnectorColumn::topics] = {topics, {}, topics};
    line[ConnectorColumn::tasks] = {u"%1/%2"_s.arg(running).arg(it.tasks.size()), running};
    line[ConnectorColumn::rate] = {it.records_rate ? format::recordRate(*it.records_rate)
                                                   : QString(format::none),
                                   it.records_rate.value_or(-1)};
    line[ConnectorColumn::lag] = countCell(it.lag);
    return line;
}

} // namespace

ConnectorsTab::ConnectorsTab(ClusterContext& cluster, FeatureSwitch& featureSwitch, QWidget* parent)
    : QWidget(parent), cluster_(cluster), switch_(featureSwitch),
      row_(cluster.bridge().cluster().features.get<api::ConnectRow>()) {
    QVBoxLayout* column = beginTab(this);

    auto* card = new Card(this);
    card->body()->addWidget(empty_ = new EmptyState(card));
    empty_->setObjectName(u"connectState"_s);
    column->addWidget(card, 1);

    column->addWidget(content_ = new QWidget(this), 1);
    filter_ = new FilterEdit(tr("Filter connectors"), this);
    table_ = new TableCard(u"connectorList"_s, tr("Connectors"),
                           {{ConnectorColumn::name, tr("Name")},
                            {ConnectorColumn::health, tr("Health")},
                            {ConnectorColumn::type, tr("Type")},
                            {ConnectorColumn::topics, tr("Topics")},
                            {ConnectorColumn::tasks, tr("Tasks"), true},
                            {ConnectorColumn::rate, tr("Rate"), true},
                            {ConnectorColumn::lag, tr("Lag"), true}},
                           this);
    table_->setFilter(filter_);
    detail_ = new ConnectorDetail(cluster, this);

    QVBoxLayout* rows = beginColumn(content_);
    rows->addLayout(filterBar(filter_));
    rows->addWidget(makeSplitter(Qt::Vertical, table_, 1, detail_, 2), 1);
    column->addWidget(problem_ = new Banner(this));

    poller_ = new Poller(cluster, *this, [this]() -> std::optional<api::Command> {
        if (!hasConnect(cluster_)) return std::nullopt;
        return api::ListConnectors{};
    });
    poller_->pollWhileStopped(); // This omits the warning about brokers that do not respond.
    connect(poller_, &Poller::responseReceived, this, [this](const api::ResponseBody& response) {
        if (const auto* listed = response.get_if<api::ConnectorsResponse>()) connectors_ = listed->connectors;
        showConnectors();
    });
    connect(poller_, &Poller::failed, this, &ConnectorsTab::showState);

    connect(detail_, &ConnectorDetail::changed, poller_, &Poller::poll);
    connect(filter_, &QLineEdit::textChanged, this, &ConnectorsTab::showConnectors);
    connect(table_, &TableCard::selectionChanged, this, &ConnectorsTab::showSelected);
    connect(&cluster.bridge(), &SessionBridge::clusterChanged, this, &ConnectorsTab::onClusterChanged);

    showState();
}

void ConnectorsTab::select(const api::ConnectorRef& connector) {
    filter_->clear();
    selected_ = connector;
    showConnectors();
    poller_->poll();
}

void ConnectorsTab::onClusterChanged() {
    const api::ConnectRow before =
        std::exchange(row_, cluster_.bridge().cluster().features.get<api::ConnectRow>());
    if (!hasConnect(cluster_)) connectors_.clear();
    if (before.state != row_.state)
        poller_->restart();
    else if (before.workers != row_.workers || before.connectors != row_.connectors ||
             before.failing_connectors != row_.failing_connectors)
        poller_->poll();

    if (isVisible()) showSelected();
    showState();
}

void ConnectorsTab::showConnectors() {
    std::vector<Line> lines;
    for (const api::ConnectorStatus& it : connectors_) lines.push_back(connectorRow(it));
    table_->set(std::move(lines));

    if (selected_.name.empty() && !connectors_.empty()) {
        const auto failing = std::ranges::find_if(connectors_, isFailing, &api::ConnectorStatus::health);
        selected_ = (failing == connectors_.end() ? connectors_.front() : *failing).ref;
    }
    if (table_->key() != RowKey::of(selected_)) table_->select(RowKey::of(selected_));
    table_->ensureSelection();
    shownKey_ = table_->key();

    showSelected();
    showState();
}

void ConnectorsTab::showSelected() {
    const RowKey key = table_->key();
    const auto found =
        std::ranges::find_if(connectors_, [&](const auto& it) { return RowKey::of(it.ref) == key; });
    if (found == connectors_.end()) return detail_->hide();

    detail_->setConnector(*found);
    detail_->show();

    if (std::exchange(shownKey_, key) == key) return;
    selected_ = found->ref;
    emit selectionChanged();
}

void ConnectorsTab::showState() {
    const bool hasRows = !connectors_.empty();
    content_->setVisible(hasRows);
    empty_->parentWidget()->setVisible(!hasRows);
    QString problem;
    if (hasRows || row_.state == api::ConnectRow::State::running) problem = qt(row_.problem);
    if (hasRows && problem.isEmpty()) problem = poller_->failure();
    problem_->setProblem(problem);
    if (!hasRows) showEmptyState();
}

void ConnectorsTab::showEmptyState() {
    using State = api::ConnectRow::State;
    const auto enable = [this] { emit switch_.requested(true); };
    const QString icon = row_.state == State::failed ? u"warning"_s : u"plug"_s;
    const bool local = !cluster_.isExternal();

    if (local && cluster_.layout().features.count(api::connect_workers_setting) == 0) {
        switch_.showOff(
            *empty_, icon, tr("Kafka Connect is off"),
            tr("Connectors move records between topics and databases, S3, search engines and other "
               "systems. Riparium runs them on Apache Kafka Connect workers, which need Java 17 or later."));
    } else if (!cluster_.isRunning()) {
        showUnavailable(*empty_, cluster_, icon, tr("No connectors to show"), notRunningReason(cluster_));
    } else if (!local && (row_.state == State::off || row_.state == State::failed)) {
        empty_->offer(icon, tr("No connectors to show"),
                      row_.state == State::off ? tr("Add Kafka Connect to this cluster's connection first.")
                                               : qt(row_.problem),
                      tr("Edit connection…"), [this] { cluster_.run(u"context.edit"_s); });
    } else if (row_.state == State::not_installed) {
        empty_->offer(
            icon, tr("Kafka Connect is not installed"),
            tr("Riparium downloads it once for all your clusters. You see its size and licence first."),
            tr("Install…"), enable);
    } else if (row_.state == State::failed) {
        empty_->offer(icon, tr("Kafka Connect cannot start"), qt(row_.problem), tr("Start Kafka Connect"),
                      enable);
    } else if (local && row_.state != State::running) {
        empty_->offer(icon, tr("Kafka Connect is starting…"),
                      row_.problem.empty() ? tr("The Workers tab shows the log.") : qt(row_.problem));
    } else if (!showPending(*empty_, *poller_, tr("Could not load the connectors"))) {
        empty_->offer(
            icon, tr("No connectors"),
            tr("A source connector writes to topics, and a sink connector reads from them. Each kind of "
               "system needs its plugin."),
            connectorCreateDisabledReason(cluster_).isEmpty() ? tr("Create connector…") : QString(),
            [this] { ConnectorEditor::start(cluster_, this); });
    }

    if (local && row_.state != State::failed)
        empty_->offerSecond(tr("Browse plugins"), [this] { cluster_.run(u"connector.plugins"_s); });
}

} // namespace ui
