#include "ui/features/brokers/brokers_page.h"

#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/filter_bar.h"
#include "ui/core/widgets/table_card.h"
#include "ui/features/brokers/node_rows.h"
#include "ui/features/faults/fault_actions.h"
#include "ui/features/faults/operations.h"
#include "ui/features/partitions/reassign_dialog.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QShortcut>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

/// The IDs, roles and rack names of an external cluster can be long.
void fitNodeColumns(DataTable& table, const std::vector<Line>& lines) {
    constexpr qsizetype max_characters = 26;
    for (const Line& line : lines)
        for (const int column : {0, 1, 2})
            table.fit(column, line.cells[static_cast<std::size_t>(column)].text.left(max_characters));
}

} // namespace

BrokersPage::BrokersPage(ClusterContext& cluster, QWidget* parent) : Page(parent), cluster_(cluster) {
    summaryLabel_ = new QLabel(this);
    style::styleLabel(summaryLabel_, style::Text::body, style::Tone::muted);
    addButton_ = makeButton(tr("Add a broker…"), "addBroker", this, [this] { showAddMenu(); });
    filter_ = makeFilterLine(tr("Filter (Ctrl+F)"), tr("Filter brokers and controllers"), this);
    copyButton_ = makeButton(tr("Copy address"), "copyAddress", this, [this] { copyAddress(); });
    actionsButton_ = makeButton(tr("Actions…"), "nodeActions", this, [this] {
        showNodeMenu(actionsButton_->mapToGlobal(actionsButton_->rect().bottomLeft()));
    });
    list_ = new TableCard(u"brokers"_s, tr("Brokers"), nodeColumns(),
                          {44, 120, 44, 108, -146, 70, 74, 76, 84, 84}, this);
    list_->empty().set(u"search"_s, tr("No matching nodes"), {}, tr("Clear the filter"));
    QVBoxLayout* column = beginPage(this, tr("Brokers"), {summaryLabel_}, {addButton_});
    column->addLayout(lineOf({filter_}, {copyButton_, actionsButton_}));
    column->addWidget(list_, 1);
    setFocusProxy(&list_->table());
    addButton_->setVisible(!cluster_.isExternal());

    connect(filter_, &QLineEdit::textChanged, list_, &TableCard::filter);
    connect(&list_->empty(), &EmptyState::triggered, filter_, &QLineEdit::clear);
    connectTable();
    for (const auto changed : {&SessionBridge::clusterChanged, &SessionBridge::azsChanged,
                               &SessionBridge::brokersChanged, &SessionBridge::controllersChanged})
        connect(&cluster_.bridge(), changed, this, [this] {
            if (isVisible()) refresh();
        });
    refresh();
}

void BrokersPage::connectTable() {
    DataTable* table = &list_->table();
    connect(list_, &TableCard::selectionChanged, this, &BrokersPage::refreshButtons);
    connect(table, &DataTable::rowActivated, this, [this] {
        if (const auto node = selectedNode(); node && node->kind == api::NodeKind::broker)
            cluster_.go(u"partitions"_s, {u"broker"_s, QString::number(node->id)});
    });
    table->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(table, &QWidget::customContextMenuRequested, this,
            [this, table](const QPoint& at) { showNodeMenu(table->viewport()->mapToGlobal(at)); });
    auto* remove = new QShortcut(QKeySequence::Delete, table);
    remove->setContext(Qt::WidgetShortcut);
    connect(remove, &QShortcut::activated, this, &BrokersPage::removeBroker);
}

void BrokersPage::open(const QStringList& path) {
    if (path.isEmpty()) return;
    filter_->clear();
    refresh();
    list_->select(path.front());
}

bool BrokersPage::find() {
    filter_->setFocus(Qt::ShortcutFocusReason);
    filter_->selectAll();
    return true;
}

void BrokersPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    refresh();
}

void BrokersPage::refresh() {
    const SessionBridge& bridge = cluster_.bridge();
    std::vector<Line> lines = nodeLines(bridge.rows());
    if (cluster_.isExternal() && std::ssize(lines) > list_->table().model()->rowCount())
        fitNodeColumns(list_->table(), lines);
    list_->set(std::move(lines));
    const auto online = std::ranges::count_if(
        bridge.brokers(), [&](const auto& entry) { return bridge.reach().online(entry.first.id); });
    summaryLabel_->setText(tr("%1 of %2 online").arg(online).arg(bridge.brokers().size()));
    refreshButtons();
}

void BrokersPage::refreshButtons() {
    const QString noNode = selectedNode() ? QString() : tr("Select a broker or a controller first.");
    enableUnless(addButton_, faultsDisabledReason(cluster_), tr("Add a broker to an AZ"));
    const QString noAddress = cluster_.isExternal() ? tr("The cluster does not report this node's address.")
                                                    : tr("Start the cluster first.");
    enableUnless(copyButton_, noNode.isEmpty() && selectedAddress().isEmpty() ? noAddress : noNode);
    enableUnless(actionsButton_, noNode,
                 cluster_.isExternal() ? tr("Partitions, configuration and draining (Menu key)")
                                       : tr("Configuration, storage, removal and faults (Menu key)"));
}

std::optional<api::NodeRef> BrokersPage::selectedNode() const {
    bool isNumber = false;
    const std::int32_t id = list_->key().toInt(&isNumber);
    if (isNumber && cluster_.bridge().brokers().contains({id}))
        return api::NodeRef{api::NodeKind::broker, id};
    if (isNumber && cluster_.bridge().controllers().contains({id}))
        return api::NodeRef{api::NodeKind::controller, id};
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

void BrokersPage::showNodeMenu(const QPoint& globalPos) {
    const auto node = selectedNode();
    if (!node) return;
    auto* menu = new QMenu(this);
    menu->setObjectName(u"nodeMenu"_s);
    menu->addAction(tr("Copy address"), this, &BrokersPage::copyAddress)
        ->setEnabled(!selectedAddress().isEmpty());
    if (node->kind == api::NodeKind::broker) fillBrokerMenu(*menu, cluster_, node->id, window());
    menu->addSeparator();
    fillMenu(*menu, cluster_, nodeFaults(cluster_, *node), window());
    popUp(menu, globalPos);
}

void BrokersPage::showAddMenu() {
    std::vector<ActionInfo> choices;
    for (const auto& [name, az] : cluster_.bridge().azs())
        choices.emplace_back(addBrokerAction(cluster_, name)).shortTitle.clear(); // The title names the AZ.
    auto* menu = new QMenu(this);
    menu->setObjectName(u"addBrokerMenu"_s);
    fillMenu(*menu, cluster_, choices, window());
    popUp(menu, addButton_->mapToGlobal(addButton_->rect().bottomLeft()));
}

void BrokersPage::removeBroker() {
    if (cluster_.isExternal()) return;
    const auto node = selectedNode();
    if (node && node->kind == api::NodeKind::broker && reassignDisabledReason(cluster_).isEmpty())
        ReassignDialog::drain(cluster_, node->id, window(), true);
}

} // namespace ui
