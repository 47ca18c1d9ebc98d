#include "ui/features/topics/topics_pane.h"

#include "ui/core/bridge/internal_items.h"
#include "ui/core/models/data_status.h"
#include "ui/core/models/event_text.h"
#include "ui/core/models/problem_text.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/card.h"
#include "ui/core/widgets/data_table.h"
#include "ui/core/widgets/empty_state.h"
#include "ui/core/widgets/filter_bar.h"
#include "ui/features/records/produce_draft.h"
#include "ui/features/topics/create_topic_dialog.h"
#include "ui/features/topics/delete_topic_dialog.h"
#include "ui/features/topics/rate_delegate.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QSaveFile>
#include <QStackedWidget>
#include <QVBoxLayout>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

/// The topics of some services can be deleted after a warning.
bool isProtectedTopic(const api::TopicRow& topic) {
    return topic.name.starts_with("__") && serviceTopicWarning(topic.name).isEmpty();
}

} // namespace

TopicsPane::TopicsPane(ClusterContext& cluster, QWidget* parent)
    : Page(parent), cluster_(cluster), model_(cluster.bridge()) {
    filter_.setSourceModel(&model_);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(10);
    buildBar();
    buildTable();
    for (auto* model :
         {static_cast<QAbstractItemModel*>(&model_), static_cast<QAbstractItemModel*>(&filter_)}) {
        connect(model, &QAbstractItemModel::rowsInserted, this, &TopicsPane::refreshSoon);
        connect(model, &QAbstractItemModel::rowsRemoved, this, &TopicsPane::refreshSoon);
        connect(model, &QAbstractItemModel::modelReset, this, &TopicsPane::refreshSoon);
    }
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, &TopicsPane::refresh);
    connect(&model_, &QAbstractItemModel::dataChanged, this, &TopicsPane::refreshSoon);
    refreshTimer_.setInterval(5000);
    connect(&refreshTimer_, &QTimer::timeout, this, [this] {
        if (isVisible()) model_.refreshTimes();
    });
    refreshTimer_.start();
    refresh();
}

void TopicsPane::buildBar() {
    summary_ = new QLabel(this);
    style::styleLabel(summary_, style::Text::body, style::Tone::muted);
    create_ = new QPushButton(tr("Create topic…"), this);
    style::setKind(create_, "primary"_L1);
    connect(create_, &QPushButton::clicked, this, &TopicsPane::createTopic);

    filterEdit_ = makeFilterLine(tr("Filter by name (Ctrl+F)"), tr("Filter topics by name"), this);
    connect(filterEdit_, &QLineEdit::textChanged, this, [this](const QString& text) {
        filter_.setText(text);
        refresh();
    });
    export_ = new QPushButton(tr("Export CSV…"), this);
    style::setKind(export_, "link"_L1);
    connect(export_, &QPushButton::clicked, this, &TopicsPane::exportCsv);
    delete_ = new QPushButton(tr("Delete…"), this);
    connect(delete_, &QPushButton::clicked, this, &TopicsPane::deleteTopic);
    auto* bar = new QHBoxLayout;
    bar->addWidget(filterEdit_, 1);
    bar->addStretch();
    bar->addWidget(export_);
    bar->addWidget(delete_);
    auto* column = static_cast<QVBoxLayout*>(layout());
    column->addLayout(pageHeader(this, tr("Topics"), {summary_}, {create_}));
    column->addLayout(bar);
}

