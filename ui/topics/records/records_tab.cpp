#include "ui/topics/records/records_tab.h"

#include "profile/conditions.h"
#include "ui/core/editors/open_editors.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/style/icons.h"
#include "ui/core/style/theme.h"
#include "ui/topics/records/fields/topic_overview.h"
#include "ui/topics/records/reading_text.h"
#include "ui/topics/records/record_actions.h"
#include "ui/topics/records/record_detail.h"
#include "ui/topics/records/record_export_dialog.h"
#include "ui/topics/records/record_view_menu.h"
#include "ui/topics/records/records_table.h"
#include "ui/topics/records/result_line.h"

#include <QShortcut>
#include <QShowEvent>
#include <QStackedWidget>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

/// An open panel has the main button, Send. In a narrow tab, the filter needs the room of the text.
void styleProduceButton(QPushButton& button, bool isPanelOpen, bool isNarrow) {
    style::setKind(&button, isPanelOpen ? ""_L1 : "primary"_L1);
    button.setText(isNarrow ? QString() : button.accessibleName());

    // Setting an icon lays the row out again, and a live tail calls this for each response.
    const QColor textColor = isPanelOpen ? style::colors().text : style::colors().onPrimary;
    const QColor iconColor = isNarrow ? textColor : QColor();
    if (button.property("iconColor") == iconColor) return;

    button.setProperty("iconColor", iconColor);
    button.setIcon(isNarrow ? style::icon(u"send"_s, iconColor) : QIcon());
}

/// A local time occurs twice when daylight saving time ends.
QString unambiguousTime(qint64 timeMs, bool utc) {
    const QString text = format::dateTime(timeMs, utc);
    const auto parsed = serde::parse_written_time(text.toStdString(), {.utc = utc});
    return parsed && parsed->ms == timeMs ? text : format::dateTime(timeMs, true) + u'Z';
}

} // namespace

RecordsTab::RecordsTab(ClusterContext& cluster, QString topic, QWidget* parent)
    : QWidget(parent), cluster_(cluster), topic_(std::move(topic)), viewSettings_(cluster.name(), topic_) {
    buildWidgets();
    connectControls();
    connectSelection();
    connectReader();
    connectOverview();
    watchSubject(keySubject_, serde::RecordPart::key);
    watchSubject(valueSubject_, serde::RecordPart::value);
    addKeys();

    reader_.restore(scanBar_->command(), TailState::off, {});
}

RecordsTab::~RecordsTab() {
    // The children refer to members, which would otherwise be destroyed first.
    for (QObject* child : findChildren<QObject*>()) child->disconnect(this);
    delete actions_;
    delete overview_;
    delete scanBar_;
}

void RecordsTab::buildWidgets() {
    scanBar_ = new ScanBar(&viewSettings_, this);
    produce_ =
        makePrimaryButton(tr("Produce"), "toggleProduce", this, [this] { showProducePanel(!isProducing_); });
    produce_->setAccessibleName(produce_->text());
    scanBar_->appendControl(produce_);
    problemBanner_ = withName(new Banner(this), "recordsProblem");
    noticeBanner_ = withName(new Banner(this), "recordsNotice");

    auto* card = new Card(this);
    stack_ = new QStackedWidget(card);
    table_ = new RecordsTable(model_, viewSettings_, stack_);
    empty_ = new EmptyState(stack_);
    setFocusProxy(table_);
    stack_->addWidget(table_);
    stack_->addWidget(empty_);
    card->body()->setContentsMargins(1, 2, 1, 2);
    card->body()->addWidget(stack_);
    card->setMinimumHeight(5 * fontMetrics().lineSpacing());

    panels_ = new QSplitter(Qt::Vertical, this);
    panels_->setChildrenCollapsible(false);
    detail_ = new RecordDetail(panels_);
    detail_->showAsCard();
    detail_->setViewSettings(&viewSettings_);
    panels_->addWidget(detail_);
    splitter_ = makeSplitter(Qt::Horizontal, card, 1, panels_, 1);
    panels_->setHandleWidth(splitter_->handleWidth());
    card->lower(); // A splitter reverses the order of its children, which screen readers follow.

    overview_ = new TopicOverview(cluster_, viewSettings_, splitter_, this);

    QVBoxLayout* column = beginColumn(this, 4);
    column->setContentsMargins(0, 6, 0, 0);
    for (QWidget* row : QWidgetList{scanBar_, problemBanner_, noticeBanner_}) column->addWidget(row);
    column->addWidget(overview_, 1);
    column->addWidget(statusLine_ = new ResultLine(this));

    // The arrangement follows the size, so it must not set the minimum size.
    setMinimumSize(fontMetrics().averageCharWidth() * 40, fontMetrics().lineSpacing() * 12);
    applyTablePercent();
    arrangePanels();
}

