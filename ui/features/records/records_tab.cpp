#include "ui/features/records/records_tab.h"

#include "ui/core/editors/open_editors.h"
#include "ui/core/models/event_text.h"
#include "ui/core/panes/drafts.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/card.h"
#include "ui/core/widgets/data_table.h"
#include "ui/core/widgets/empty_state.h"
#include "ui/core/widgets/layouts.h"
#include "ui/features/records/format_text.h"
#include "ui/features/records/produce_draft.h"
#include "ui/features/records/record_delegate.h"
#include "ui/features/records/record_detail.h"
#include "ui/features/records/result_line.h"
#include "ui/features/records/seen_ends.h"
#include "ui/features/records/time_strip.h"

#include <QHeaderView>
#include <QPushButton>
#include <QScrollBar>
#include <QShortcut>
#include <QShowEvent>
#include <QStackedWidget>
#include <QTimer>
#include <QVBoxLayout>
#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;
using State = ScanBar::State;

RecordsTab::RecordsTab(ClusterContext& cluster, QString topic, QWidget* parent)
    : QWidget(parent), cluster_(cluster), topic_(std::move(topic)), viewSettings_(cluster.name(), topic_) {
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 6, 0, 0);
    column->setSpacing(3);

    scanBar_ = new ScanBar(&viewSettings_, this);
    histogram_ = new TimeStrip(cluster_, topic_, this);
    statusLine_ = new ResultLine(this);
    column->addWidget(scanBar_);
    column->addWidget(histogram_);
    column->addWidget(statusLine_);

    connect(scanBar_, &ScanBar::readRequested, this, &RecordsTab::read);
    connect(scanBar_, &ScanBar::liveRequested, this, &RecordsTab::tail);
    connect(scanBar_, &ScanBar::pauseRequested, this, &RecordsTab::pause);
    connect(scanBar_, &ScanBar::stopRequested, this, &RecordsTab::stop);
    connect(scanBar_, &ScanBar::edited, this, &RecordsTab::refreshNotice);

    connect(statusLine_, &ResultLine::readRequested, this, [this] {
        if (scanBar_->isTailing())
            tail();
        else
            read();
    });
    connect(statusLine_, &ResultLine::previousRequested, this, &RecordsTab::previousPage);
    connect(statusLine_, &ResultLine::nextRequested, this, &RecordsTab::nextPage);
    connect(statusLine_, &ResultLine::exportRequested, this, &RecordsTab::exportRecords);
    connect(statusLine_, &ResultLine::resendRequested, this, &RecordsTab::resend);

    connect(histogram_, &TimeStrip::timeSelected, this, [this](qint64 timeMs) {
        scanBar_->startAtTime(timeMs);
        read();
    });

    buildTable();
    connectDisplaySettings();
    addKeys();
    connectBridge();

    Drafts::of(cluster_).registerEditor(
        this, u"records/"_s + topic_, [this] { return scanBar_->filterText(); },
        [this](const QString& text) { scanBar_->setFilter(text); });
    refresh();
}

void RecordsTab::connectBridge() {
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, [this] {
        if (!consumeDisabledReason(cluster_).isEmpty()) {
            scanId_.reset();
            state_ = State::idle;
            interrupted_ = started_;
        }

        refresh();
        if (isVisible() && !started_) read();
        if (isVisible() && interrupted_) rereadIfOutdated();
    });

    connect(&cluster_.bridge(), &SessionBridge::topicsChanged, this, [this] {
        // Load a topic's first records automatically. Later ones only show a notice.
        const bool first = scanSnapshot_.records == 0 && records() > 0;
        if (isVisible() && started_ && !scanId_ && first && rejectReason_.isEmpty()) read();
        if (isVisible() && (interrupted_ || snapshot().id != scanSnapshot_.id)) rereadIfOutdated();
        refresh();
    });

    connect(&cluster_.bridge(), &SessionBridge::partitionsChanged, this, &RecordsTab::refreshNotice);
}

qint64 RecordsTab::records() const {
    const auto& topics = cluster_.bridge().topics();
    const auto found = topics.find({topic_.toStdString()});
    return found == topics.end() ? 0 : found->second.records;
}

TopicSnapshot RecordsTab::snapshot() const {
    return TopicSnapshot::of(cluster_.bridge().rows(), topic_.toStdString());
}

