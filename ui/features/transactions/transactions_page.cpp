#include "ui/features/transactions/transactions_page.h"

#include "ui/core/models/event_text.h"
#include "ui/core/panes/confirm_deletion.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/card.h"
#include "ui/core/widgets/data_table.h"
#include "ui/core/widgets/empty_state.h"
#include "ui/core/widgets/filter_bar.h"
#include "ui/features/transactions/transaction_text.h"

#include <QCheckBox>
#include <QClipboard>
#include <QDateTime>
#include <QDialog>
#include <QGuiApplication>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QStackedWidget>
#include <QVBoxLayout>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

/// Hanging transactions have no ID, so they are keyed by partition and producer.
QString keyOf(const api::Transaction& transaction) {
    if (!isHanging(transaction)) return qt(transaction.id);
    const api::TransactionPartition& place = transaction.places.front();
    return u"\n%1/%2/%3"_s.arg(qt(place.topic)).arg(place.partition).arg(transaction.producer_id);
}

} // namespace

TransactionsPage::TransactionsPage(ClusterContext& cluster, QWidget* parent)
    : Page(parent), cluster_(cluster), poller_(new Poller(cluster, *this, [this] { return nextRequest(); })),
      model_({{tr("Transactional ID")},
              {tr("State")},
              {tr("Producer"), true},
              {tr("Open for"), true},
              {tr("Timeout"), true},
              {tr("Partitions"), true},
              {tr("Blocked"), true}}),
      partitions_({{tr("Topic")},
                   {tr("Partition"), true},
                   {tr("First offset"), true},
                   {tr("Last stable"), true},
                   {tr("High watermark"), true},
                   {tr("Last write"), true}}) {
    filter_.setSourceModel(&model_);
    filter_.setSortRole(LinesModel::sortRole);
    filter_.setSortCaseSensitivity(Qt::CaseInsensitive);
    filter_.setFilterCaseSensitivity(Qt::CaseInsensitive);
    sortedPartitions_.setSourceModel(&partitions_);
    sortedPartitions_.setSortRole(LinesModel::sortRole);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(10);
    buildHead();
    buildTable();
    buildPartitionsCard();
    connect(poller_, &Poller::responseReceived, this, [this](const api::ResponseBody& response) {
        if (const auto* result = response.get_if<api::TransactionsResponse>())
            transactions_ = result->transactions;
        refresh();
    });
    connect(poller_, &Poller::failed, this, &TransactionsPage::refresh);
    connect(poller_, &Poller::reset, this, [this] {
        transactions_.clear();
        refresh();
    });
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, &TransactionsPage::refresh);
    refresh();
}

void TransactionsPage::buildHead() {
    summary_ = new QLabel(this);
    style::styleLabel(summary_, style::Text::body, style::Tone::muted);
    abort_ = new QPushButton(tr("Abort…"), this);
    connect(abort_, &QPushButton::clicked, this, &TransactionsPage::confirmAbort);
    filterEdit_ = makeFilterLine(tr("Filter by ID (Ctrl+F)"), tr("Filter transactions by ID"), this);
    connect(filterEdit_, &QLineEdit::textChanged, this, [this](const QString& text) {
        filter_.setFilterFixedString(text.trimmed());
        refresh();
    });
    onlyOpen_ = new QCheckBox(tr("Open only"), this);
    connect(onlyOpen_, &QCheckBox::toggled, this, &TransactionsPage::refresh);
    auto* bar = new QHBoxLayout;
    bar->addWidget(filterEdit_, 1);
    bar->addWidget(onlyOpen_);
    bar->addStretch();
    auto* column = static_cast<QVBoxLayout*>(layout());
    column->addLayout(pageHeader(this, tr("Transactions"), {summary_}, {abort_}));
    column->addLayout(bar);
}

void TransactionsPage::buildTable() {
    auto* card = new Card(this);
    card->body()->setContentsMargins(1, 4, 1, 4);
    stack_ = new QStackedWidget(card);
    table_ = new DataTable(u"transactions"_s, stack_);
    table_->setAccessibleName(tr("Transactions"));
    table_->setSelectionMode(QAbstractItemView::SingleSelection);
    table_->horizontalHeader()->setSortIndicator(0, Qt::AscendingOrder);
    table_->setUp(&filter_, {-180, 90, 96, 80, 72, 76, 84}, true);
    table_->fit(1, transactionStateText(api::Transaction{.id = "-", .state = "CompleteCommit"}));
    table_->setTextElideMode(Qt::ElideMiddle); // IDs often differ only at one end.
    connect(table_->selectionModel(), &QItemSelectionModel::currentChanged, this,
            &TransactionsPage::refreshCurrent);
    connect(table_, &DataTable::copyRequested, this, [this] {
        if (const api::Transaction* it = current())
            QGuiApplication::clipboard()->setText(isHanging(*it) ? QString::number(it->producer_id)
                                                                 : qt(it->id));
    });
    empty_ = new EmptyState(stack_);
    connect(empty_, &EmptyState::triggered, this, [this] {
        if (!transactions_.empty()) {
            filterEdit_->clear();
            onlyOpen_->setChecked(false);
        } else {
            cluster_.run(cluster_.isRunning() ? u"cluster.connect"_s : u"cluster.start"_s);
        }
    });
    stack_->addWidget(table_);
    stack_->addWidget(empty_);
    card->body()->addWidget(stack_);
    static_cast<QVBoxLayout*>(layout())->addWidget(card, 3);
}