void TopicsPane::buildTable() {
    table_ = new DataTable(u"topics"_s, this);
    table_->setAccessibleName(tr("Topics"));
    table_->setSelectionMode(QAbstractItemView::SingleSelection);
    table_->setContextMenuPolicy(Qt::CustomContextMenu);
    table_->horizontalHeader()->setSortIndicator(TopicsModel::name, Qt::AscendingOrder);
    table_->setUp(&filter_, {-130, 80, 88, 78, 92, 84, 80, 90}, true);
    table_->fitTexts();
    if (cluster_.layout().tiered_storage) table_->fit(TopicsModel::size, u"888 MiB + 888 MiB"_s);
    table_->setTextElideMode(Qt::ElideMiddle); // Names often differ only at one end.
    table_->setItemDelegateForColumn(TopicsModel::rate, new RateDelegate(table_));
    connect(table_, &DataTable::rowActivated, this, &TopicsPane::openCurrent);
    connect(table_, &DataTable::customContextMenuRequested, this, &TopicsPane::showMenu);
    connect(table_, &DataTable::copyRequested, this, [this] {
        if (const auto* topic = current())
            QGuiApplication::clipboard()->setText(QString::fromStdString(topic->name));
    });
    connect(table_->selectionModel(), &QItemSelectionModel::currentChanged, this, &TopicsPane::refresh);
    empty_ = new EmptyState(this);
    connect(empty_, &EmptyState::triggered, this, [this] {
        if (model_.rowCount() > 0)
            filterEdit_->clear();
        else if (topicAdminDisabledReason(cluster_).isEmpty())
            createTopic();
        else
            cluster_.run(u"cluster.start"_s);
    });
    connect(empty_, &EmptyState::secondTriggered, this, [this] { cluster_.run(u"application.sample"_s); });
    auto* card = new Card(this);
    card->body()->setContentsMargins(1, 4, 1, 4);
    stack_ = new QStackedWidget(card);
    stack_->addWidget(table_);
    stack_->addWidget(empty_);
    card->body()->addWidget(stack_);
    static_cast<QVBoxLayout*>(layout())->addWidget(card, 1);
}

QString TopicsPane::summary() const {
    qint64 topics = 0, partitions = 0, bytes = 0, remoteBytes = 0;
    for (int row = 0; row < model_.rowCount(); ++row) {
        const api::TopicRow& topic = model_.topic(row);
        if (isTopicHidden(topic.name)) continue;
        ++topics;
        partitions += topic.partitions;
        bytes += topic.size;
        remoteBytes += topic.remote_size;
    }
    if (topics == 0) return {};
    const QString all =
        QStringList{topics == 1 ? tr("1 topic") : tr("%1 topics").arg(format::number(topics)),
                    partitions == 1 ? tr("1 partition") : tr("%1 partitions").arg(format::number(partitions)),
                    textIfKnown(cluster_.bridge().cluster(), api::DataKind::log_sizes,
                                tieredSizeText(bytes, remoteBytes))}
            .join(u" · "_s);
    if (filter_.rowCount() == topics) return all;
    return tr("%1 of %2").arg(format::number(filter_.rowCount()), all);
}

void TopicsPane::refreshSoon() {
    // One update may emit thousands of row signals, so recompute the totals once afterwards.
    if (refreshPending_) return;
    refreshPending_ = true;
    QTimer::singleShot(0, this, &TopicsPane::refresh);
}

void TopicsPane::refresh() {
    refreshPending_ = false;
    const QString reason = topicAdminDisabledReason(cluster_);
    enableUnless(create_, reason, tr("Create a topic (Ctrl+N on this page)"));
    const api::TopicRow* topic = current();
    const QString deleteDisabledReason = !topic                     ? tr("Select a topic first.")
                                         : isProtectedTopic(*topic) ? tr("Internal topics cannot be deleted.")
                                                                    : reason;
    enableUnless(delete_, deleteDisabledReason, tr("Delete the selected topic with all its records (Del)"));
    enableUnless(export_, filter_.rowCount() == 0 ? tr("There is nothing to export.") : QString(),
                 tr("Export the filtered table with unformatted numbers"));
    summary_->setText(summary());
    stack_->setCurrentWidget(filter_.rowCount() > 0 ? static_cast<QWidget*>(table_) : empty_);
    if (filter_.rowCount() > 0) return;
    if (!filterEdit_->text().isEmpty())
        empty_->set(u"search"_s, tr("No topics match “%1”").arg(filterEdit_->text()),
                    tr("The filter matches each word against the topic name."),
                    model_.rowCount() > 0 ? tr("Clear the filter") : QString());
    else if (reason.isEmpty())
        empty_->set(u"topics"_s, tr("No topics yet"),
                    tr("A topic holds records in partitions; producers write to it."), tr("Create topic…"),
                    tr("Load sample"));
    else
        empty_->set(u"topics"_s, tr("No topics to show"), reason,
                    cluster_.state() == api::ClusterState::stopped ? tr("Start the cluster") : QString());
}