RecordsTab::~RecordsTab() {
    if (scanId_) cluster_.bridge().submit(api::CancelScan{*scanId_});
}

void RecordsTab::buildTable() {
    table_ = new DataTable(u"records"_s, this);
    table_->setAccessibleName(tr("Records"));
    table_->setSelectionMode(QAbstractItemView::ExtendedSelection);
    table_->setContextMenuPolicy(Qt::CustomContextMenu);
    table_->horizontalHeader()->setSortIndicator(noColumn, Qt::DescendingOrder);
    table_->setUp(&model_, true);
    table_->setStretchColumn(RecordsModel::value);
    table_->verticalHeader()->setDefaultSectionSize(fontMetrics().height() + 6);

    auto* delegate = new RecordCellDelegate(table_);
    for (int column = 0; column < RecordsModel::columns; ++column)
        table_->setItemDelegateForColumn(column, delegate);

    connect(table_->selectionModel(), &QItemSelectionModel::currentChanged, this, &RecordsTab::showCurrent);
    connect(table_, &DataTable::customContextMenuRequested, this, &RecordsTab::showMenu);
    connect(table_, &DataTable::copyRequested, this, &RecordsTab::copy);
    connect(table_->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &RecordsTab::refreshResend);

    table_->horizontalHeader()->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(table_->horizontalHeader(), &QWidget::customContextMenuRequested, this,
            &RecordsTab::showHeaderMenu);
    connect(&model_, &QAbstractItemModel::rowsInserted, this,
            [this](const QModelIndex&, int first, int last) { keepScrollPosition(first, last - first + 1); });

    empty_ = new EmptyState(this);
    connect(empty_, &EmptyState::triggered, this, [this] {
        if (consumeDisabledReason(cluster_).isEmpty())
            ProduceDraft::of(cluster_).proposeTopic(topic_);
        else
            cluster_.run(u"cluster.start"_s);
    });

    auto* card = new Card(this);
    card->body()->setContentsMargins(1, 2, 1, 2);
    stack_ = new QStackedWidget(card);
    stack_->addWidget(table_);
    stack_->addWidget(empty_);
    card->body()->addWidget(stack_);

    detail_ = new RecordDetail(this);
    connect(detail_, &RecordDetail::resendRequested, this, &RecordsTab::resend);
    connect(detail_, &RecordDetail::findKeyRequested, this, &RecordsTab::findKey);
    connect(detail_, &RecordDetail::copyRequested, this, &RecordsTab::copy);

    splitter_ = makeSplitter(Qt::Vertical, card, 1, detail_, 1);
    static_cast<QVBoxLayout*>(layout())->addWidget(splitter_, 1);
}

void RecordsTab::addKeys() {
    const auto key = [this](const QKeySequence& keys, auto act) {
        auto* shortcut = new QShortcut(keys, this);
        shortcut->setContext(Qt::WidgetWithChildrenShortcut);
        connect(shortcut, &QShortcut::activated, this, [this, act] {
            commitOpenEditor(*scanBar_);
            act();
        });
        return shortcut;
    };

    // These two shortcuts work regardless of focus while the tab is visible.
    key(QKeySequence(Qt::Key_F5), [this] { read(); })->setContext(Qt::WindowShortcut);
    key(QKeySequence(u"Ctrl+L"_s), [this] { scanBar_->focusOffset(); })->setContext(Qt::WindowShortcut);

    key(QKeySequence(u"Ctrl+P"_s), [this] {
        if (state_ == State::live || state_ == State::paused)
            pause(state_ == State::live);
        else
            tail();
    });
    key(QKeySequence(Qt::Key_Escape), [this] { stop(); });
    key(QKeySequence(u"Alt+PgDown"_s), [this] { nextPage(); });
    key(QKeySequence(u"Alt+PgUp"_s), [this] { previousPage(); });
}

void RecordsTab::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    if (!started_) return read();
    if (!event->spontaneous()) rereadIfOutdated();
}

