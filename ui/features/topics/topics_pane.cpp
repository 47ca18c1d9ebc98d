#include "ui/features/topics/topics_pane.h"

#include "ui/core/bridge/data_status.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/models/column_id.h"
#include "ui/core/models/event_text.h"
#include "ui/core/models/problem_text.h"
#include "ui/core/panes/dialogs.h"
#include "ui/features/planning/planning_actions.h"
#include "ui/features/records/produce_draft.h"
#include "ui/features/topics/create_topic_dialog.h"
#include "ui/features/topics/delete_topic_dialog.h"
#include "ui/features/topics/local_topic_dialogs.h"
#include "ui/features/topics/rate_delegate.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QKeyEvent>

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
    connect(&refreshTimer_, &QTimer::timeout, this, &TopicsPane::refreshVisibleTimes);
    refreshTimer_.start();

    refresh();
}

void TopicsPane::buildBar() {
    summary_ = makeSummary(this);
    create_ = makePrimaryButton(tr("Create topic…"), "create", this, [this] { createTopic(); });

    filterEdit_ = new FilterEdit(tr("Filter topics"), this);
    connect(filterEdit_, &QLineEdit::textChanged, this, [this](const QString& text) {
        filter_.setText(text);
        refresh();
    });
    export_ = makeLinkButton(tr("Export CSV…"), "export", this, [this] { exportCsv(); });
    delete_ = makeButton(tr("Delete…"), "delete", this, [this] { deleteTopic(); });
    beginPage(this, tr("Topics"), {summary_}, {create_})
        ->addLayout(filterBar(filterEdit_, {}, {export_, delete_}));
}

void TopicsPane::buildTable() {
    auto* card = new TableCard(u"topics"_s, tr("Topics"), filter_, TopicsModel::name, this);
    table_ = &card->table();
    empty_ = &card->empty();
    table_->setTextElideMode(Qt::ElideMiddle); // Names often differ only at one end.
    table_->setItemDelegateForColumn(TopicsModel::rate, new RateDelegate(table_));

    connect(table_, &DataTable::rowActivated, this, &TopicsPane::openCurrent);
    connect(table_, &DataTable::deleteRequested, this, &TopicsPane::deleteTopic);
    setContextMenu(table_, [this](QMenu& menu) { fillTopicMenu(menu); });
    connect(table_, &DataTable::copyRequested, this, [this] {
        if (const auto* topic = current())
            QGuiApplication::clipboard()->setText(QString::fromStdString(topic->name));
    });
    connect(table_->selectionModel(), &QItemSelectionModel::currentChanged, this, &TopicsPane::refresh);

    static_cast<QVBoxLayout*>(layout())->addWidget(card, 1);
}

QString TopicsPane::summary() const {
    qint64 topics = 0, partitions = 0, bytes = 0, remoteBytes = 0;
    bool isSizePartial = false;
    for (int row = 0; row < model_.rowCount(); ++row) {
        const api::TopicRow& topic = model_.topic(row);
        if (isTopicHidden(topic.name)) continue;

        ++topics;
        partitions += topic.partitions;
        bytes += topic.size;
        isSizePartial |= topic.size_unknown;
        remoteBytes += topic.remote_size;
    }

    if (topics == 0) return {};
    QString all =
        QStringList{
            tr("%1 topic(s)", nullptr, format::plural(topics)).arg(format::number(topics)),
            tr("%1 partition(s)", nullptr, format::plural(partitions)).arg(format::number(partitions)),
            textIfKnown(cluster_.bridge().cluster(), api::DataKind::log_sizes,
                        sumText(tieredSizeText(bytes, remoteBytes), isSizePartial))}
            .join(u" · "_s);
    if (const qint64 hidden = model_.rowCount() - topics; hidden > 0)
        all += u" · "_s + tr("%1 internal hidden").arg(format::number(hidden));

    if (filter_.rowCount() == topics) return all;
    return tr("%1 of %2").arg(format::number(filter_.rowCount()), all);
}

/// A change of all rows would filter and sort them again, and repaint every column.
void TopicsPane::refreshVisibleTimes() {
    if (!isVisible()) return;

    for (int row = std::max(0, table_->rowAt(0)); row < filter_.rowCount(); ++row) {
        if (table_->rowViewportPosition(row) > table_->viewport()->height()) break;
        model_.refreshTime(filter_.mapToSource(filter_.index(row, 0)).row());
    }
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

    if (filter_.rowCount() > 0) return;
    if (!filterEdit_->text().isEmpty()) {
        return empty_->offer(u"search"_s, tr("Nothing matches “%1”").arg(filterEdit_->text()), {},
                             tr("Clear the filter"), [this] { filterEdit_->clear(); });
    }
    if (showUnavailable(*empty_, cluster_, u"topics"_s, tr("No topics to show"), reason)) return;

    empty_->offer(u"topics"_s, tr("No topics yet"),
                  tr("A topic holds records in partitions; producers write to it."), tr("Create topic…"),
                  [this] { createTopic(); });
    empty_->offerSecond(tr("Load sample"), [this] { cluster_.run(u"application.sample"_s); });
}