void RecordsTab::connectControls() {
    connect(scanBar_, &ScanBar::readRequested, this, &RecordsTab::read);
    connect(scanBar_, &ScanBar::liveRequested, this, &RecordsTab::tail);
    connect(scanBar_, &ScanBar::pauseRequested, &reader_, &RecordReader::pause);
    connect(scanBar_, &ScanBar::stopRequested, this, &RecordsTab::stop);
    connect(scanBar_, &ScanBar::edited, this, &RecordsTab::refresh);

    connect(statusLine_, &ResultLine::readRequested, scanBar_, &ScanBar::requestScan);
    connect(statusLine_, &ResultLine::previousRequested, &reader_, &RecordReader::previousPage);
    connect(statusLine_, &ResultLine::nextRequested, &reader_, &RecordReader::nextPage);
    connect(statusLine_, &ResultLine::exportRequested, this, &RecordsTab::exportRecords);
    connect(statusLine_, &ResultLine::viewMenuRequested, this, [this](const QPoint& at) {
        auto* menu = new QMenu(this);
        table_->fillColumnMenu(*menu->addMenu(tr("Columns")));
        fillViewMenu(menu, &viewSettings_, window());
        popUp(menu, at);
    });

    connect(splitter_, &QSplitter::splitterMoved, this, [this] {
        const QList<int> sizes = splitter_->sizes();
        tablePercent_ = 100 * sizes.first() / std::max(1, sizes.first() + sizes.last());
        refresh();
    });
    connect(&style::Theme::instance(), &style::Theme::changed, this, &RecordsTab::arrangePanels);
    connect(detail_->tabs(), &QTabWidget::currentChanged, this, &RecordsTab::refresh);
    connect(table_, &RecordsTable::columnLayoutChanged, this, &RecordsTab::refresh);
    for (const auto signal : {&TopicViewSettings::decodersChanged, &TopicViewSettings::columnsChanged,
                              &TopicViewSettings::utcChanged})
        connect(&viewSettings_, signal, this, &RecordsTab::refresh);
}

void RecordsTab::connectSelection() {
    // The detail keeps a record that a live tail has evicted from the table.
    const auto showCurrent = [this] {
        const api::Record* record = table_->selectedCount() > 0 ? table_->currentRecord() : nullptr;
        const api::Record* shown = detail_->record();
        if (record && (!shown || recordIdentity(*shown) != recordIdentity(*record)))
            detail_->setRecord(*record);
        restoreDetailTab();
        refresh();
    };
    connect(table_->selectionModel(), &QItemSelectionModel::currentRowChanged, this, showCurrent);
    connect(table_->selectionModel(), &QItemSelectionModel::selectionChanged, this, showCurrent);
    connect(table_, &DataTable::clicked, this, &RecordsTab::revealDetail);
    connect(table_, &DataTable::rowActivated, this, [this](const QModelIndex& index) {
        if (table_->selectedCount() == 0) table_->selectRow(index.row());
        revealDetail();
    });

    connect(detail_, &RecordDetail::closeRequested, this, &RecordsTab::closeDetail);
    connect(detail_, &RecordDetail::filterRequested, this, &RecordsTab::search);
    connect(detail_, &RecordDetail::traceRequested, this, &RecordsTab::traceRequested);
    connect(detail_, &RecordDetail::columnRequested, &viewSettings_, &TopicViewSettings::addColumn);
    connect(detail_, &RecordDetail::schemaRequested, this, [this](const QString& subject, int version) {
        cluster_.go(u"schemas"_s, {subject, QString::number(version)});
    });

    actions_ = new RecordActions(cluster_, topic_, viewSettings_, *table_, *detail_);
    connect(actions_, &RecordActions::editRequested, this, &RecordsTab::editRequested);
    connect(actions_, &RecordActions::resendRequested, this, &RecordsTab::resendRequested);
    connect(actions_, &RecordActions::sendBackRequested, this, &RecordsTab::sendBackRequested);
    connect(actions_, &RecordActions::traceRequested, this, &RecordsTab::traceRequested);
    connect(actions_, &RecordActions::keyRequested, this, &RecordsTab::showKey);
    connect(actions_, &RecordActions::detailTabRequested, this, &RecordsTab::showDetailTab);
}