const api::TopicRow* TopicsPane::current() const {
    const QModelIndex at = filter_.mapToSource(table_->currentIndex());
    return at.isValid() ? &model_.topic(at.row()) : nullptr;
}

void TopicsPane::openCurrent() {
    if (const auto* topic = current()) cluster_.go(u"topic"_s, {QString::fromStdString(topic->name)});
}

bool TopicsPane::find() {
    filterEdit_->setFocus(Qt::ShortcutFocusReason);
    filterEdit_->selectAll();
    return true;
}

bool TopicsPane::event(QEvent* event) {
    // Ctrl+N is the window's "New cluster" shortcut, but creates a topic while this page has the focus.
    // Accepting the ShortcutOverride leaves the shortcut intact elsewhere.
    if (event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress) {
        auto* key = static_cast<QKeyEvent*>(event);
        const bool create = key->matches(QKeySequence::New);
        const bool remove =
            key->key() == Qt::Key_Delete && key->modifiers() == Qt::NoModifier && table_->hasFocus();
        if (create || remove) {
            event->accept();
            if (event->type() == QEvent::ShortcutOverride) return true;
            if (create) createTopic();
            if (remove) deleteTopic();
            return true;
        }
    }
    return Page::event(event);
}

void TopicsPane::createTopic() {
    if (!topicAdminDisabledReason(cluster_).isEmpty()) return;
    openDialog(cluster_, new CreateTopicDialog(cluster_, window()));
}

void TopicsPane::deleteTopic() {
    const api::TopicRow* topic = current();
    if (!topic || isProtectedTopic(*topic) || !topicAdminDisabledReason(cluster_).isEmpty()) return;
    openDialog(cluster_, new DeleteTopicDialog(cluster_, *topic, window()));
}

void TopicsPane::showMenu(const QPoint& at) {
    const api::TopicRow* topic = current();
    if (!topic) return;
    const QString name = QString::fromStdString(topic->name);
    const QString reason = topicAdminDisabledReason(cluster_);
    auto* menu = new QMenu(this);
    menu->setToolTipsVisible(true);
    menu->addAction(tr("Open"), this, &TopicsPane::openCurrent);
    QAction* produce = menu->addAction(tr("Produce to %1").arg(name), this,
                                       [this, name] { ProduceDraft::of(cluster_).proposeTopic(name); });
    produce->setEnabled(produceDisabledReason(cluster_).isEmpty());
    produce->setToolTip(produceDisabledReason(cluster_));
    for (const auto& [id, service] : serviceTexts())
        if (!service.topicAction.isEmpty())
            menu->addAction(service.topicAction, this,
                            [this, name, page = service.page] { cluster_.go(page, {u"topic"_s, name}); });
    menu->addAction(tr("Copy name"), this, [name] { QGuiApplication::clipboard()->setText(name); });
    menu->addSeparator();
    QAction* purge = menu->addAction(tr("Delete records…"), this, [this, row = *topic] {
        openDialog(cluster_, new DeleteRecordsDialog(cluster_, row, window()));
    });
    QAction* remove = menu->addAction(tr("Delete topic…"), this, &TopicsPane::deleteTopic);
    for (QAction* action : {purge, remove}) {
        action->setEnabled(reason.isEmpty() && !isProtectedTopic(*topic));
        action->setToolTip(isProtectedTopic(*topic) ? tr("Internal topics cannot be deleted.") : reason);
    }
    popUp(menu, table_->viewport()->mapToGlobal(at));
}

void TopicsPane::exportCsv() {
    promptSavePath(this, tr("Export topics"), u"topics.csv"_s, {tr("Comma-separated values (*.csv)")},
                   [this](const QString& path, const QString&) { writeCsv(path); });
}

void TopicsPane::writeCsv(const QString& path) {
    std::vector<api::TopicRow> rows;
    for (int row = 0; row < filter_.rowCount(); ++row)
        rows.push_back(model_.topic(filter_.mapToSource(filter_.index(row, 0)).row()));
    QSaveFile file(path);
    const bool written =
        file.open(QIODevice::WriteOnly) && file.write(TopicsModel::csv(rows)) >= 0 && file.commit();
    if (!written)
        showMessageBox(window(), tr("Export topics"),
                       tr("%1 could not be written: %2").arg(path, file.errorString()));
}

} // namespace ui