void RecordsTab::rereadIfOutdated() {
    const bool wasLive = std::holds_alternative<api::LiveTail>(request_.start);
    if (!started_ || scanId_ || wasLive || !rejectReason_.isEmpty() ||
        !consumeDisabledReason(cluster_).isEmpty())
        return;
    if (!cluster_.bridge().topics().contains({topic_.toStdString()})) return;

    const TopicSnapshot now = snapshot();
    if (now == scanSnapshot_ && !interrupted_) return;

    const bool recreated = now.id != scanSnapshot_.id;
    // A search can be expensive to repeat, so keep its result. The notice marks it as outdated.
    if (isFiltered() && !recreated && !interrupted_) return;
    if (recreated)
        pageStarts_ = {Place()};
    else if (const api::Record* record = current(); record && !(showsNewest() && table_->currentRow() == 0))
        recordToSelect_ = {record->partition, record->offset};

    histogram_->requestCounts();
    readPage();
}

void RecordsTab::rejectRequest(const QString& problem) {
    // If the cluster is stopped, the request is not at fault. Keep the table and mark it as outdated.
    if (!consumeDisabledReason(cluster_).isEmpty()) return refresh();

    if (scanId_) cluster_.bridge().submit(api::CancelScan{*scanId_});
    scanId_.reset();
    ++generation_;

    state_ = State::idle;
    started_ = true;
    rejectReason_ = problem;
    failure_.clear();
    lastResponse_ = {};
    pageStarts_ = {Place()};

    model_.start(RecordsModel::Order::newestFirst);
    detail_->clear();
    refresh();
}

void RecordsTab::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    histogram_->setHasRoom(height() > fontMetrics().lineSpacing() * 30);

    // If the tab is short, show the record detail beside the table instead of below it.
    const bool beside = height() < fontMetrics().lineSpacing() * 25;
    // The value needs the width more than the size does.
    table_->setColumnHidden(RecordsModel::size, beside && width() < fontMetrics().averageCharWidth() * 150);
    if (beside == (splitter_->orientation() == Qt::Horizontal)) return;

    detail_->setNarrow(beside);
    splitter_->setOrientation(beside ? Qt::Horizontal : Qt::Vertical);
    splitter_->setSizes({3000, beside ? 1500 : 3000});
}

void RecordsTab::read() {
    if (!scanBar_->problem().isEmpty()) return rejectRequest(scanBar_->problem());
    histogram_->requestCounts();
    scannedFilter_ = scanBar_->filterDescription();
    request_ = scanBar_->command();
    pageStarts_ = {Place()};
    readPage();
}

void RecordsTab::nextPage() {
    if (scanId_ || lastResponse_.next.empty()) return;
    pageStarts_.push_back(lastResponse_.next);
    readPage();
}

void RecordsTab::previousPage() {
    if (scanId_ || pageStarts_.size() < 2) return;
    pageStarts_.pop_back();
    readPage();
}

void RecordsTab::readPage() {
    api::ScanRecords scan = request_;
    scan.after = pageStarts_.back();
    scan.seen = SeenEnds::of(cluster_).of(topic_.toStdString());
    const bool newestFirst = std::holds_alternative<api::FromNewest>(scan.start);
    start(std::move(scan), newestFirst ? RecordsModel::Order::newestFirst : RecordsModel::Order::oldestFirst);
}

void RecordsTab::tail() {
    if (!scanBar_->filterProblem().isEmpty()) return rejectRequest(scanBar_->filterProblem());
    scannedFilter_ = scanBar_->filterDescription();
    request_ = scanBar_->liveCommand();
    pageStarts_ = {Place()};
    start(request_, RecordsModel::Order::newestFirst);
}

void RecordsTab::start(api::ScanRecords scan, RecordsModel::Order order) {
    if (!consumeDisabledReason(cluster_).isEmpty()) return;

    if (scanId_) cluster_.bridge().submit(api::CancelScan{*scanId_});
    started_ = true;
    interrupted_ = false;
    scanSnapshot_ = snapshot();
    scannedAt_ = QTime::currentTime();

    rejectReason_.clear();
    failure_.clear();
    lastResponse_ = {};
    elapsedMs_ = 0;
    scanTimer_.start();

    table_->horizontalHeader()->setSortIndicator(noColumn, Qt::DescendingOrder);
    model_.start(order);
    table_->scrollToTop();

    for (SubjectWatch* watch : {&keySubject_, &valueSubject_})
        watch->subject().isEmpty() ? watch->setTopic(topic_) : watch->lookUp();
    viewSettings_.recordDecoder().schemas->clear();
    detail_->clear();

    scan.topic = topic_.toStdString();
    state_ = std::holds_alternative<api::LiveTail>(scan.start) ? State::live : State::reading;
    scanId_ = cluster_.bridge().submit(std::move(scan), this,
                                       [this, mine = ++generation_](const api::ResponseBody& response) {
                                           if (mine == generation_) onResponse(response);
                                       });
    refresh();
}