void RecordsTab::connectReader() {
    connect(&cluster_, &ClusterContext::windowClosed, &reader_, [this] { reader_.pause(true); });
    connect(&reader_, &RecordReader::changed, this, &RecordsTab::refresh);
    connect(&reader_, &RecordReader::aboutToClear, this, &RecordsTab::onAboutToClear);
    connect(&reader_, &RecordReader::recordsAdded, this, &RecordsTab::selectAwaited);
    connect(&reader_, &RecordReader::pageFinished, this, &RecordsTab::onPageFinished);
    connect(&reader_, &RecordReader::topicRecreated, this, [this] {
        awaited_ = sent_ = std::nullopt;
        detail_->clear();
        if (!announcesNewTopic_) return noticeBanner_->hide();

        noticeBanner_->showMessage(
            Banner::Kind::warning,
            tr("This topic was deleted and created again. The table shows the new topic."));
    });

    sentTimer_.setSingleShot(true);
    sentTimer_.setInterval(std::chrono::seconds(2));
    connect(&sentTimer_, &QTimer::timeout, this, [this] { reportHiddenRecord(notFoundReason(reader_)); });
}

void RecordsTab::connectOverview() {
    connect(&reader_, &RecordReader::pageStarted, this, [this](bool isSamePage) {
        if (isSamePage) overview_->invalidateIfSmall();
        overview_->select(reader_.request(), tailState() != TailState::off, scannedFilter_);
    });
    connect(&reader_, &RecordReader::topicRecreated, overview_, &TopicOverview::clear);
    connect(&reader_, &RecordReader::aboutToClear, this, [this] {
        if (!reader_.progress().rejection.isEmpty()) overview_->clear();
    });
    connect(overview_, &TopicOverview::changed, this, &RecordsTab::refresh);
    connect(overview_, &TopicOverview::fieldsFound, scanBar_, &ScanBar::setFields);

    const auto narrowed = [this](const QString& condition) {
        return qt(profile::narrowed(scanBar_->filterText().toStdString(), condition.toStdString()));
    };
    connect(overview_, &TopicOverview::conditionChosen, this,
            [=, this](const QString& it) { search(narrowed(it)); });
    connect(overview_, &TopicOverview::recordsRequested, this,
            [=, this](const QString& it) { showMatches(narrowed(it)); });
    connect(overview_, &TopicOverview::searchRequested, this, &RecordsTab::showMatches);

    const auto readTimes = [this](ScanInput::Start from, const QString& startTime, const QString& endTime) {
        ScanInput input = scanBar_->input();
        std::tie(input.start, input.startTime, input.endTime) = std::tie(from, startTime, endTime);
        scanBar_->setInput(input);
        read();
    };
    connect(overview_, &TopicOverview::timesChosen, this, [=, this](qint64 fromMs, qint64 untilMs) {
        readTimes(ScanInput::fromTime, unambiguousTime(fromMs, isUtc()), unambiguousTime(untilMs, isUtc()));
    });
    connect(overview_, &TopicOverview::allTimesRequested, this,
            [=] { readTimes(ScanInput::newest, {}, {}); });
}

void RecordsTab::watchSubject(SubjectWatch& watch, serde::RecordPart part) {
    connect(&watch, &SubjectWatch::changed, this, [this, &watch, part] {
        std::optional<RecordDecoder::Subject> subject;
        if (watch.schema()) subject = {watch.subject().toStdString(), watch.schema()->source.type};
        viewSettings_.setSubject(part, std::move(subject));
    });
}