void TransactionsPage::buildPartitionsCard() {
    partitionsCard_ = new Card(tr("Partitions"), this);
    auto* table = new DataTable(u"transaction-partitions"_s, partitionsCard_);
    table->setAccessibleName(tr("Partitions"));
    table->setSelectionMode(QAbstractItemView::SingleSelection);
    table->horizontalHeader()->setSortIndicator(0, Qt::AscendingOrder);
    table->setUp(&sortedPartitions_, {-140, 76, 84, 88, 112, 88}, true);
    table->setTextElideMode(Qt::ElideMiddle);
    connect(table, &DataTable::rowActivated, this, [this](const QModelIndex& at) {
        const QStringList key = at.data(LinesModel::keyRole).toString().split(u'/');
        const QString first = at.siblingAtColumn(2).data(LinesModel::sortRole).toString();
        if (key.size() == 2 && !first.startsWith(u'-'))
            cluster_.go(u"topic"_s, {key[0], u"records"_s, key[1], first});
    });
    partitionsCard_->body()->addWidget(table);
    static_cast<QVBoxLayout*>(layout())->addWidget(partitionsCard_, 2);
}

api::DescribeTransactions TransactionsPage::nextRequest() const {
    api::DescribeTransactions command;
    for (const auto& [key, row] : cluster_.bridge().partitions())
        if (row.last_stable_offset && *row.last_stable_offset < row.high_watermark)
            command.held_back.emplace_back(key.topic, key.partition);
    return command;
}

void TransactionsPage::refresh() {
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    std::vector<Line> lines;
    qint64 open = 0, hanging = 0, held = 0;
    std::map<api::PartitionKey, qint64> heldIn; // The maximum per partition.
    for (const api::Transaction& it : transactions_) {
        const qint64 behind = blockedRecords(cluster_, it);
        open += isOpen(it) ? 1 : 0;
        hanging += isHanging(it) ? 1 : 0;
        for (const api::TransactionPartition& place : it.places) {
            qint64& maxBlocked = heldIn[{place.topic, place.partition}];
            maxBlocked = std::max(maxBlocked, blockedRecords(cluster_, place));
        }
        if (onlyOpen_->isChecked() && !isOpen(it)) continue;
        const qint64 age = it.started_ms ? std::max<qint64>(0, now - *it.started_ms) : -1;
        const QString help = tr("Producer ID %1, epoch %2").arg(it.producer_id).arg(it.producer_epoch);
        lines.push_back(
            {keyOf(it),
             {{isHanging(it) ? tr("producer %1").arg(it.producer_id) : qt(it.id), {}, {}},
              {transactionStateText(it), {}, transactionStateHelp(it)},
              {u"%1/%2"_s.arg(it.producer_id).arg(it.producer_epoch), qlonglong{it.producer_id}, help},
              {age >= 0 ? format::durationMs(std::max<qint64>(1, age / 1000) * 1000) : QString(format::none),
               age, it.started_ms ? format::absoluteTime(*it.started_ms) : QString()},
              {it.timeout_ms > 0 ? format::durationMs(it.timeout_ms) : QString(format::none),
               it.timeout_ms,
               {}},
              countCell(static_cast<qint64>(it.places.size())),
              countCell(behind, tr("Records that read_committed consumers cannot see yet"))}});
    }
    std::ranges::sort(lines, {}, &Line::key);
    model_.set(std::move(lines));
    for (const auto& [key, count] : heldIn) held += count;
    QStringList summary;
    if (!transactions_.empty()) summary << tr("%1 open").arg(format::number(open));
    if (hanging > 0) summary << tr("%1 hanging").arg(format::number(hanging));
    if (held > 0) summary << tr("%1 records blocked").arg(format::number(held));
    summary_->setText(summary.join(u" · "_s));
    if (!table_->currentIndex().isValid()) table_->setCurrentIndex(filter_.index(0, 0));
    stack_->setCurrentWidget(filter_.rowCount() > 0 ? static_cast<QWidget*>(table_) : empty_);
    if (filter_.rowCount() == 0) showEmptyState();
    refreshCurrent();
}