void RecordsTab::pause(bool paused) {
    if (!scanId_ || (state_ != State::live && state_ != State::paused)) return;
    cluster_.bridge().submit(api::PauseScan{*scanId_, paused});
    state_ = paused ? State::paused : State::live;
    refresh();
}

void RecordsTab::stop() {
    if (!scanId_) return;
    // Records that were already found may still arrive.
    cluster_.bridge().submit(api::CancelScan{*scanId_});
    scanId_.reset();
    state_ = State::idle;
    elapsedMs_ = scanTimer_.elapsed();
    lastResponse_.cancelled = true;
    refresh();
}

void RecordsTab::onResponse(const api::ResponseBody& response) {
    if (const auto* page = response.get_if<api::RecordsResponse>()) return onPage(*page);
    if (const auto* failed = response.get_if<api::Failed>()) {
        failure_ = failureMessage(*failed);
        scanId_.reset();
        state_ = State::idle;
        refresh();
    }
}

void RecordsTab::onPage(const api::RecordsResponse& page) {
    const bool stopped = lastResponse_.cancelled;
    if (!stopped) elapsedMs_ = scanTimer_.elapsed();

    viewSettings_.recordDecoder().addSchemas(page.schemas);
    if (!page.schemas.empty()) model_.setDecoder(viewSettings_.recordDecoder());
    model_.append(page.records);

    const auto warnings = page.warnings.empty() ? lastResponse_.warnings : page.warnings;
    lastResponse_ = page;
    lastResponse_.warnings = warnings;
    lastResponse_.records.clear();
    lastResponse_.cancelled = lastResponse_.cancelled || stopped;

    if (page.finished) {
        scanId_.reset();
        state_ = State::idle;
        if (page.failure) failure_ = failureMessage(*page.failure);
        SeenEnds::of(cluster_).add(topic_.toStdString(), page.ends);
    }

    if (recordToSelect_) {
        const int row = model_.find(recordToSelect_->first, recordToSelect_->second);
        if (row >= 0) {
            table_->selectRow(row);
            recordToSelect_.reset();
        }
    }
    if (page.finished) recordToSelect_.reset();

    // The focus makes a row current without selecting it, and newer pages may have arrived above that row.
    if (page.finished && !table_->selectionModel()->hasSelection()) table_->selectRow(0);
    refresh();
}

void RecordsTab::keepScrollPosition(int first, int count) {
    QScrollBar* bar = table_->verticalScrollBar();
    // At the top, follow the newest records. Otherwise keep the visible rows in place.
    if (first != 0 || bar->value() == 0) return;
    bar->setMaximum(bar->maximum() + count);
    bar->setValue(bar->value() + count);
}

void RecordsTab::goTo(int partition, qint64 offset) {
    scanBar_->startAt(partition, offset);
    recordToSelect_ = {partition, offset};
    read();
}

void RecordsTab::showPartition(int partition) {
    scanBar_->choosePartitions({partition});
    read();
}