void RecordsTab::addKeys() {
    const auto add = [this](const QString& keys, const std::function<void()>& act) {
        auto* shortcut = new QShortcut(QKeySequence(keys), this);
        shortcut->setContext(Qt::WidgetWithChildrenShortcut);
        connect(shortcut, &QShortcut::activated, this, [this, act] {
            commitOpenEditor(*scanBar_);
            act();
        });
        return shortcut;
    };

    windowShortcuts_ << add(u"F5"_s, [this] { read(); });
    windowShortcuts_ << add(u"Ctrl+P"_s, [this] { scanBar_->toggleLive(); });
    windowShortcuts_ << add(u"Ctrl+L"_s, [this] { scanBar_->focusOffset(); });
    for (QShortcut* shortcut : std::as_const(windowShortcuts_)) shortcut->setContext(Qt::WindowShortcut);

    add(u"Ctrl+E"_s, [this] { editSelected(); });
    add(u"Esc"_s, [this] {
        // Closing a record must not end a long count.
        const bool isCounting = overview_->isReading() && !detail_->isVisible();
        const bool isReading = reader_.isScanning() || isCounting || tailState() != TailState::off;
        isReading ? stop() : closeDetail();
    });
    add(u"Alt+PgDown"_s, [this] { reader_.nextPage(); });
    add(u"Alt+PgUp"_s, [this] { reader_.previousPage(); });
}

void RecordsTab::setActive(bool active) {
    for (QShortcut* shortcut : std::as_const(windowShortcuts_)) shortcut->setEnabled(active);
}

bool RecordsTab::find() {
    if (detail_->isAncestorOf(focusWidget()))
        detail_->find();
    else
        scanBar_->focusFilter();
    return true;
}

// ---- state

RecordsViewState RecordsTab::state() const {
    RecordsViewState now{.scan = scanBar_->input(),
                         .display = viewSettings_.display(),
                         .layout = table_->columnLayout(),
                         .paging = reader_.paging(),
                         .overview = overview_->state(),
                         .selection = awaited_,
                         .tail = tailState(),
                         .isProducing = isProducing_,
                         .tablePercent = tablePercent_,
                         .detailTab = savedDetailTab_.value_or(detail_->tabs()->currentIndex())};

    if (isEdited()) now.paging = {.topicId = now.paging.topicId};
    if (const api::Record* record = detail_->record(); record && !awaited_)
        now.selection = {record->partition, record->offset};
    return now;
}

void RecordsTab::restore(const RecordsViewState& saved) {
    const QString formatProblem = viewSettings_.restore(saved.display);
    if (!formatProblem.isEmpty()) {
        noticeBanner_->showMessage(
            Banner::Kind::warning,
            tr("The chosen format cannot be used, so it is detected automatically. %1").arg(formatProblem));
    }

    table_->setColumnLayout(saved.layout);
    overview_->setState(saved.overview);
    scanBar_->setInput(saved.scan);
    scannedFilter_ = scanBar_->filterDescription();
    awaited_ = saved.selection;
    isProducing_ = saved.isProducing;

    savedDetailTab_ = saved.detailTab;
    tablePercent_ = saved.tablePercent;
    applyTablePercent();

    if (const QString problem = scanBar_->inputProblem(); !problem.isEmpty()) return reader_.reject(problem);
    reader_.restore(scanBar_->command(), scanBar_->describesTail() ? saved.tail : TailState::off,
                    saved.paging);
}

// ---- reading

void RecordsTab::start(TailState wantedTail) {
    awaited_ = sent_ = opened_ = std::nullopt;
    noticeBanner_->hide();

    if (wantedTail != TailState::off) scanBar_->prepareTail();
    scanBar_->parseFilter();
    scannedFilter_ = scanBar_->filterDescription();
    overview_->invalidate();

    if (const QString problem = scanBar_->inputProblem(); !problem.isEmpty()) return reader_.reject(problem);
    reader_.read(scanBar_->command(), wantedTail);
}

void RecordsTab::stop() {
    overview_->stop();
    reader_.stop();
}

void RecordsTab::showTable() {
    OverviewState overview = overview_->state();
    overview.showsSummary = false;
    overview_->setState(std::move(overview));
}

void RecordsTab::showMatches(const QString& filter) {
    const RecordsViewState before = state();
    ScanInput input = scanBar_->input();
    input.filter = filter;
    if (input.start == ScanInput::newest) input.start = ScanInput::oldest;

    showTable();
    scanBar_->setInput(input);
    read();
    noticeBanner_->showMessage(Banner::Kind::info, tr("The table starts at the first of these records."),
                               tr("Back"), [this, before] {
                                   noticeBanner_->hide();
                                   restore(before);
                               });
}

