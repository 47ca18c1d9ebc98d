#include "ui/features/brokers/brokers_page.h"

#include "analysis/log_dirs.h"
#include "ui/core/models/translated.h"
#include "ui/features/brokers/node_rows.h"
#include "ui/features/faults/fault_actions.h"
#include "ui/features/faults/operations.h"
#include "ui/features/planning/ongoing_moves.h"
#include "ui/features/planning/planning_actions.h"

#include <QClipboard>
#include <QGuiApplication>

namespace ui {

using namespace Qt::StringLiterals;

BrokersPage::BrokersPage(ClusterContext& cluster, QWidget* parent) : Page(parent), cluster_(cluster) {
    summaryLabel_ = makeSummary(this);
    addButton_ =
        makeButton(tr("Add brokers…"), "addBroker", this, [this] { promptAddBrokers(cluster_, window()); });
    filter_ = new FilterEdit(tr("Filter nodes"), this);
    copyButton_ = makeButton(tr("Copy address"), "copyAddress", this, [this] { copyAddress(); });
    actionsButton_ =
        new MenuButton(tr("Actions"), "nodeActions", this, [this](QMenu& menu) { fillNodeMenu(menu); });
    list_ = new TableCard(u"brokers"_s, tr("Brokers"), nodeColumns(), this);
    list_->setFilter(filter_);
    list_->empty().offer(u"cluster"_s, tr("No nodes to show"));
    QVBoxLayout* column =
        beginPage(this, {summaryLabel_}, {new OngoingMovesLink(cluster_, this), addButton_});
    column->addLayout(filterBar(filter_, {}, {copyButton_, actionsButton_}));
    column->addWidget(list_, 1);
    column->addWidget(logDirs_ = makeNote("logDirs", style::Tone::normal, this));
    setFocusProxy(&list_->table());
    addButton_->setVisible(!cluster_.isExternal());

    connectTable();
    for (const auto changed : {&SessionBridge::clusterChanged, &SessionBridge::azsChanged,
                               &SessionBridge::brokersChanged, &SessionBridge::controllersChanged}) {
        connect(&cluster_.bridge(), changed, this, [this] {
            if (isVisible()) refresh();
        });
    }
    refresh();
}

void BrokersPage::connectTable() {
    DataTable* table = &list_->table();
    connect(list_, &TableCard::selectionChanged, this, &BrokersPage::refreshButtons);
    connect(list_, &TableCard::selectionChanged, this, &BrokersPage::showLogDirs);
    connect(table, &DataTable::rowActivated, this, [this] {
        if (const auto node = selectedNode(); node && node->kind == api::NodeKind::broker)
            cluster_.go(u"partitions"_s, {u"broker"_s, QString::number(node->id)});
    });
    setContextMenu(table, [this](QMenu& menu) { fillNodeMenu(menu); });
    connect(table, &DataTable::deleteRequested, this, &BrokersPage::removeBroker);
}

void BrokersPage::open(const QStringList& path) {
    if (path.isEmpty()) return;
    filter_->clear();
    refresh();

    bool isNumber = false;
    const int id = path.front().toInt(&isNumber);
    list_->select(isNumber ? RowKey(id) : RowKey());
}

void BrokersPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    refresh();
}

void BrokersPage::refresh() {
    const SessionBridge& bridge = cluster_.bridge();
    list_->set(nodeLines(bridge.rows()));
    const auto online = std::ranges::count_if(
        bridge.brokers(), [&](const auto& entry) { return bridge.reach().online(entry.first.id); });
    summaryLabel_->setText(tr("%1 of %2 online").arg(online).arg(bridge.brokers().size()));
    refreshButtons();
    showLogDirs();
}

void BrokersPage::showLogDirs() {
    QStringList lines;
    if (const auto node = selectedNode(); node && node->kind == api::NodeKind::broker) {
        for (const api::LogDirRow& logDir : cluster_.bridge().brokers().at({node->id}).log_dirs)
            lines << translated(api::log_dir_text(logDir));
        if (!lines.isEmpty()) lines.prepend(tr("Log directories of broker %1").arg(node->id));
    }

    setOptionalText(logDirs_, lines.join(u'\n'));
}

void BrokersPage::refreshButtons() {
    const QString noNode = selectedNode() ? QString() : tr("Select a broker or a controller first.");
    enableUnless(addButton_, notRunningReason(cluster_));
    const QString noAddress = cluster_.isExternal() ? tr("The cluster does not report this node's address.")
                                                    : tr("Start the cluster first.");
    enableUnless(copyButton_, noNode.isEmpty() && selectedAddress().isEmpty() ? noAddress : noNode);
    enableUnless(actionsButton_, noNode,
                 cluster_.isExternal() ? tr("Partitions, configuration and draining (Menu key)")
                                       : tr("Configuration, storage, removal and faults (Menu key)"));
}

std::optional<api::NodeRef> BrokersPage::selectedNode() const {
    const std::optional<qint64> selected = list_->key().number();
    if (!selected) return std::nullopt;

    const auto id = static_cast<std::int32_t>(*selected);
    if (cluster_.bridge().brokers().contains({id})) return api::NodeRef{api::NodeKind::broker, id};
    if (cluster_.bridge().controllers().contains({id})) return api::NodeRef{api::NodeKind::controller, id};
    return std::nullopt;
}

QString BrokersPage::selectedAddress() const {
    const auto node = selectedNode();
    if (!node) return {};
    return qt(node->kind == api::NodeKind::broker ? cluster_.bridge().brokers().at({node->id}).address
                                                  : cluster_.bridge().controllers().at({node->id}).address);
}

void BrokersPage::copyAddress() {
    QGuiApplication::clipboard()->setText(selectedAddress());
}

void BrokersPage::fillNodeMenu(QMenu& menu) {
    const auto node = selectedNode();
    if (!node) return;
    menu.setObjectName(u"nodeMenu"_s);
    menu.addAction(tr("Copy address"), this, &BrokersPage::copyAddress)
        ->setEnabled(!selectedAddress().isEmpty());
    if (node->kind == api::NodeKind::broker) fillBrokerMenu(menu, cluster_, node->id, window());
    menu.addSeparator();
    fillMenu(menu, cluster_, nodeFaults(cluster_, *node), window());
}

void BrokersPage::removeBroker() {
    if (cluster_.isExternal()) return;
    const auto node = selectedNode();
    if (node && node->kind == api::NodeKind::broker)
        planChange(cluster_, api::change::Drain{.brokers = {node->id}, .then_remove = true}, window());
}

} // namespace ui