QString RecordsTab::statusText() const {
    if (!failure_.isEmpty()) return failure_;
    if (!started_ || !rejectReason_.isEmpty()) return {};

    QStringList parts;
    if (!lastResponse_.warnings.empty()) parts << qt(lastResponse_.warnings.back());
    if (lastResponse_.undecodable > 0) parts << undecodableText(lastResponse_);

    if (interrupted_ || isEdited()) parts << tr("previous result");
    if (!scanId_ && !std::holds_alternative<api::LiveTail>(request_.start))
        parts << tr("as of %1").arg(scannedAt_.toString(Qt::ISODate));
    if (state_ == State::live) parts << tr("live");
    if (state_ == State::paused) parts << tr("paused: nothing is read until you resume");
    if (lastResponse_.cancelled) {
        parts << (std::holds_alternative<api::LiveTail>(request_.start)
                      ? tr("stopped")
                      : tr("stopped before the end: there may be more"));
    }

    // `total` counts offsets, and compaction and transactions leave offsets without a record.
    parts << (lastResponse_.total > 0 && (!lastResponse_.finished || lastResponse_.cancelled ||
                                          lastResponse_.scanned == lastResponse_.total)
                  ? tr("scanned %1 of %2")
                        .arg(format::number(lastResponse_.scanned), format::number(lastResponse_.total))
                  : tr("scanned %1").arg(format::number(lastResponse_.scanned)));
    if (isFiltered()) {
        parts << (lastResponse_.next.empty() ? tr("matched %1") : tr("matched %1 so far: see the next page"))
                     .arg(format::number(lastResponse_.matched));
    }
    if (request_.read_committed) parts << tr("committed records only");
    if (model_.dropped() > 0) parts << tr("the last %1 are kept").arg(format::number(model_.rowCount()));
    if (elapsedMs_ > 0 || lastResponse_.bytes_read > 0) {
        parts << tr("%1 read in %2")
                     .arg(format::bytes(lastResponse_.bytes_read),
                          format::durationMs(std::max<qint64>(1, elapsedMs_)));
    }

    return parts.join(u" · "_s);
}

void RecordsTab::refresh() {
    if (const auto found = cluster_.bridge().topics().find({topic_.toStdString()});
        found != cluster_.bridge().topics().end())
        scanBar_->setPartitions(found->second.partitions);

    scanBar_->setReason(consumeDisabledReason(cluster_));
    scanBar_->setState(state_);

    const int rows = model_.rowCount();
    statusLine_->setRows(rows);
    refreshResend();

    histogram_->showSpan(model_.times());
    refreshNotice();
    refreshPages();

    stack_->setCurrentWidget(rows > 0 ? static_cast<QWidget*>(table_) : empty_);
    detail_->setVisible(rows > 0 && current());
    if (rows == 0) refreshEmpty();
}

bool RecordsTab::showsNewest() const {
    return std::holds_alternative<api::FromNewest>(request_.start) && pageStarts_.size() == 1;
}

qint64 RecordsTab::newRecords() const {
    // New records affect only the page at the end of the log.
    if (scanId_ || !failure_.isEmpty() || !(showsNewest() || lastResponse_.next.empty())) return 0;

    std::map<std::int32_t, std::int64_t> ends;
    for (const api::RecordPosition& end : lastResponse_.ends) ends[end.partition] = end.offset;
    if (ends.empty()) return 0;

    qint64 count = 0;
    const auto& rows = cluster_.bridge().partitions();
    const std::string name = topic_.toStdString();
    for (auto row = rows.lower_bound({name, 0}); row != rows.end() && row->first.topic == name; ++row) {
        const std::int32_t partition = row->first.partition;
        const bool included =
            request_.partitions.empty() || std::ranges::count(request_.partitions, partition) > 0;

        // All records of a newly added partition count as new.
        const api::PartitionRow& it = row->second;
        const qint64 end =
            request_.read_committed ? it.last_stable_offset.value_or(it.high_watermark) : it.high_watermark;
        if (included) count += std::max<qint64>(0, end - ends[partition]);
    }

    return count;
}

bool RecordsTab::isEdited() const {
    if (scanBar_->isTailing())
        return !scanBar_->filterProblem().isEmpty() || scanBar_->liveCommand() != request_;
    if (!scanBar_->filterProblem().isEmpty()) return true;
    return !std::holds_alternative<api::LiveTail>(request_.start) && scanBar_->command() != request_;
}

void RecordsTab::refreshNotice() {
    statusLine_->setText(statusText(), !failure_.isEmpty() || lastResponse_.undecodable > 0 ||
                                           !lastResponse_.warnings.empty());

    const QString old = tr("The table shows the previous result.");
    const bool tailing = scanBar_->isTailing();
    const QString problem = tailing ? scanBar_->filterProblem() : scanBar_->problem();

    if (!started_ || !consumeDisabledReason(cluster_).isEmpty()) return statusLine_->setNotice({});
    if (!rejectReason_.isEmpty())
        return statusLine_->setNotice(problem.isEmpty() ? tr("Not read yet: press Enter") : problem);
    if (!problem.isEmpty()) return statusLine_->setNotice(problem, old);
    if (!tailing && std::holds_alternative<api::LiveTail>(request_.start))
        return statusLine_->setNotice(tr("Live tail ended: read again"), old);
    if (isEdited()) return statusLine_->setNotice(tr("Not read yet: press Enter"), old);

    const qint64 count = newRecords();
    if (count == 0 && !scanId_ && snapshot().startOffsets > scanSnapshot_.startOffsets)
        return statusLine_->setNotice(tr("Records were deleted: read again"), old);
    statusLine_->setNotice(
        count == 0 ? QString()
                   : tr("%1 new record(s)", nullptr, format::plural(count)).arg(format::number(count)),
        tr("Written since the table was read. Click, or press F5, to read again"));
}