void RecordsTab::goTo(int partition, qint64 offset) {
    showTable();
    scanBar_->setInput({.start = ScanInput::fromOffset,
                        .offset = format::id(offset),
                        .pageSize = scanBar_->input().pageSize,
                        .partitions = {partition}});
    read();

    awaited_ = opened_ = RecordAddress{partition, offset};
    revealDetail();
}

void RecordsTab::showKey(const std::vector<base::Byte>& key) {
    // The key can be in any partition: clients use different partitioners, and partitions can be added.
    scanBar_->setInput({.start = ScanInput::oldest, .pageSize = scanBar_->input().pageSize, .key = key});
    read();
}

void RecordsTab::showPartition(int partition) {
    scanBar_->choosePartitions({partition});
    read();
}

void RecordsTab::search(const QString& filter) {
    scanBar_->setFilter(filter);
    scanBar_->requestScan();
}

void RecordsTab::showSent(int partition, qint64 offset) {
    noticeBanner_->hide();
    sent_.reset();

    if (offset >= 0) {
        awaited_ = sent_ = RecordAddress{partition, offset};
        selectAwaited();
        if (const QString reason = outOfViewReason(reader_, partition); !reason.isEmpty())
            return reportHiddenRecord(reason);
    }

    if (tailState() == TailState::live)
        sentTimer_.start();
    else if (reader_.showsEndOfLog())
        reader_.reread();
}

void RecordsTab::reportHiddenRecord(const QString& reason) {
    if (!sent_) return;

    const RecordAddress address = *std::exchange(sent_, std::nullopt);
    awaited_.reset();

    const QString message = tr("Sent to partition %1, offset %2. %3")
                                .arg(format::id(address.partition), format::id(address.offset), reason);
    noticeBanner_->showMessage(Banner::Kind::info, message, tr("Show it"),
                               [this, address] { goToWithUndo(address); });
}

void RecordsTab::goToWithUndo(RecordAddress address) {
    const RecordsViewState before = state();
    goTo(address.partition, address.offset);

    noticeBanner_->showMessage(Banner::Kind::info, tr("The table starts at the sent record."), tr("Undo"),
                               [this, before] {
                                   opened_.reset();
                                   restore(before);
                               });
}

void RecordsTab::onAboutToClear(bool isSamePage) {
    const api::Record* record = detail_->record();
    if (isSamePage && record && !awaited_) awaited_ = {record->partition, record->offset};

    detail_->clear();
    detail_->setSearch(reader_.request());
    table_->setSearch(reader_.request());

    for (SubjectWatch* watch : {&keySubject_, &valueSubject_})
        watch->subject().isEmpty() ? watch->setTopic(topic_) : watch->lookUp();
}

void RecordsTab::selectAwaited() {
    if (awaited_ && table_->selectRecord(*awaited_)) awaited_ = sent_ = std::nullopt;
}

void RecordsTab::onPageFinished() {
    if (tailState() != TailState::live && !table_->columnLayout().sortedBy.isEmpty()) {
        table_->applySorting();
        table_->scrollTo(table_->currentIndex());
    }

    // A live tail can still bring the sent record.
    if (tailState() != TailState::live) reportHiddenRecord(notFoundReason(reader_));
    awaited_ = sent_;

    const auto opened = std::exchange(opened_, std::nullopt);
    if (opened && model_.find(opened->partition, opened->offset) < 0) {
        if (!reader_.progress().failure.isEmpty() || reader_.progress().response.cancelled) return;
        noticeBanner_->showMessage(
            Banner::Kind::warning,
            tr("Partition %1 has no record at offset %2. It may be deleted, compacted or not committed.")
                .arg(format::id(opened->partition), format::id(opened->offset)));
    }
}

std::vector<api::Record> RecordsTab::selectedRecords() const {
    return actions_->selection();
}

bool RecordsTab::checkCanSend() {
    const QString reason =
        selectedRecords().empty() ? tr("Select a record first.") : produceDisabledReason(cluster_);
    if (!reason.isEmpty()) noticeBanner_->showMessage(Banner::Kind::info, reason);
    return reason.isEmpty();
}

void RecordsTab::editSelected() {
    if (checkCanSend()) actions_->resend(selectedRecords());
}

void RecordsTab::sendSelectedBack() {
    if (checkCanSend()) emit sendBackRequested(selectedRecords());
}