const api::Transaction* TransactionsPage::current() const {
    const QModelIndex at = table_->currentIndex();
    if (!at.isValid()) return nullptr;
    const auto found = std::ranges::find(transactions_, at.data(LinesModel::keyRole).toString(), keyOf);
    return found == transactions_.end() ? nullptr : &*found;
}

void TransactionsPage::refreshCurrent() {
    const api::Transaction* it = current();
    enableUnless(abort_, abortDisabledReason(cluster_, it), tr("Abort the selected transaction"));
    showTransactionPartitions(it);
}

void TransactionsPage::showTransactionPartitions(const api::Transaction* transaction) {
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    std::vector<Line> lines;
    if (transaction)
        for (const api::TransactionPartition& place : transaction->places) {
            const auto row = cluster_.bridge().partitions().find({place.topic, place.partition});
            std::optional<qint64> stable, watermark;
            if (row != cluster_.bridge().partitions().end()) {
                stable = row->second.last_stable_offset;
                watermark = row->second.high_watermark;
            }
            const QString written = place.written_ms ? format::relativeTime(*place.written_ms, now) : u"—"_s;
            lines.push_back(
                {u"%1/%2"_s.arg(qt(place.topic)).arg(place.partition),
                 {{qt(place.topic), {}, {}},
                  {QString::number(place.partition), place.partition, {}},
                  idCell(place.first_offset),
                  idCell(stable, tr("Last stable offset: read_committed consumers read up to here")),
                  idCell(watermark, tr("read_uncommitted consumers read up to here")),
                  {written, qlonglong{place.written_ms.value_or(-1)}, {}}}});
        }
    std::ranges::sort(lines, {}, &Line::key);
    partitionsCard_->setVisible(!lines.empty());
    partitions_.set(std::move(lines));
}

void TransactionsPage::showEmptyState() {
    const QString reason = cluster_.isExternal() ? readDisabledReason(cluster_, api::DataKind::transactions)
                                                 : consumeDisabledReason(cluster_);
    if (!reason.isEmpty())
        empty_->set(u"search"_s, tr("No transactions to show"), reason,
                    cluster_.state() == api::ClusterState::stopped ? tr("Start the cluster") : QString());
    else if (!transactions_.empty())
        empty_->set(u"search"_s, tr("No transaction matches"),
                    tr("The filter matches any part of the transactional ID."), tr("Show all"));
    else if (!poller_->failure().isEmpty())
        empty_->set(u"warning"_s, tr("Could not list transactions"), poller_->failure(), {});
    else if (!poller_->hasResponse())
        empty_->set(u"search"_s, tr("Loading…"), {}, {});
    else
        empty_->set(u"plug"_s, tr("No transactions yet"),
                    tr("A producer with a transactional.id can write to several partitions atomically. "
                       "read_committed consumers see all of the records or none."),
                    tr("Client configuration…"));
}

void TransactionsPage::confirmAbort() {
    const api::Transaction* it = current();
    if (!abortDisabledReason(cluster_, it).isEmpty()) return;
    const bool hangs = isHanging(*it);
    const Deletion deletion{
        hangs ? QString::number(it->producer_id) : qt(it->id),
        hangs ? tr("Abort the hanging transaction of producer %1?").arg(it->producer_id)
              : tr("Abort the open transaction of %1?").arg(qt(it->id)),
        hangs ? tr("read_committed consumers resume and skip its records.")
              : tr("read_committed consumers will skip its records, and the producer must start over."),
        tr("Abort transaction")};
    confirmDeletion(cluster_, this, deletion, [this, transaction = *it] { abort(transaction); });
}

void TransactionsPage::abort(const api::Transaction& transaction) {
    api::Command command = api::AbortTransaction{transaction.id};
    if (isHanging(transaction)) {
        const api::TransactionPartition& place = transaction.places.front();
        command = api::AbortHangingTransaction{place.topic, place.partition, transaction.producer_id,
                                               transaction.producer_epoch, place.coordinator_epoch};
    }
    cluster_.bridge().submit(std::move(command), this, [this](const api::ResponseBody& response) {
        poller_->poll();
        if (const auto* failed = response.get_if<api::Failed>())
            showMessageBox(window(), tr("The transaction was not aborted"), failureMessage(*failed));
    });
}

bool TransactionsPage::find() {
    filterEdit_->setFocus(Qt::ShortcutFocusReason);
    filterEdit_->selectAll();
    return true;
}

} // namespace ui