void RecordsTab::refreshPages() {
    const bool first = pageStarts_.size() < 2;
    QString busy, end;
    if (scanId_)
        busy = end = tr("This page is still being read.");
    else if (lastResponse_.cancelled)
        end = tr("Reading was stopped. Read again to continue.");
    else if (lastResponse_.next.empty())
        end = tr("There are no more records.");

    statusLine_->setPage(static_cast<int>(pageStarts_.size()), first ? tr("This is the first page.") : busy,
                         end);
}

void RecordsTab::refreshEmpty() {
    const QString reason = consumeDisabledReason(cluster_);
    if (!reason.isEmpty()) {
        empty_->set(u"play"_s, tr("No records to show"), reason,
                    cluster_.state() == api::ClusterState::stopped ? tr("Start the cluster") : QString());
    } else if (!rejectReason_.isEmpty()) {
        empty_->set(u"warning"_s, tr("Nothing was read"), rejectReason_, {});
    } else if (!failure_.isEmpty()) {
        empty_->set(u"warning"_s, tr("The records could not be read"), failure_, {});
    } else if (state_ == State::live || state_ == State::paused) {
        empty_->set(u"play"_s, tr("Waiting for records"), tr("They appear here as they arrive."),
                    tr("Produce a record"));
    } else if (state_ == State::reading) {
        empty_->set(u"search"_s, tr("Reading…"), statusText(), {});
    } else if (lastResponse_.undecodable > 0) {
        empty_->set(u"warning"_s, tr("No record matches %1").arg(scannedFilter_),
                    undecodableText(lastResponse_), {});
    } else if (isFiltered()) {
        empty_->set(u"search"_s, tr("No record matches %1").arg(scannedFilter_),
                    tr("0 matches in %1 of %2 record(s).", nullptr, format::plural(lastResponse_.total))
                            .arg(format::number(lastResponse_.scanned), format::number(lastResponse_.total)) +
                        (request_.contains.empty()
                             ? QString()
                             : u' ' + tr("Text search matches raw bytes and values that have a registered "
                                         "schema. For other formats, use a "
                                         "filter such as $.total > 10.")),
                    {});
    } else if (records() > 0) {
        empty_->set(u"document"_s, tr("No records here"),
                    tr("The topic has records, but none after this position in the selected partitions."),
                    {});
    } else if (std::ranges::any_of(lastResponse_.ends,
                                   [](const api::RecordPosition& end) { return end.offset > 0; })) {
        empty_->set(u"document"_s, tr("No records are left"),
                    tr("All records were deleted, by retention or manually."), tr("Produce a record"));
    } else {
        empty_->set(u"document"_s, tr("No records here yet"),
                    tr("Produce one here, or connect a producer to the cluster."), tr("Produce a record"));
    }
}

const api::Record* RecordsTab::current() const {
    const int row = table_->currentRow();
    return row >= 0 && row < model_.rowCount() ? &model_.record(row) : nullptr;
}

void RecordsTab::showCurrent() {
    const bool appears = current() && !detail_->isVisible();
    detail_->setVisible(current() != nullptr);
    // The detail view shrinks the table, so scroll the clicked row into view.
    if (appears) QTimer::singleShot(0, table_, [this] { table_->scrollTo(table_->currentIndex()); });

    if (const api::Record* record = current())
        detail_->setRecord(*record);
    else
        detail_->clear();
    refreshResend();
}

bool RecordsTab::isFiltered() const {
    return !request_.contains.empty() || request_.key || request_.where;
}

bool RecordsTab::find() {
    if (detail_->isAncestorOf(focusWidget()))
        detail_->find();
    else
        scanBar_->focusFilter();
    return true;
}

} // namespace ui