void RecordsTab::exportRecords() {
    if (overview_->state().showsSummary) return overview_->exportSummary();
    if (model_.rowCount() == 0)
        return noticeBanner_->showMessage(Banner::Kind::info, tr("There are no records to export."));

    RecordExportDialog::Source source{.request = reader_.request(),
                                      .decoder = decoder(),
                                      .shown = table_->allRecords(),
                                      .selected = selectedRecords(),
                                      .columns = table_->shownColumns(),
                                      .filter = scannedFilter_};
    showDialog(cluster_, new RecordExportDialog(cluster_, std::move(source), window()));
}

// ---- display

bool RecordsTab::isEdited() const {
    api::ScanRecords wanted = scanBar_->command();
    wanted.topic = reader_.request().topic;
    return wanted != reader_.request() || !scanBar_->inputProblem().isEmpty() ||
           !reader_.progress().rejection.isEmpty();
}

void RecordsTab::refresh() {
    using enum ScanBar::State;
    const auto& topics = cluster_.bridge().topics();
    if (const auto found = topics.find({topic_.toStdString()}); found != topics.end())
        scanBar_->setPartitions(found->second.partitions);

    scanBar_->setReason(reader_.unavailableReason());
    overview_->pause(tailState() == TailState::paused);
    if (tailState() == TailState::off)
        scanBar_->setState(reader_.isScanning() || overview_->isReading() ? reading : idle);
    else
        scanBar_->setState(tailState() == TailState::live ? live : paused);

    // Otherwise a tail that began while hidden would open at its selection, far below the newest records.
    table_->setAutoScroll(isVisible() || tailState() != TailState::live);

    if (isVisible()) {
        refreshStatus();
        refreshPlaceholder();
        arrangePanels();
    }

    if (RecordsViewState now = state(); now != announcedState_) {
        announcedState_ = std::move(now);
        emit stateChanged();
    }
}

void RecordsTab::refreshStatus() {
    const RecordReader::Progress& progress = reader_.progress();
    const QString unavailable = reader_.unavailableReason();
    const bool hasRows = model_.rowCount() > 0;

    // The placeholder of an empty table explains all problems but warnings.
    const bool showsProblem =
        hasRows || !progress.response.warnings.empty() || !progress.earlierProblems.isEmpty();
    const QString ofTable = readingProblemText(reader_, model_);
    QStringList problems = overview_->problems();
    problems.removeIf([&](const QString& it) { return ofTable.contains(it); });
    if (showsProblem && !ofTable.isEmpty()) problems.prepend(ofTable);
    problemBanner_->setProblem(problems.join(u' '));

    // Below a summary, the line is only about a live tail.
    const bool showsSummary = overview_->state().showsSummary;
    statusLine_->setText(showsSummary && tailState() == TailState::off
                             ? QString()
                             : readingStatusText(reader_, model_, isEdited(), isUtc()));

    const QString notice = isEdited() ? tr("Not read yet: press Enter") : outdatedText(reader_);
    if (const QString error = scanBar_->inputProblem(); !error.isEmpty() && unavailable.isEmpty())
        statusLine_->setError(error);
    else
        statusLine_->setNotice(unavailable.isEmpty() ? notice : QString());

    const int page = static_cast<int>(reader_.paging().starts.size()) + 1;
    const QString busy = reader_.isScanning() ? tr("This page is still being read.") : unavailable;
    QString noNext = busy;
    if (progress.response.cancelled)
        noNext = tr("Reading was stopped. Read again to continue.");
    else if (busy.isEmpty() && (progress.response.next.empty() || tailState() != TailState::off))
        noNext = tr("There are no more records.");

    if (showsSummary)
        statusLine_->setPage(1, {}, tr("There are no more records."));
    else
        statusLine_->setPage(page, page == 1 ? tr("This is the first page.") : busy, noNext);

    const bool canExport = showsSummary ? overview_->hasSummaryRows() : hasRows;
    statusLine_->setExportDisabledReason(canExport ? QString() : tr("There are no records to export."));
    enableUnless(produce_, readOnlyReason(cluster_), tr("Show or hide the Produce panel"));
}