const api::TopicRow* TopicsPane::current() const {
    const QModelIndex at = filter_.mapToSource(table_->currentIndex());
    return at.isValid() ? &model_.topic(at.row()) : nullptr;
}

void TopicsPane::openCurrent() {
    if (const auto* topic = current()) cluster_.go(u"topic"_s, {QString::fromStdString(topic->name)});
}

bool TopicsPane::event(QEvent* event) {
    // Ctrl+N is the window's "New cluster" shortcut, but creates a topic while this page has the focus.
    // Accepting the ShortcutOverride leaves the shortcut intact elsewhere.
    const bool isKey = event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress;
    if (!isKey || !static_cast<QKeyEvent*>(event)->matches(QKeySequence::New)) return Page::event(event);
    event->accept();
    if (event->type() == QEvent::KeyPress) createTopic();
    return true;
}

void TopicsPane::createTopic() {
    if (!topicAdminDisabledReason(cluster_).isEmpty()) return;
    openDialog(cluster_, new CreateTopicDialog(cluster_, window()));
}

void TopicsPane::deleteTopic() {
    const api::TopicRow* topic = current();
    if (!topic || isProtectedTopic(*topic) || !topicAdminDisabledReason(cluster_).isEmpty()) return;
    promptDeleteTopic(cluster_, *topic, window());
}

void TopicsPane::fillTopicMenu(QMenu& menu) {
    const api::TopicRow* topic = current();
    if (!topic) return;

    const QString name = QString::fromStdString(topic->name);
    const QString reason = topicAdminDisabledReason(cluster_);

    menu.addAction(tr("Open"), this, &TopicsPane::openCurrent);
    QAction* produce = menu.addAction(tr("Produce to %1").arg(name), this,
                                      [this, name] { ProduceDraft::of(cluster_).proposeTopic(name); });
    produce->setEnabled(produceDisabledReason(cluster_).isEmpty());
    produce->setToolTip(produceDisabledReason(cluster_));

    for (const auto& [id, service] : serviceTexts()) {
        if (!service.topicAction.isEmpty()) {
            menu.addAction(service.topicAction, this,
                           [this, name, page = service.page] { cluster_.go(page, {u"topic"_s, name}); });
        }
    }
    menu.addAction(tr("Copy name"), this, [name] { QGuiApplication::clipboard()->setText(name); });

    menu.addSeparator();
    menu.addAction(tr("Show on Overview"), this,
                   [this, name] { cluster_.go(u"home"_s, {u"topic"_s, name}); });
    fillTopicsPlanMenu(menu, cluster_, {topic->name}, window());

    menu.addSeparator();
    const auto addLocalAction = [&](const QString& title, auto prompt) {
        if (cluster_.isExternal() || isProtectedTopic(*topic)) return;
        QAction* action =
            menu.addAction(title, this, [this, prompt, row = *topic] { prompt(cluster_, row, window()); });
        action->setEnabled(reason.isEmpty());
        action->setToolTip(reason);
    };

    addLocalAction(tr("Write a bad record…"), promptBadRecord);
    addLocalAction(tr("Run retention and compaction…"), promptCleanTopic);

    QAction* purge = menu.addAction(tr("Delete records…"), this,
                                    [this, row = *topic] { promptDeleteRecords(cluster_, row, window()); });
    QAction* remove = menu.addAction(tr("Delete topic…"), this, &TopicsPane::deleteTopic);
    for (QAction* action : {purge, remove}) {
        action->setEnabled(reason.isEmpty() && !isProtectedTopic(*topic));
        action->setToolTip(isProtectedTopic(*topic) ? tr("Internal topics cannot be deleted.") : reason);
    }
}

void TopicsPane::exportCsv() {
    std::vector<api::TopicRow> rows;
    for (int row = 0; row < filter_.rowCount(); ++row)
        rows.push_back(model_.topic(filter_.mapToSource(filter_.index(row, firstColumn)).row()));
    saveAs(this, u"topics.csv"_s, TopicsModel::csv(rows));
}

} // namespace ui