void RecordsTab::refreshPlaceholder() {
    const bool hasRows = model_.rowCount() > 0;
    stack_->setCurrentWidget(hasRows ? static_cast<QWidget*>(table_) : empty_);
    setFocusProxy(stack_->currentWidget()); // A hidden table cannot take the focus.
    if (hasRows) return;

    const NoRecordsText text = noRecordsText(reader_, scannedFilter_);
    if (showUnavailable(*empty_, cluster_, u"play"_s, text.title, consumeDisabledReason(cluster_))) return;

    const bool offersProduce = text.offersProduce && !isProducing_ && !cluster_.isReadOnly();
    empty_->offer(text.icon, text.title, text.message, offersProduce ? tr("Produce a record") : QString(),
                  [this] { showProducePanel(); });
}

void RecordsTab::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    if (!event->spontaneous()) reader_.setVisible(true);
}

void RecordsTab::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    if (!event->spontaneous()) reader_.setVisible(false);
}

// ---- the detail and the Produce panel

void RecordsTab::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    const bool isWide = width() >= fontMetrics().averageCharWidth() * 105;

    const Qt::Orientation orientation = isWide ? Qt::Horizontal : Qt::Vertical;
    if (orientation != splitter_->orientation()) {
        splitter_->setOrientation(orientation);
        applyTablePercent();
    }
    arrangePanels();
}

void RecordsTab::applyTablePercent() {
    constexpr int scale = 100; // Sizes that exceed the splitter's own count as shares.
    const int standard = splitter_->orientation() == Qt::Horizontal ? 54 : 42;
    const int percent = tablePercent_ > 0 ? tablePercent_ : standard;
    splitter_->setSizes({percent * scale, (100 - percent) * scale});
}

void RecordsTab::restoreDetailTab() {
    if (!savedDetailTab_ || !detail_->record()) return;

    const int index = *std::exchange(savedDetailTab_, std::nullopt);
    if (detail_->tabs()->isTabVisible(index)) detail_->tabs()->setCurrentIndex(index);
}

bool RecordsTab::hasRoomForBothPanels() const {
    return splitter_->orientation() == Qt::Horizontal && height() >= fontMetrics().lineSpacing() * 50;
}

void RecordsTab::arrangePanels() {
    if (isProducing_ && !producePanel_ && isVisible()) emit producePanelNeeded();

    const bool showsProduce = isProducing_ && producePanel_;
    const bool showsDetail = detail_->record() && (!showsProduce || hasRoomForBothPanels());

    // A panel shrinks the table, which could hide the current row.
    const bool shrinksTable = showsDetail && panels_->isHidden();
    if (shrinksTable && tailState() != TailState::live)
        QTimer::singleShot(0, table_, [this] { table_->scrollTo(table_->currentIndex()); });

    detail_->setVisible(showsDetail);
    if (producePanel_) producePanel_->setVisible(showsProduce);
    panels_->setVisible(showsDetail || showsProduce);

    using Neighbour = TopicOverview::Neighbour;
    const bool isBelow = (showsDetail || showsProduce) && splitter_->orientation() == Qt::Vertical;
    const Neighbour beside = showsProduce  ? Neighbour::producePanel
                             : showsDetail ? Neighbour::detail
                                           : Neighbour::none;
    overview_->setNeighbour(isBelow ? Neighbour::below : beside);

    const bool isNarrow = width() < fontMetrics().averageCharWidth() * 70;
    styleProduceButton(*produce_, showsProduce, isNarrow);
}

void RecordsTab::setProducePanel(QWidget* panel) {
    producePanel_ = panel;
    panels_->addWidget(panel);
    panels_->setSizes({1000, 1000}); // Equal shares.
    arrangePanels();
}

void RecordsTab::showProducePanel(bool shown) {
    if (shown && !producePanel_) emit producePanelNeeded();
    if (!shown && producePanel_ && producePanel_->isAncestorOf(focusWidget())) table_->setFocus();

    isProducing_ = shown;
    if (shown) showTable();
    arrangePanels();
    refresh();
    if (shown && producePanel_) producePanel_->setFocus();
}

void RecordsTab::revealDetail() {
    if (!hasRoomForBothPanels()) showProducePanel(false);
}

void RecordsTab::closeDetail() {
    if (detail_->isAncestorOf(focusWidget())) table_->setFocus();

    table_->clearSelection();
    detail_->clear();
    refresh();
}

void RecordsTab::showDetailTab(QWidget* page) {
    revealDetail();
    detail_->tabs()->setCurrentWidget(page);
}

} // namespace ui
